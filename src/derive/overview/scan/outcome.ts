/**
 * Judges whether an Overview chapter about an app or job (its topic) has reached an outcome at `check.moment`. Nothing
 * here changes the chapter. An ordinal is the index of a trace record.
 */
import { stepAt } from '../../history/steps.ts'
import { appAt } from '../../trace/seriesIndex.ts'
import { isLooping } from '../../why/failures.ts'
import { toTraceMoment, isAppOrProcess } from '../context.ts'
import { instanceCountsAt, isServing, taskStepAt, type TopicCounts } from '../facts.ts'
import { hasFailedRepeatedly } from '../waits.ts'
import { isExplainedAsWaiting } from './explained.ts'
import type { Check } from './scan.ts'
import type { TopicChapter } from './types.ts'

/**
 * - `running`: the wanted instances run
 * - `stopped`: an app that wants no instances has none left
 * - `ended`: all tasks of a job have ended
 * - `crashLoop`: the wanted instances run, but only between two failures
 */
type Outcome = 'running' | 'stopped' | 'ended' | 'crashLoop'

/** Returns null if the chapter goes on. */
export function outcomeOf(check: Check, chapter: TopicChapter): Outcome | null {
  const { scan, moment, isEndOfRun } = check
  const { topic } = chapter
  const counts = instanceCountsAt(topic, moment.ordinal)
  if (!counts) return null
  if (counts.wanted === 0) {
    if (isAppOrProcess(topic)) return isEndOfRun || hasStopped(check, chapter, counts) ? 'stopped' : null
    const hasHadTasks = topic.tasks.some((task) => taskStepAt(task, moment.ordinal) !== undefined)
    return hasHadTasks ? 'ended' : null
  }
  if (!hasEnoughInstances(check, chapter, counts)) return null
  if (!isEndOfRun && awaitsStops(check, chapter, counts)) return null
  // The counts are the master's. The chapter must not say "running" while the scheduler still waits.
  if (isExplainedAsWaiting(scan, topic, moment)) return null
  return isInCrashLoop(check, chapter) ? 'crashLoop' : 'running'
}

function hasEnoughInstances({ isEndOfRun }: Check, chapter: TopicChapter, counts: TopicCounts): boolean {
  if (counts.running >= counts.wanted) return true
  // `serving` also counts old instances and those about to be killed. After a long wait or at the end of the run, such
  // a kill has evidently not been delivered, so its instance counts as running.
  const areKillsStuck = chapter.wait !== null || isEndOfRun
  return areKillsStuck && counts.old === 0 && counts.serving >= counts.wanted
}

/** Whether some of the running instances have yet to stop: after a scale-down, a destroy, or an action on a task. */
function awaitsStops({ scan, moment }: Check, chapter: TopicChapter, counts: TopicCounts): boolean {
  const { topic, action, losses } = chapter
  if (counts.running > counts.wanted || action?.do === 'destroyApp' || action?.do === 'stopProcess') return true
  const hasTakenEffect = losses.length > 0
  if (hasTakenEffect) return false
  return topic.tasks.some(
    (task) => scan.taskLog(task).targetedBy === chapter && isServing(taskStepAt(task, moment.ordinal)),
  )
}

function isInCrashLoop({ scan, moment }: Check, chapter: TopicChapter): boolean {
  if (!hasFailedRepeatedly(chapter, moment.ordinal)) return false
  const app = appAt(scan.trace, chapter.topic.framework, chapter.topic.id, moment.ordinal)
  return app ? isLooping(toTraceMoment(scan, moment), app) : false
}

/** For an app that wants no instances. */
function hasStopped({ moment }: Check, chapter: TopicChapter, { presence }: TopicCounts): boolean {
  const { tasks, workload } = chapter.topic
  // When a destroyed app is submitted again, its old counts may last until after Marathon's answer.
  const countsOrdinal = stepAt(workload?.counts ?? [], moment.ordinal)?.ordinal ?? 0
  if (chapter.kind === 'launch' && presence !== 'present' && countsOrdinal < chapter.openedOrdinal) return false
  const states = tasks.flatMap((task) => taskStepAt(task, moment.ordinal)?.state ?? [])
  const remaining = states.filter((state) => state !== 'ended')
  // Unreachable tasks cannot be killed, so they are not awaited.
  if (remaining.length > 0) return remaining.every((state) => state === 'unreachable')
  const isBeingRemoved = presence === 'deleted'
  return !isBeingRemoved
}
