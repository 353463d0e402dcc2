/**
 * Classifies each action: its kind, its subject, whether it is a fault, and which action repairs it. The Overview, the
 * menus, the grading of challenges and the search for fixes use this table instead of matching action names.
 */
import type { FrameworkDocument } from '../scenario/document.ts'
import type { ActionName } from './actions.ts'

export type ActionKind = 'launch' | 'change' | 'kill' | 'fault' | 'recovery' | 'other'

/** What an action acts on. */
export type ActionSubject =
  /** One app or process. The action is a request, which its scheduler may refuse. */
  | 'workload'
  /** Any other request to a scheduler. */
  | 'request'
  /** The process of a task or of its executor, bypassing the scheduler. */
  | 'task'
  | 'launches' // Future launches on an agent or of an app.
  | 'offer'
  | 'scheduler'
  | 'master'
  | 'role'
  /** The process of an agent, alone or with its host. */
  | 'agent'
  /** How the master uses an agent; the agent itself stays reachable. */
  | 'agentUse'
  /** The agent's machine, which the master takes out of the cluster or back into it. */
  | 'machine'
  | 'daemon' // The process daemon of BCS (Tencent's framework) on an agent.
  | 'link'
  | 'latency'
  | 'message'

export interface ActionTraits {
  /** How the Overview, the summary of a run, presents the action. `fault` is any outage, even a planned one. */
  readonly kind: ActionKind
  readonly subject: ActionSubject
  /** Present only for an accident: `crashAgent` has it, and the planned `drainAgent` does not. */
  readonly fault?: 'crash' | 'cut' | 'failure'
  /** The agent's host dies with all its processes. It closes no connection, so only missed pings reveal it. */
  readonly killsHost?: true
  /** A message never reaches its receiver. */
  readonly losesMessage?: true
  /** The action that undoes this one when applied to the same agent, framework or link. */
  readonly repair?: ActionName
  /** Effects can appear after several idle seconds, so playback waits longer for them. */
  readonly hasLateEffects?: true
  /** Framework kinds on which the action has an effect; the parser may accept it for others too. */
  readonly worksWith?: readonly FrameworkDocument['kind'][]
}

const SIMULATED_FRAMEWORKS = ['marathon', 'batch', 'hoarder', 'bcs'] as const

