/**
 * Writes the summary line of an Overview chapter about an app, a BCS process or a job (the chapter's `topic`), such as
 * "Submit /api: running after 7.1 s". Each state of the workload has a `describe…` function that supplies its part of
 * the text, and `workloadLine` combines that with what began the chapter.
 */
import type { Task } from '../../history/types.ts'
import { whyText } from '../../text/whyText.ts'
import type { ChapterFacts } from '../chapter.ts'
import { type OverviewContext, diagnoseAt, chapterEventsUntil, eventsUntil } from '../context.ts'
import { endCauseOfStep, instanceCountsAt, isServing, NO_COUNTS, runningTasks, taskStepAt } from '../facts.ts'
import { oneTaskPerInstance } from '../phrases.ts'
import { quoteMesosStatus } from '../rows/endings.ts'
import { stillPullingText } from '../rows/taskRows.ts'
import { chapterEndAt, rootChapterOf } from '../scan/scan.ts'
import type { ChapterLog, Topic } from '../scan/types.ts'
import { currentObstacle } from '../waits.ts'
import { chapterLabel, openingSentence } from './beginning.ts'
import { describeFailing, describeLoss } from './failures.ts'
import type { ChapterLine, WorkloadLineParts } from './line.ts'
import { describeRunning } from './running.ts'
import { taskEnds, endCountsText, incidentSentences, tasksShownAsRunning, tasksInStates } from './tasks.ts'
import { minServingCount, oldServesText, oldServingTasks, progressText, versionInFocus } from './versions.ts'
import { describeWaiting } from './waiting.ts'
import { shortCauseText } from './why.ts'
import { workloadStatusAt, type WorkloadContext } from './workloadStatus.ts'

/** Of a message of more than 100 characters a caption quotes only the end, which has the cause. Its row has all of it. */
const LONG_QUOTATION = /“(?=[^”]{100})[^”]*? ([^”]{1,60})”/

function describeStopped(context: WorkloadContext): WorkloadLineParts {
  const { phrases, scan, chapter, counts, moment, topic, cursor } = context
  const steps = topic.tasks.flatMap((task) => taskStepAt(task, cursor) ?? [])
  const last = steps.findLast((step) => step.state === 'ended' && step.ordinal >= chapter.first)
  const hasTasksLeft = steps.some((step) => step.state !== 'ended')
  const state = hasTasksLeft ? 'leftRunning' : counts.presence === 'present' ? 'stopped' : 'gone'
  const failed = last?.state === 'ended' && last.end.status === 'TASK_FAILED' && { ...last.end, state: last.end.status }
  return {
    result: phrases.t(`brief.${state}`),
    statement: (name) => phrases.t(`line.${state}`, { name }),
    outcome: 'stopped',
    remark:
      last && !hasTasksLeft
        ? phrases.t('remark.took', { time: phrases.duration(moment.at - scan.timeOf(chapter.first)) })
        : '',
    sentences: () => [failed && quoteMesosStatus(context, failed), ...incidentSentences(context)],
  }
}

function describeEnded(context: WorkloadContext): WorkloadLineParts {
  const { phrases, chapter, moment } = context
  const ends = taskEnds(context)
  const hasFailed = ends.some(({ status }) => status === 'TASK_FAILED' || status === 'TASK_ERROR')
  const unplannedEnd = ends.findLast(({ planned }) => !planned)
  const coversWholeJob = chapter.events.some(({ kind }) => kind === 'accept') && !chapter.root
  const params = { places: phrases.placement(tasksInStates(context, 'ended')), ends: endCountsText(context) }
  return {
    result: params.ends,
    statement: (name) => phrases.t(coversWholeJob ? 'line.ended' : 'line.noTasksLeft', { name, ...params }),
    headline: (name) => phrases.t('head.ended', { name }),
    outcome: hasFailed ? 'failing' : ends.every(({ cause }) => cause === 'finished') ? 'finished' : 'stopped',
    remark: coversWholeJob ? phrases.t('remark.ended', { at: phrases.timestamp(moment.at) }) : '',
    isTrouble: hasFailed,
    sentences: () => [
      unplannedEnd !== undefined && quoteMesosStatus(context, { ...unplannedEnd, state: unplannedEnd.status }),
      ...incidentSentences(context),
    ],
  }
}

