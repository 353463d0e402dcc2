/**
 * Writes the summary of a chapter (an episode of a run) whose app or job lacks instances, but not for long yet: "/web
 * is launching", "/web is waiting for an offer". `moment` is the trace record that is described, and `cursor` its
 * index.
 *
 * The summary's parts and their text keys: the short `result` (`brief.*`), the longer `statement` (`line.*`) with a
 * `remark` in parentheses, and a caption with a `headline` (`head.*`) and `sentences` (`tell.*`).
 */
import type { Task } from '../../history/types.ts'
import { whyText } from '../../text/whyText.ts'
import { endCauseOf, instanceCount, runningTasks, taskStepAt } from '../facts.ts'
import type { OptionalTexts } from '../phrases.ts'
import { stillPullingText } from '../rows/pullRows.ts'
import { currentObstacle, diagnoseAt } from '../waits.ts'
import type { WorkloadLineParts } from './line.ts'
import { progressText } from './versions.ts'
import { shortCauseText } from './why.ts'
import { tasksInStates, type WorkloadContext } from './workloadStatus.ts'

export function describeLaunching(context: WorkloadContext): WorkloadLineParts {
  const { scan, phrases, workload, moment } = context
  const key = textKeyOf(context)
  const progress = progressText(context)
  const parts: WorkloadLineParts = {
    result: progress || phrases.t(`brief.${key}`),
    statement: (name) => phrases.t(`line.${key}`, { name }),
    remark: progress,
    sentences: () => progressSentences(context),
  }
  // If it is already clear that no offer will fit, we say why.
  const obstacle = key === 'awaitsOffer' ? currentObstacle(scan, workload, moment) : null
  if (!obstacle) return parts
  const why = shortCauseText(phrases, obstacle, workload)
  return {
    ...parts,
    result: phrases.t('brief.waiting', { why }),
    statement: (name) => phrases.t('line.waiting', { name, why }),
    headline: (name) => phrases.t('head.waiting', { name }),
  }
}

function textKeyOf(context: WorkloadContext) {
  const { chapter, counts, isOver } = context
  const isStarting = tasksInStates(context, 'launching', 'checking').length > 0
  // The next chapter has interrupted this one, so these two texts are in the past tense.
  if (isOver) return !isStarting && awaitsKill(context) ? 'notKilled' : 'unfinished'
  const originalAction = chapter.root.action
  if (originalAction?.do === 'restartProcess') return 'restarting'
  if (isStarting || counts.running >= counts.wanted || isAcceptInFlight(context)) return 'launching'
  if (failsHealthCheck(context)) return 'failsCheck'
  return awaitsKill(context) ? 'awaitsKill' : 'awaitsOffer'
}

/** Instances that are being killed may still fill the wanted count, so that nothing is launched until they end. */
function awaitsKill(context: WorkloadContext): boolean {
  const isBeingKilled = (task: Task): boolean => endCauseOf(task, context.cursor) !== null
  const live = tasksInStates(context, 'running', 'unhealthy', 'stopping')
  return live.some(isBeingKilled) && instanceCount(live) === context.counts.wanted
}

/** Whether the scheduler has launched a task in this chapter of which the master has not heard yet. */
function isAcceptInFlight({ workload, chapter, cursor }: WorkloadContext): boolean {
  const isLaunchedHere = ({ acceptOrdinal }: Task) => acceptOrdinal >= chapter.firstOrdinal && acceptOrdinal <= cursor
  const isKnownToMaster = (task: Task): boolean => taskStepAt(task, cursor) !== undefined
  return workload.tasks.some((task) => isLaunchedHere(task) && !isKnownToMaster(task))
}

/** Whether an instance fails its health check, and has not been killed for that yet. */
export function failsHealthCheck(context: WorkloadContext): boolean {
  return tasksInStates(context, 'unhealthy').some((task) => endCauseOf(task, context.cursor) === null)
}

function progressSentences(context: WorkloadContext): OptionalTexts {
  const { phrases, workload, cursor, isOver } = context
  if (isOver) return []
  const running = runningTasks(workload, cursor)
  return [
    running.length > 0 && phrases.t('tell.sofar', { places: phrases.placement(running) }),
    stillPullingText(context),
    ...pendingCheckSentences(context),
  ]
}

/** Why instances that run do not count yet. */
function pendingCheckSentences(context: WorkloadContext): OptionalTexts {
  const { scan, phrases, workload, counts, moment } = context
  if (workload.kind !== 'app' || tasksInStates(context, 'checking', 'unhealthy').length === 0) return []
  const { why, facts } = diagnoseAt(scan, workload, moment)
  if (why !== 'Unhealthy' && why !== 'NotReady') return []
  return [whyText(phrases.words, why, facts, workload.framework), counts.old > 0 && phrases.t('tell.oldStay')]
}
