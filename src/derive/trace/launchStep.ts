/** The number that a message is shown with: its step, 1 to 12, in the DC/OS figure of a launch. */
import { reportedState } from '#model/trace/messageParts.ts'
import type { TraceStore } from '#model/trace/store.ts'

export const FIRST_UPDATE_STEP = 9

/** 0 for none. The trace numbers every status update, but that of a kill or a reconciliation is no part of a launch. */
export function shownStepOf(trace: TraceStore, sent: number): number {
  const step = trace.stepOf(sent)
  if (step < FIRST_UPDATE_STEP) return step
  const state = reportedState(trace, sent)
  const isComingUp = state === 'TASK_STARTING' || state === 'TASK_RUNNING'
  return isComingUp && trace.bodyString(sent, 'reason') === undefined ? step : 0
}
