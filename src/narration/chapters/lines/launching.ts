/**
 * Describes a launch that is still under way: "/web is launching", "/web is waiting for an offer". The Overview lists a
 * run as chapters, such as "Submit /web", and these texts summarize a chapter whose workload (its app or job) lacks
 * instances. Once a wait has lasted for long, waiting.ts describes it instead.
 *
 * Everything is described as it was at one record of the run's trace. An ordinal is the index of a record, and
 * `moment.ordinal` is that of the described one.
 */
import type { Task } from '#facts/history/types.ts'
import { offersOfMessage } from '#facts/records/offers.ts'
import type { Diagnosis } from '#facts/why/explain.ts'
import { endCauseOf, taskStepAt } from '../facts.ts'
import { instanceCount } from '#facts/history/census.ts'
import { nonEmptyTexts } from '../../text/phrases.ts'
import { currentObstacle, diagnoseAt, sampledWaitsInChapter } from '../waits.ts'
import { causeDate, hasFleetingCount, periodCount } from './laterFacts.ts'
import type { WorkloadLineParts } from './line.ts'
import { causeSentence, lineCount, progressOf, resultCount } from './status.ts'
import { shortCauseText } from '../../text/shortCauseText.ts'
import { waitingWords } from './wording.ts'
import { tasksInStates, type WorkloadContext } from './workloadStatus.ts'

/** Returns the same news in several lengths: `result` is a few words, and `statement` is a whole sentence. */
export function describeLaunching(context: WorkloadContext): WorkloadLineParts {
  const { scan, phrases, workload, moment } = context
  const situation = situationOf(context)
  const isCounted = context.state !== 'requested'
  const progress = isCounted && !hasFleetingCount(context) ? lineCount(context) : '' // "2 of 5 running", or empty if there is nothing to count yet.
  const parts: WorkloadLineParts = {
    result: progress ? resultCount(context, progress) : phrases.t(`brief.${situation}`),
    statement: (name) => phrases.t(`line.${situation}`, { name, count: instanceCount(tasksToStop(context)) }),
    remark: progress && periodCount(context),
    cause: () => pendingCheck(context),
    sentences: () => {
      const cause = pendingCheck(context)
      return [cause && causeSentence(context, cause)]
    },
    facts: () => (isCounted ? [progressOf(context)] : []),
  }
  if (situation === 'unfinished') return { ...parts, ...lastCauseParts(context, parts) }
  // If it is already clear that no offer will fit, we say why.
  const isUnplaced = situation === 'awaitsOffer' || situation === 'hasOffer'
  const obstacle = isUnplaced ? currentObstacle(scan, workload, moment) : null
  return obstacle ? { ...parts, ...waitingWords(phrases, context.census, obstacle, 'waiting') } : parts
}

/** What had been holding up a launch when it was interrupted; null if no cause had lasted. */
function lastCauseParts(context: WorkloadContext, parts: WorkloadLineParts): Partial<WorkloadLineParts> | null {
  const { scan, phrases, chapter, workload, moment } = context
  const wait = sampledWaitsInChapter(scan, chapter, moment).at(-1)
  if (!wait?.isOpen || phrases.words.hidesCauses) return null
  const diagnosis = diagnoseAt(scan, workload, moment)
  if (diagnosis.why !== wait.why) return null
  const why = shortCauseText(phrases, diagnosis, workload)
  return {
    result: phrases.t('brief.waited', { why }),
    headline: parts.statement,
    statement: (name) => phrases.withDetail(parts.statement(name), why),
    remark: nonEmptyTexts([causeDate(context, diagnosis).remark, parts.remark]).join(phrases.t('semicolon')),
    cause: () => diagnosis,
    sentences: () => [causeSentence(context, diagnosis)],
  }
}

/** Names how far the launch has got. The name is the last part of a text key. */
function situationOf(context: WorkloadContext) {
  const { chapter, counts, isChapterOver } = context
  // A task is `checking` while it runs but has not passed its first health or readiness check.
  const isStarting = tasksInStates(context, 'launching', 'checking').length > 0
  // A chapter that ended during its launch was interrupted, for example by another request.
  if (isChapterOver) return !isStarting && awaitsKill(context) ? 'notKilled' : 'unfinished'
  // If the chapter continues an earlier one, the action is in the first of the series, the root.
  const originalAction = chapter.root.action
  if (originalAction?.do === 'restartProcess') return 'restarting'
  if (isStarting || counts.running >= counts.wanted || isAcceptInFlight(context)) return 'launching'
  if (failsHealthCheck(context)) return 'failsCheck'
  if (awaitsKill(context)) return 'awaitsKill'
  return hasOpenOffer(context) ? 'hasOffer' : 'awaitsOffer'
}

/** Whether the chapter's last offers have reached the scheduler, which has yet to answer one that is still valid. */
function hasOpenOffer({ scan, chapter, moment: { ordinal } }: WorkloadContext): boolean {
  const round = chapter.events.findLast((event) => event.kind === 'offer' && event.ordinal <= ordinal)?.round
  if (!round || scan.deliveryAt(round.sentOrdinal, ordinal) !== 'arrived' || !round.hasOpenOffers(ordinal)) return false
  return offersOfMessage(scan.trace, round.sentOrdinal).some(({ endOrdinal }) => endOrdinal > ordinal)
}

/** Instances that are being killed may still fill the wanted count, so that nothing is launched until they end. */
function awaitsKill(context: WorkloadContext): boolean {
  return tasksToStop(context).length > 0 && instanceCount(startedTasks(context)) === context.counts.wanted
}

const startedTasks = (context: WorkloadContext) => tasksInStates(context, 'running', 'unhealthy', 'stopping')

/** The cause of a task's end is known from the moment that its kill is decided. */
function tasksToStop(context: WorkloadContext): readonly Task[] {
  return startedTasks(context).filter((task) => endCauseOf(task, context.moment.ordinal) !== null)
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

/** The health or readiness check that keeps started instances from counting as running, if any. */
function pendingCheck(context: WorkloadContext): Diagnosis | undefined {
  const { scan, workload, moment } = context
  if (context.isChapterOver || workload.kind !== 'app' || tasksInStates(context, 'checking', 'unhealthy').length === 0)
    return undefined
  const diagnosis = diagnoseAt(scan, workload, moment)
  return diagnosis.why === 'Unhealthy' || diagnosis.why === 'NotReady' ? diagnosis : undefined
}