/** Why instances that run do not count yet. */
function pendingCheckSentences(context: WorkloadContext): readonly (string | false)[] {
  const { scan, phrases, topic, counts, moment } = context
  if (topic.kind !== 'app' || tasksInStates(context, 'checking', 'unhealthy').length === 0) return []
  const { why, facts } = diagnoseAt(scan, topic, moment)
  if (why !== 'Unhealthy' && why !== 'NotReady') return []
  return [whyText(phrases.words, why, facts, topic.framework), counts.old > 0 && phrases.t('tell.oldStay')]
}

/** Chooses the text for a workload that lacks instances but is not stuck: it launches, awaits an offer, and so on. */
function launchKey(context: WorkloadContext) {
  const { chapter, topic, cursor, counts } = context
  const isKilled = (task: Task): boolean => endCauseOfStep(taskStepAt(task, cursor)) !== null
  const live = tasksInStates(context, 'running', 'unhealthy', 'stopping')
  // Instances that are being killed may still fill the count, so that nothing is launched.
  const isStarting = tasksInStates(context, 'launching', 'checking').length > 0
  const awaitsKill = !isStarting && live.some(isKilled) && oneTaskPerInstance(live).length === counts.wanted
  if (context.isOver) return awaitsKill ? 'notKilled' : 'unfinished'
  if (rootChapterOf(chapter).action?.do === 'restartProcess') return 'restarting'
  const isAcceptInFlight = ({ accepted, steps }: Task): boolean =>
    accepted >= chapter.first && accepted <= cursor && (steps[0]?.ordinal ?? Infinity) > cursor
  if (counts.running >= counts.wanted || topic.tasks.some(isAcceptInFlight)) return 'launching'
  if (isStarting) return 'launching'
  if (tasksInStates(context, 'unhealthy').some((task) => !isKilled(task))) return 'failsCheck'
  return awaitsKill ? 'awaitsKill' : 'awaitsOffer'
}

function describeLaunching(context: WorkloadContext): WorkloadLineParts {
  const { scan, phrases, chapter, topic, cursor, moment, isOver } = context
  const key = launchKey(context)
  const obstacle = key === 'awaitsOffer' ? currentObstacle(scan, topic, moment) : null
  const why = obstacle && shortCauseText(phrases, obstacle, topic)
  const statement = (name: string): string =>
    why ? phrases.t('line.waiting', { name, why }) : phrases.t(`line.${key}`, { name })
  const sentences = () => {
    const tasks = runningTasks(topic, cursor)
    const part = tasks.length > 0 && phrases.t('tell.sofar', { places: phrases.placement(tasks) })
    return isOver ? [] : [part, stillPullingText(context, chapter), ...pendingCheckSentences(context)]
  }
  const remark = progressText(context)
  if (!why) return { statement, result: remark || phrases.t(`brief.${key}`), remark, sentences }
  const headline = (name: string): string => phrases.t('head.waiting', { name })
  return { statement, headline, result: phrases.t('brief.waiting', { why }), remark, sentences }
}

/** Whether the scheduler has restarted without its stored state, so that nobody stops the workload's tasks. */
function isForgotten({ state, counts, topic, cursor }: WorkloadContext): boolean {
  const isGone = (state === 'stopping' || state === 'stopped') && counts.presence === 'gone'
  return isGone && topic.tasks.some((task) => isServing(taskStepAt(task, cursor)))
}

function describeState(context: WorkloadContext): WorkloadLineParts {
  const { state, found, phrases } = context
  if (state === 'running') return describeRunning(context)
  if (state === 'failing') return describeFailing(context)
  if (state === 'ended') return describeEnded(context)
  if (isForgotten(context))
    return {
      result: phrases.t('brief.forgotten'),
      statement: (name) => phrases.t('line.forgotten', { name }),
      outcome: state === 'stopped' ? state : null,
    }
  if (state === 'stopped') return describeStopped(context)
  if (state === 'stopping')
    return { result: phrases.t('brief.stopping'), statement: (name) => phrases.t('line.stopping', { name }) }
  // `found` is the diagnosed cause of a wait, so it is set only in the state `waiting`.
  if (!found) return describeLaunching(context)
  const parts = describeWaiting(context, found)
  return { ...parts, remark: phrases.words.series([parts.remark ?? '', endCountsText(context)].filter(Boolean)) }
}

