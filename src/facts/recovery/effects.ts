/** Reads what has come of a lost message up to a moment: what repaired it, and what stays broken. */
import type { Launch, LossEffects, Stall } from '#model/loss.ts'
import { instancesInMessage } from '../records/instances.ts'
import { toInstanceId } from '../records/participants.ts'
import { runIndex } from '../records/runIndex.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { diagnose } from '../why/explain.ts'
import { completionOf, taskRecordsOf } from './completion.ts'
import { isLost } from './messages.ts'
import { offersOfMessage } from '../records/offers.ts'
import { repairOf, repeatedUpdate } from './repair.ts'
import { appAt } from '../trace/seriesIndex.ts'
import { isEndStatus } from '../history/records.ts'

/** A message counts as unanswered after this time. */
export const ANSWER_WITHIN_MS = 5000

export function lossEffectsAt(moment: TraceMoment, sent: number, launch: Launch | null): LossEffects {
  const { trace, scenario, ordinal } = moment
  const completion = launch && completionOf(trace, launch, ordinal)
  const last = completion === null ? ordinal : Math.max(completion, sent)
  const run = runIndex(trace, scenario)
  return {
    name: trace.nameAt(sent),
    to: trace.toAt(sent),
    lostAtMs: trace.at[sent] as number,
    completeAtMs: completion === null ? null : (trace.at[completion] as number),
    awaitsHealth: launch !== null && awaitsHealth(moment, launch),
    repair: repairOf(run, sent, last) ?? repeatedUpdate(run, sent, ordinal),
    stall: launch && completion === null ? stallAt(moment, sent, launch) : null,
    onOffer: offersOfMessage(trace, sent).flatMap(({ agent, endOrdinal }) => (endOrdinal > last ? agent : [])),
    offerTimeoutMs: scenario.master.offerTimeoutMs,
  }
}

function awaitsHealth(moment: TraceMoment, launch: Launch): boolean {
  const isMarathon = moment.scenario.frameworks.some(({ id, kind }) => id === launch.framework && kind === 'marathon')
  const { tasks = [] } = appAt(moment.trace, launch.framework, launch.app ?? '', moment.ordinal)?.point ?? {}
  return isMarathon && tasks.some(({ healthy, lacks }) => healthy === true || lacks === 'health')
}

function stallAt(moment: TraceMoment, sent: number, launch: Launch): Stall | null {
  const { trace, scenario, ordinal, at } = moment
  if (trace.messageId(sent) === launch.request) return { kind: 'request' }
  const instances = instancesInMessage(runIndex(trace, scenario), sent)
  const end = [...taskRecordsOf(trace, launch, ordinal)].find(
    (record) =>
      record > sent &&
      isEndStatus(trace.nameAt(record)) &&
      trace.seenBy(record) === 'scheduler' &&
      instances.includes(toInstanceId(trace.taskIdAt(record))),
  )
  if (launch.app === null && end !== undefined && trace.nameAt(end) !== 'TASK_FINISHED')
    return { kind: 'taskEnded', atMs: trace.at[end] as number, state: trace.nameAt(end) }
  if (at - (trace.at[sent] as number) < ANSWER_WITHIN_MS) return null
  const { why, facts } = diagnose(moment, launch.app === null ? { framework: launch.framework } : { app: launch.app })
  const unanswered = end === undefined ? unansweredKill(moment, sent, instances) : null
  return { kind: 'waits', cause: { why, facts }, unanswered }
}

/** A scheduler gives a launch up by killing its task. Returns the last hop that such a kill has taken. */
function unansweredKill({ trace, scenario, at }: TraceMoment, sent: number, instances: readonly string[]) {
  const run = runIndex(trace, scenario)
  const receivers = new Set<string>()
  const last = instances.length > 0 ? trace.ordinalAt(at - ANSWER_WITHIN_MS) : sent
  let kill = null
  for (let i = sent + 1; i <= last; i += 1) {
    if (!run.isSent(i) || !/^(?:KILL|KillTaskMessage)$/.test(trace.nameAt(i)) || isLost(trace, i)) continue
    const to = trace.toAt(i)
    if (receivers.has(to) || !instancesInMessage(run, i).some((id) => instances.includes(id))) continue
    receivers.add(to)
    kill = { name: trace.nameAt(i), to, atMs: run.timeOf(i) }
  }
  return kill
}
