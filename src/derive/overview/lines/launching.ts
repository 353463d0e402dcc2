/**
 * Describes a launch that is still under way: "/web is launching", "/web is waiting for an offer". The Overview lists a
 * run as chapters, such as "Submit /web", and these texts summarize a chapter whose workload (its app or job) lacks
 * instances. Once a wait has lasted for long, waiting.ts describes it instead.
 *
 * Everything is described as it was at one record of the run's trace. An ordinal is the index of a record, and
 * `moment.ordinal` is that of the described one.
 */
import type { Task } from '../../history/types.ts'
import { whyText } from '../../text/whyText.ts'
import { endCauseOf, instanceCount, taskStepAt } from '../facts.ts'
import type { OptionalTexts } from '../phrases.ts'
import { stillPullingText } from '../rows/pullRows.ts'
import { currentObstacle, diagnoseAt } from '../waits.ts'
import type { WorkloadLineParts } from './line.ts'
import { progressText } from './versions.ts'
import { shortCauseText } from './why.ts'
import { confirmedInstances, tasksInStates, type WorkloadContext } from './workloadStatus.ts'

/** Returns the same news in several lengths: `result` is a few words, and `statement` is a whole sentence. */
export function describeLaunching(context: WorkloadContext): WorkloadLineParts {
  const { scan, phrases, workload, moment } = context
  const situation = situationOf(context)
  const progress = progressText(context) // "2 of 5 running", or empty if there is nothing to count yet.
  const parts: WorkloadLineParts = {
    result: progress || phrases.t(`brief.${situation}`),
    statement: (name) => phrases.t(`line.${situation}`, { name }),
    remark: progress,
    sentences: () => progressSentences(context),
    facts: () => [confirmedInstances(context)],
  }
  // If it is already clear that no offer will fit, we say why.
  const obstacle = situation === 'awaitsOffer' ? currentObstacle(scan, workload, moment) : null
  if (!obstacle) return parts
  const headline = (name: string): string => phrases.t('head.waiting', { name })
  const causeText = shortCauseText(phrases, obstacle, workload)
  return {
    ...parts,
    result: phrases.t('brief.waiting', { why: causeText }),
    statement: (name) => phrases.withDetail(headline(name), causeText),
    headline,
  }
}

/** Names how far the launch has got. The name is the last part of a text key. */
function situationOf(context: WorkloadContext) {
  const { chapter, counts, isChapterOver } = context
  // A task is `checking` while it runs but has not passed its first health or readiness check.
  const isStarting = tasksInStates(context, 'launching', 'checking').length > 0
  // A chapter that ended during its launch was interrupted, for example by another request. Its texts are in the past
  // tense: "/web was still waiting for the killed instances to end", "/web was not fully up".
  if (isChapterOver) return !isStarting && awaitsKill(context) ? 'notKilled' : 'unfinished'
  // If the chapter continues an earlier one, the action is in the first of the series, the root.
  const originalAction = chapter.root.action
  if (originalAction?.do === 'restartProcess') return 'restarting'
  if (isStarting || counts.running >= counts.wanted || isAcceptInFlight(context)) return 'launching'
  if (failsHealthCheck(context)) return 'failsCheck'
  return awaitsKill(context) ? 'awaitsKill' : 'awaitsOffer'
}

/** Instances that are being killed may still fill the wanted count, so that nothing is launched until they end. */
function awaitsKill(context: WorkloadContext): boolean {
  // The cause of a task's end is known from the moment that its kill begins.
  const isBeingKilled = (task: Task): boolean => endCauseOf(task, context.moment.ordinal) !== null
  const live = tasksInStates(context, 'running', 'unhealthy', 'stopping')
  return live.some(isBeingKilled) && instanceCount(live) === context.counts.wanted
}

/** Whether the scheduler has launched a task in this chapter of which the master has not heard yet. */
function isAcceptInFlight({ workload, chapter, moment }: WorkloadContext): boolean {
  const isLaunchedHere = ({ acceptOrdinal }: Task) =>
    acceptOrdinal >= chapter.firstOrdinal && acceptOrdinal <= moment.ordinal
  const isKnownToMaster = (task: Task): boolean => taskStepAt(task, moment.ordinal) !== undefined
  return workload.tasks.some((task) => isLaunchedHere(task) && !isKnownToMaster(task))
}

/** Whether an instance fails its health check, and has not been killed for that yet. */
export function failsHealthCheck(context: WorkloadContext): boolean {
  return tasksInStates(context, 'unhealthy').some((task) => endCauseOf(task, context.moment.ordinal) === null)
}

/** "Running so far: 2 on agent-1.", followed by what holds up the others. Entries that are `false` are left out. */
function progressSentences(context: WorkloadContext): OptionalTexts {
  const { phrases, isChapterOver } = context
  if (isChapterOver) return []
  const running = confirmedInstances(context).tasks
  return [
    running.length > 0 && phrases.t('tell.sofar', { places: phrases.placement(running) }),
    stillPullingText(context),
    pendingCheckText(context),
  ]
}

/** Explains which health or readiness check keeps started instances from counting as running. */
function pendingCheckText(context: WorkloadContext): string | false {
  const { scan, phrases, workload, moment } = context
  if (workload.kind !== 'app' || tasksInStates(context, 'checking', 'unhealthy').length === 0) return false
  const { why: cause, facts } = diagnoseAt(scan, workload, moment)
  return (cause === 'Unhealthy' || cause === 'NotReady') && whyText(phrases.words, cause, facts, workload.framework)
}
