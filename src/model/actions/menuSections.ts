/** Apart from `descriptions.ts`, whose help texts the first screen does not need. */
import type { ActionName } from './actions.ts'

/** The sections in the menu of a lane or a message. Only the dialog lists the other actions. */
export const MENU_SECTIONS = {
  scheduler: ['crashScheduler', 'restartScheduler', 'teardown'],
  offers: ['suppress', 'revive', 'reconcile'],
  master: ['crashMaster', 'restartMaster'],
  agentProcess: ['powerOff', 'crashAgent', 'restartAgent', 'unregisterAgent'],
  agentService: ['drainAgent', 'deactivateAgent', 'reactivateAgent', 'markAgentGone'],
  link: ['cutLink', 'healLink', 'cutOneWay'],
  nextMessage: ['loseNext', 'duplicateNext', 'delayNext'],
} as const satisfies Record<string, readonly ActionName[]>

export type MenuSection = keyof typeof MENU_SECTIONS
