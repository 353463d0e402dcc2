/** What a user's action means for the protocol. */
import type { Words, TextsOf } from '#content/locales/words.ts'
import type { ActionName } from '#model/actions/actions.ts'
import { whyImpossibleAt } from '#model/errors/refusal.ts'
import { actionRemark } from '#narration/text/actionRemarks.ts'
import { Phrases } from '#narration/text/phrases.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'

type Described<Key = keyof TextsOf<'chapterActions'>> = Key extends `about.${infer Name}` ? Name : never
type Undescribed = Exclude<ActionName, Described>
type EffectKey = Extract<keyof TextsOf<'stepCaption'>, `effect.${string}` | 'start.why'>

/** For the actions that have no sentence of their own in the Overview. */
const EFFECTS: Readonly<Record<Undescribed | 'submitApp' | 'drainAgent', EffectKey>> = {
  submitApp: 'effect.request',
  submitGroup: 'effect.request',
  destroyApp: 'effect.request',
  resetDelay: 'effect.request',
  request: 'effect.request',
  submitTasks: 'effect.request',
  stopJob: 'effect.request',
  submitProcess: 'effect.request',
  stopProcess: 'effect.request',
  reloadProcess: 'effect.request',
  restartProcess: 'effect.request',
  killTask: 'effect.request',
  finishTask: 'effect.process',
  failTask: 'effect.process',
  exceedMemory: 'effect.process',
  setHealth: 'effect.health',
  failLaunches: 'effect.launches',
  repairLaunches: 'effect.launches',
  reserve: 'effect.reservation',
  unreserve: 'effect.reservation',
  addAgent: 'effect.agentStart',
  restartAgent: 'effect.agentStart',
  unregisterAgent: 'effect.agentEnd',
  markAgentGone: 'effect.agentEnd',
  startMaintenance: 'effect.agentEnd',
  drainAgent: 'effect.drainUnheard',
  reactivateAgent: 'effect.agentService',
  stopMaintenance: 'effect.agentService',
  scheduleMaintenance: 'effect.maintenance',
  cancelMaintenance: 'effect.maintenance',
  crashExecutor: 'effect.executor',
  crashDaemon: 'effect.daemon',
  restartDaemon: 'effect.daemon',
  call: 'effect.scheduler',
  answerOffer: 'effect.scheduler',
  reconcile: 'effect.scheduler',
  cutOneWay: 'effect.network',
  healLink: 'effect.network',
  closeConnection: 'effect.network',
  setLatency: 'effect.network',
  loseNext: 'effect.network',
  loseMessage: 'effect.network',
  duplicateNext: 'effect.network',
  delayNext: 'effect.network',
  deliverAt: 'effect.network',
  restartScheduler: 'start.why',
}

export function actionEffect(run: RunIndex, words: Words, record: number): string {
  const { trace } = run
  const phrases = new Phrases(words)
  const refusal = whyImpossibleAt(trace, record)
  if (refusal) return phrases.sentence(phrases.refusal(refusal))
  const action = trace.body(record) as { readonly do: ActionName }
  return actionRemark(run, phrases, record) || words.with('stepCaption').t(EFFECTS[action.do as keyof typeof EFFECTS])
}
