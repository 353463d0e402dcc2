/**
 * Finds the Overview chapter of the fault or operator's action that is behind an event of a task: a TASK_UNREACHABLE
 * update, for example, belongs to the chapter "Crash agent-1". `i` is the index of the event's trace record.
 */
import type { Task } from '../../history/types.ts'
import { stepAt } from '../../history/steps.ts'
import { endCauseOfStep, taskStepAt } from '../facts.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog } from './types.ts'
import { LAUNCH_STEP } from '../launchStep.ts'

/** Reasons with which an agent that has restarted reports what became of its tasks. */
const AFTER_RESTART = /^REASON_(?:(?:SLAVE|AGENT)_RESTARTED|EXECUTOR_REREGISTRATION_TIMEOUT)$/

/** The repair or the call after which a scheduler asks for the state of its tasks; null if it asks by routine. */
function reconciliationTrigger(scan: Scan, i: number): ChapterLog | null {
  const chapter = scan.causingChapter(i)
  const name = chapter?.action?.do
  return chapter?.kind === 'recovery' || name === 'reconcile' || name === 'call' ? chapter : null
}

/** The chapter of the fault, repair or order that causes a record about a task; null if the task has its own reasons. */
export function findFaultChapter(scan: Scan, task: Task, i: number): ChapterLog | null {
  const [agent, framework] = [`agent:${task.agent}`, `framework:${task.framework}`]
  const step = taskStepAt(task, i)
  const cause = endCauseOfStep(step)
  if (cause === 'teardown') return scan.newestChapterAbout(framework, 'master')
  if (cause === 'drain') return scan.newestChapterAbout(`operator:${task.agent}`)
  if (cause === 'givenUp' || cause === 'surplus') return scan.newestChapterAbout(agent, framework, 'master', 'returned')
  // A kill that was decided while the agent was away is carried out at its return.
  const repair = cause === null ? null : scan.newestChapterAbout(agent)
  const before = repair?.kind === 'recovery' ? taskStepAt(task, repair.first) : undefined
  if (before?.state === 'unreachable' && before.stopping !== null) return repair
  const { trace } = scan
  const isMessage = trace.typeOf(i) === 'sent'
  const [state = '', reason = ''] = isMessage ? [trace.member(i, 'state'), trace.member(i, 'reason')] : []
  const isFromMaster = isMessage && trace.stepOf(i) === LAUNCH_STEP.updateToScheduler
  if (isFromMaster && reason === 'REASON_RECONCILIATION') return reconciliationTrigger(scan, i)
  if (isFromMaster || cause === 'lost' || cause === 'maintenance' || step?.state === 'unreachable')
    return state === 'TASK_ERROR' || reason === 'REASON_INVALID_OFFERS'
      ? null
      : scan.newestChapterAbout(agent, 'master')
  if (cause !== null || !isMessage) return null
  const agentStates = stepAt(scan.history.component(task.agent)?.steps ?? [], i)?.states ?? []
  if (agentStates.includes('draining') && state.startsWith('TASK_KILL'))
    return scan.newestChapterAbout(`operator:${task.agent}`)
  return agentStates.includes('down') || AFTER_RESTART.test(reason) ? scan.newestChapterAbout(agent) : null
}
