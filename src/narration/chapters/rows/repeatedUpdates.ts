/**
 * Writes the row of a status update that an agent sends again. It does so for two reasons: its retry timer fires because
 * no acknowledgement came, or it hears of a master or a scheduler, and at once repeats all unacknowledged updates.
 * Source: task_status_update_manager.cpp, timeout and resume.
 */
import { textsIn } from '#model/trace/messageParts.ts'
import { LAUNCH_STEP } from '#facts/trace/launchStep.ts'
import type { Scan } from '../scan/scan.ts'
import { CROSSING_MS } from '../scan/statuses.ts'
import type { ChapterEvent } from '../scan/types.ts'
import { type RowContext, rowTexts, type RowTexts } from './rowTexts.ts'
import { taskTextParams } from './taskRows.ts'

const MAX_SAMPLED_UPDATES = 20
const ACKNOWLEDGEMENT = /^(?:ACKNOWLEDGE|StatusUpdateAcknowledgementMessage)$/

export function resendRow(context: RowContext): RowTexts {
  const { phrases, scan, firstEvent, plan, cursor } = context
  const key = isRetry(scan, firstEvent.ordinal) ? 'tell.resend' : 'tell.resend.resumed'
  const isRedundant =
    plan.folded.length === 0 &&
    plan.events
      .slice(0, MAX_SAMPLED_UPDATES)
      .every((event) => followsMastersUpdate(scan, event, cursor) || hasCrossedAcknowledgement(scan, event, cursor))
  const agentCount = new Set(context.tasks.map(({ agent }) => agent)).size
  return {
    ...rowTexts(phrases, 'resend', { ...taskTextParams(context), count: agentCount }, [phrases.t(key)]),
    isRedundant,
    dependsOnLaterEvents: true,
  }
}

function isRetry({ trace, causes }: Scan, sent: number): boolean {
  let origin = causes.causeOf(sent)
  while (origin >= 0 && trace.nameAt(origin) === 'forward') origin = causes.causeOf(origin)
  return origin >= 0 && trace.typeOf(origin) === 'timer'
}

/** When an agent returns, the master reports its tasks' states just before the agent's own updates arrive. */
function followsMastersUpdate(scan: Scan, { ordinal, task, update }: ChapterEvent, cursor: number): boolean {
  const original = task && scan.taskLog(task).updates.find(({ state }) => state === update?.state)
  if (original?.firstHop !== 'toScheduler' || !scan.reachesScheduler(original.messages, cursor)) return false
  return scan.timeOf(ordinal) - scan.timeOf(original.messages[0] as number) <= CROSSING_MS
}

/** Whether the original had only just left, and both it and its acknowledgement have arrived by the cursor. */
function hasCrossedAcknowledgement(scan: Scan, { ordinal, task, update }: ChapterEvent, cursor: number): boolean {
  const { trace } = scan
  const isToMaster = (sent: number): boolean => trace.stepOf(sent) === LAUNCH_STEP.updateToMaster
  const original =
    task &&
    scan.taskLog(task).updates.find(({ state, messages }) => state === update?.state && messages.some(isToMaster))
  const sent = original?.messages.find(isToMaster)
  if (sent === undefined || sent >= ordinal || scan.timeOf(ordinal) - scan.timeOf(sent) > CROSSING_MS) return false
  if (!scan.reachesScheduler(original?.messages ?? [], cursor)) return false
  const uuidOf = (message: number) => textsIn(trace, message, 'uuid')[0]
  const uuid = uuidOf(sent)
  const untilMs = scan.timeOf(sent) + CROSSING_MS
  for (let i = sent; i <= cursor && scan.timeOf(i) <= untilMs; i += 1) {
    const isItsAcknowledgement =
      trace.typeOf(i) === 'sent' && ACKNOWLEDGEMENT.test(trace.nameAt(i)) && uuidOf(i) === uuid
    if (!isItsAcknowledgement) continue
    if (scan.deliveryAt(i, cursor) !== 'arrived') return false
    if (scan.receiverOf(i) === task?.agent) return true
  }
  return false
}