/** `/web`, `Version 2 of /web`, or for one of several jobs `Job a of batch`. */
function nameOf({ phrases, scan, topic, chapter }: WorkloadContext, number: number | null): string {
  const name = phrases.name(topic)
  if (number !== null) return phrases.t('versionOf', { number, name })
  const spec = scan.frameworks.get(topic.framework)
  // Count the scenario's other jobs. A job that an action submitted is not in `spec.tasks`, so nothing is subtracted.
  const others =
    spec?.kind === 'batch' ? spec.tasks.length - (rootChapterOf(chapter).action ? 0 : topic.parts.length) : 0
  if (topic.kind !== 'job' || others <= 0) return name
  return phrases.t('jobOf', { scheduler: name, job: phrases.truncatedList(topic.parts.map((part) => part.spec.id)) })
}

function factsOf(context: WorkloadContext): ChapterFacts {
  const { counts, chapter, cursor } = context
  return {
    wanted: counts.wanted,
    agents: oneTaskPerInstance(tasksShownAsRunning(context)).map(({ agent }) => agent),
    oldServing: oneTaskPerInstance(oldServingTasks(context)).length,
    leastServing: minServingCount(context),
    setbacks: eventsUntil(chapter.failures, cursor).length + eventsUntil(chapter.losses, cursor).length,
  }
}

function workloadContext({ scan, phrases, cursor }: OverviewContext, chapter: ChapterLog): WorkloadContext {
  const topic = chapter.topic as Topic
  const status = workloadStatusAt(scan, chapter, cursor)
  const isOver = chapterEndAt(chapter, cursor) !== null
  const counts = instanceCountsAt(topic, status.moment.ordinal) ?? NO_COUNTS
  const events = chapterEventsUntil(chapter, cursor)
  return { ...status, scan, phrases, cursor: status.moment.ordinal, chapter, topic, counts, isOver, events }
}

export function workloadLine(overview: OverviewContext, chapter: ChapterLog): ChapterLine {
  const context = workloadContext(overview, chapter)
  const { phrases, topic, state, moment, isOver } = context
  const { statement, headline = statement, lead = () => [], sentences = () => [], ...rest } = describeState(context)
  const opening = openingSentence(context)
  const number = versionInFocus(context)
  const name = nameOf(context, number)
  const isUnhealthy =
    state === 'launching' &&
    tasksInStates(context, 'unhealthy').some((task) => !endCauseOfStep(taskStepAt(task, context.cursor)))
  // The title is only the opening sentence while there is nothing to add to the request or the loss.
  const isOpeningOnly =
    opening !== null && (state === 'asked' || ((isUnhealthy || state === 'failing') && chapter.origin === 'loss'))
  // A loss names the framework, whose other jobs may have ended differently or still run.
  const isOneJob =
    topic.kind === 'job' && chapter.origin === 'loss' && state === 'ended' && name !== phrases.name(topic)
  const pronoun = number === null ? phrases.t('it') : phrases.t('version', { number })
  const subject = opening === null || isOneJob ? name : pronoun
  const oldServes = state === 'failing' || state === 'waiting' ? oldServesText(context) : null
  const title = isOpeningOnly
    ? opening
    : phrases.paragraph([opening, statement(subject), oldServes].filter((part) => part !== null))
  const caption = () => {
    if (state === 'asked') return phrases.caption(phrases.t('head.asked', { name }))
    const loss = chapter.origin === 'loss' && state !== 'failing' ? describeLoss(context) : null
    const [first = '', ...others] = [
      ...lead(),
      ...sentences().flatMap((one) => (one ? one.replace(LONG_QUOTATION, '“… $1”') : [])),
    ]
    const background = [loss?.sentence ?? '', oldServes === null ? '' : phrases.sentence(oldServes)]
    const text = isUnhealthy && chapter.origin === 'loss' ? phrases.t('head.notServing', { name }) : headline(name)
    return phrases.caption(text, first, ...background, ...others)
  }
  return {
    ...rest,
    get label() {
      return chapterLabel(context, nameOf(context, null))
    },
    result: state === 'asked' || (isOpeningOnly && state !== 'failing') ? '' : rest.result,
    isResultTrouble: rest.isTrouble ?? false,
    title,
    toMs: moment.at,
    caption,
    details: sentences,
    facts: () => factsOf(context),
    isMoving: !isOver,
  }
}