const TABLE = {
  submitApp: { kind: 'launch', subject: 'workload' },
  updateApp: { kind: 'change', subject: 'workload' },
  submitGroup: { kind: 'launch', subject: 'request' },
  scaleApp: { kind: 'change', subject: 'workload' },
  restartApp: { kind: 'change', subject: 'workload', hasLateEffects: true },
  destroyApp: { kind: 'kill', subject: 'workload' },
  resetDelay: { kind: 'change', subject: 'workload' },
  request: { kind: 'change', subject: 'request' },
  call: { kind: 'other', subject: 'scheduler' },
  cancelDeployment: { kind: 'change', subject: 'workload' },
  submitTasks: { kind: 'launch', subject: 'request' },
  stopJob: { kind: 'kill', subject: 'request', hasLateEffects: true },
  submitProcess: { kind: 'launch', subject: 'workload' },
  stopProcess: { kind: 'kill', subject: 'workload' },
  reloadProcess: { kind: 'change', subject: 'workload' },
  restartProcess: { kind: 'change', subject: 'workload', hasLateEffects: true },
  killTask: { kind: 'kill', subject: 'request', hasLateEffects: true },
  finishTask: { kind: 'kill', subject: 'task' },
  failTask: { kind: 'fault', subject: 'task', fault: 'failure' },
  // BCS runs its processes outside containers.
  exceedMemory: { kind: 'fault', subject: 'task', fault: 'failure', worksWith: ['marathon', 'batch', 'external'] },
  failLaunches: { kind: 'fault', subject: 'launches', fault: 'failure', repair: 'repairLaunches' },
  repairLaunches: { kind: 'recovery', subject: 'launches' },
  setHealth: { kind: 'fault', subject: 'task', fault: 'failure', repair: 'setHealth' },
  answerOffer: { kind: 'other', subject: 'offer' },
  suppress: { kind: 'other', subject: 'scheduler', repair: 'revive', worksWith: ['batch', 'hoarder', 'bcs'] },
  revive: { kind: 'other', subject: 'scheduler', worksWith: ['batch', 'hoarder', 'bcs'] },
  reconcile: { kind: 'other', subject: 'scheduler', worksWith: ['marathon', 'batch', 'bcs'] },
  teardown: { kind: 'kill', subject: 'scheduler' },
  crashScheduler: {
    kind: 'fault',
    subject: 'scheduler',
    fault: 'crash',
    repair: 'restartScheduler',
    worksWith: SIMULATED_FRAMEWORKS,
  },
  restartScheduler: { kind: 'recovery', subject: 'scheduler', hasLateEffects: true, worksWith: SIMULATED_FRAMEWORKS },
  crashMaster: { kind: 'fault', subject: 'master', fault: 'crash', repair: 'restartMaster' },
  restartMaster: { kind: 'recovery', subject: 'master', hasLateEffects: true },
  addAgent: { kind: 'other', subject: 'agent' },
  unregisterAgent: { kind: 'fault', subject: 'agent', repair: 'restartAgent' },
  powerOff: { kind: 'fault', subject: 'agent', fault: 'crash', killsHost: true, repair: 'restartAgent' },
  crashAgent: { kind: 'fault', subject: 'agent', fault: 'crash', repair: 'restartAgent' },
  restartAgent: { kind: 'recovery', subject: 'agent', hasLateEffects: true },
  markAgentGone: { kind: 'fault', subject: 'machine' },
  deactivateAgent: { kind: 'fault', subject: 'agentUse', repair: 'reactivateAgent' },
  reactivateAgent: { kind: 'recovery', subject: 'agentUse' },
  drainAgent: { kind: 'fault', subject: 'agentUse', repair: 'reactivateAgent', hasLateEffects: true },
  scheduleMaintenance: { kind: 'other', subject: 'agentUse' },
  cancelMaintenance: { kind: 'recovery', subject: 'agentUse' },
  startMaintenance: { kind: 'fault', subject: 'machine', repair: 'stopMaintenance' },
  stopMaintenance: { kind: 'recovery', subject: 'machine' },
  crashExecutor: { kind: 'fault', subject: 'task', fault: 'crash' },
  crashDaemon: { kind: 'fault', subject: 'daemon', fault: 'crash', repair: 'restartDaemon', worksWith: ['bcs'] },
  restartDaemon: { kind: 'recovery', subject: 'daemon', hasLateEffects: true, worksWith: ['bcs'] },
  reserve: { kind: 'other', subject: 'agentUse' },
  unreserve: { kind: 'other', subject: 'agentUse' },
  setWeight: { kind: 'other', subject: 'role' },
  setQuota: { kind: 'other', subject: 'role' },
  cutLink: { kind: 'fault', subject: 'link', fault: 'cut', repair: 'healLink' },
  cutOneWay: { kind: 'fault', subject: 'link', fault: 'cut', repair: 'healLink' },
  healLink: { kind: 'recovery', subject: 'link', hasLateEffects: true },
  closeConnection: { kind: 'fault', subject: 'link', fault: 'failure' },
  setLatency: { kind: 'other', subject: 'latency', fault: 'failure', repair: 'setLatency' },
  loseNext: { kind: 'fault', subject: 'message', fault: 'failure', losesMessage: true },
  duplicateNext: { kind: 'fault', subject: 'message', fault: 'failure' },
  delayNext: { kind: 'fault', subject: 'message', fault: 'failure' },
  loseMessage: { kind: 'fault', subject: 'message', fault: 'failure', losesMessage: true },
  deliverAt: { kind: 'fault', subject: 'message', fault: 'failure' },
} as const satisfies Record<ActionName, ActionTraits>

export const TRAITS: Readonly<Record<ActionName, ActionTraits>> = TABLE

/** The names of the actions that have these traits. */
export type ActionWith<T extends Partial<ActionTraits>> = {
  [A in ActionName]: (typeof TABLE)[A] extends T ? A : never
}[ActionName]

/** Whether the action is a launch fault, or the repair of one. */
export function actsOnLaunches<A extends { readonly do: ActionName }>(
  action: A,
): action is Extract<A, { readonly do: ActionWith<{ subject: 'launches' }> }> {
  return actsOn(action, 'launches')
}

/** The framework that an action is aimed at. That of a launch fault only selects the launches. */
export function targetFrameworkOf(action: { readonly do: ActionName; readonly framework?: unknown }): string | null {
  return typeof action.framework === 'string' && !actsOn(action, 'launches') ? action.framework : null
}

export function actsOn(action: { readonly do: ActionName }, ...subjects: readonly ActionSubject[]): boolean {
  return subjects.includes(TRAITS[action.do].subject)
}

/** Whether the action breaks or stops its subject, by a fault or on purpose. */
export function takesDown(action: { readonly do: ActionName }): boolean {
  const { kind } = TRAITS[action.do]
  return kind === 'fault' || kind === 'kill'
}

type OptionalAction = { readonly do: ActionName } | null | undefined

export function crashes(action: OptionalAction, subject: ActionSubject): boolean {
  return !!action && TRAITS[action.do].fault === 'crash' && actsOn(action, subject)
}

export function killsHost(action: OptionalAction): boolean {
  return !!action && TRAITS[action.do].killsHost === true
}

export function losesMessage(action: OptionalAction): boolean {
  return !!action && TRAITS[action.do].losesMessage === true
}

/** Whether the fault closes no connection, so that the other side notices it only by a timeout. */
export function isSilentFault(action: { readonly do: ActionName }): boolean {
  return killsHost(action) || TRAITS[action.do].fault === 'cut'
}

export function isNetworkFault(action: { readonly do: ActionName }): boolean {
  return TRAITS[action.do].kind === 'fault' && actsOn(action, 'link', 'message')
}
