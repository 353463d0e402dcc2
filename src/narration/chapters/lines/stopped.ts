/**
 * The Overview lists a run as chapters, such as "Destroy /web". This file summarizes a chapter whose app is stopping or
 * has stopped, or whose batch job has ended. `result` says that in a few words, and `statement` in a sentence.
 *
 * `moment` is the point of the run that is described, and an ordinal is the index of a trace record.
 */
import { endedTasksAt } from '#facts/history/endedTasks.ts'
import { IN_FLIGHT_MS, tasksOf } from '#facts/history/steps.ts'
import type { EndStep } from '#facts/history/types.ts'
import { countStatement, countText } from '../../text/censusText.ts'
import { shortCauseText } from '../../text/shortCauseText.ts'
import { quoteMesosStatus } from '../endWording.ts'
import { countsAt, endCauseOf, taskStepAt, versionAt } from '../facts.ts'
import { type EndReason, lostTask } from '../lostTasks.ts'

import type { WorkloadLineParts } from './line.ts'
import { atMoment } from './status.ts'
import { endCountsText } from './wording.ts'
import { endsOfJob, tasksInStates, type WorkloadContext } from './workloadStatus.ts'

type Wording =
  | 'stopping' // "/web is stopping instances"
  | 'stopped' // "/web has no instances": it was scaled to zero.
  | 'empty' // "/web was created with 0 instances"
  | 'gone' // "/web is gone": it was destroyed.
  | 'forgotten' // "/web is unknown to its scheduler now, but its tasks keep running"

/** Whether the scheduler has restarted without its stored state, so that nobody stops the app's tasks. */
function isForgotten({ counts: app, census }: WorkloadContext): boolean {
  return app.presence === 'gone' && census.rows.some((row) => row.hasProcess && row.isRunningInMaster && !row.mustStop)
}

/** A summary has no rows, so it repeats those that tell of a process which did not stop as it should. */
export function processEventSentences({ phrases, events, census }: WorkloadContext): readonly string[] {
  const { ordinal } = census.moment
  // A finished chapter still gets its workload's events, but only the stops that it has begun belong to its line.
  const own = events.filter((event) => event.ordinal <= ordinal || (event.task && endCauseOf(event.task, ordinal)))
  return (['destroyed', 'sigkill', 'orphan'] as const).flatMap((kind) => {
    const tasks = tasksOf(own.filter((event) => event.kind === kind))
    const params = { what: phrases.tasks(tasks), agents: phrases.agentsOf(tasks) }
    return tasks.length === 0 ? [] : phrases.sentence(phrases.t(`row.${kind}`, params))
  })
}

/** The tasks that have ended, with the steps in which they did. */
function taskEnds(context: WorkloadContext) {
  return tasksInStates(context, 'ended').map((task) => ({ task, step: taskStepAt(task, context.cursor) as EndStep }))
}

function textsFor({ phrases }: WorkloadContext, wording: Wording) {
  return {
    result: phrases.t(`brief.${wording}`),
    statement: (name: string) => phrases.t(`line.${wording}`, { name }),
  }
}

export function describeStoppingApp(context: WorkloadContext): WorkloadLineParts {
  return textsFor(context, isForgotten(context) ? 'forgotten' : 'stopping')
}

function wasCreatedEmpty({ workload, cursor, counts }: WorkloadContext): boolean {
  const version = versionAt(workload, cursor)
  return (
    counts.presence === 'present' && version?.cause === 'created' && countsAt(workload, version.ordinal)?.wanted === 0
  )
}

/** A job that was stopped before any of its tasks was launched. */
function describeWithdrawnJob({ phrases, chapter, workload, playbackOrdinal }: WorkloadContext): WorkloadLineParts {
  const wait = phrases.words.hidesCauses ? null : chapter.waitAt(playbackOrdinal)
  const result = phrases.t('stoppedJob.allWithdrawn')
  return {
    result,
    statement: (name) => phrases.withDetail(phrases.t('head.ended', { name }), result),
    remark: wait ? phrases.t('brief.waited', { why: shortCauseText(phrases, wait, workload) }) : '',
    outcome: 'stopped',
  }
}

export function describeStoppedApp(context: WorkloadContext): WorkloadLineParts {
  if (!context.workload.isAppOrBcsProcess) return describeWithdrawnJob(context)
  const { phrases, scan, chapter, counts: app, moment, census } = context
  if (isForgotten(context)) return { ...textsFor(context, 'forgotten'), outcome: 'stopped' }
  if (chapter.kind === 'launch' && wasCreatedEmpty(context))
    return { ...textsFor(context, 'empty'), outcome: 'stopped', sentences: () => [phrases.t('tell.empty')] }
  const ends = taskEnds(context)
  const hasProcesses = census.rows.some(({ hasProcess }) => hasProcess)
  const last = ends.findLast(({ step }) => step.ordinal >= chapter.firstOrdinal)
  const failed = last?.step.end.status === 'TASK_FAILED' ? [lostTask(scan, last.task, last.step)] : []
  // Without a request of its own, as when a group's update removes the app, the chapter may end up to a second late.
  const endMs = last && !chapter.root.action ? last.step.atMs : moment.atMs
  const time = phrases.duration(endMs - scan.timeOf(chapter.root.firstOrdinal))
  const wordingIfAllEnded = app.presence === 'present' ? 'stopped' : 'gone'
  return {
    ...textsFor(context, hasProcesses ? 'stopping' : wordingIfAllEnded),
    ...(census.serving > 0 && {
      result: countText(phrases.words, census),
      statement: (name: string) => countStatement(phrases.words, census, name),
      datedStatement: (name: string) => countStatement(phrases.words, census, name, atMoment(context)),
      hasCount: true,
    }),
    outcome: 'stopped',
    remark: last && census.rows.length === 0 ? phrases.t('remark.took', { time }) : '',
    sentences: () => [...failed.map(({ why }) => quoteMesosStatus(phrases, why)), ...processEventSentences(context)],
    facts: () => failed,
  }
}

const isRefused = ({ cause, reason }: Pick<EndReason, 'cause' | 'reason'>): boolean =>
  cause === 'invalid' || reason === 'REASON_INVALID_OFFERS'

/** The master keeps no record of a launch that it refuses, so only its status update has the message. */
function failureSentences({ scan, phrases, events }: WorkloadContext, why: EndReason): readonly string[] {
  if (!isRefused(why)) return [quoteMesosStatus(phrases, why)]
  const sent = events.findLast((event) => event.task === why.task && event.update?.state === why.state)?.messages[0]
  const message = (sent !== undefined && scan.trace.bodyString(sent, 'message')) || why.message
  return [phrases.sentence(phrases.t('end.invalid')), quoteMesosStatus(phrases, { ...why, message })]
}

export function describeEndedJob(context: WorkloadContext): WorkloadLineParts {
  const { scan, phrases, chapter, moment } = context
  const [ends, endsByState] = [taskEnds(context), endsOfJob(context)]
  const endings = ends.map(({ step }) => step.end)
  const hasFailed = endings.some((end) => end.status === 'TASK_FAILED' || isRefused(end))
  const outcomeWithoutFailure = endings.every(({ cause }) => cause === 'finished') ? 'finished' : 'stopped'
  const unplanned = ends.findLast(({ step }) => !step.end.planned)
  const failed = unplanned ? [lostTask(scan, unplanned.task, unplanned.step)] : []
  // The chapter must include the launch (ACCEPT), and must not be a sequel, which continues an earlier chapter.
  const coversWholeJob = chapter.events.some(({ kind }) => kind === 'accept') && !chapter.isSequel
  const countsByEndText = endCountsText(phrases, endsByState, true)
  const tasks = ends.map(({ task }) => task)
  const realEnds = endedTasksAt(scan.traceMomentAt(moment), tasks)
  // The master may hear much later that a task has exited.
  const exitMs = Math.max(...realEnds.map(({ toMs }) => toMs))
  const haveExited = realEnds.length > 0 && endings.every(({ cause }) => cause === 'finished' || cause === 'failed')
  const endMs = haveExited && moment.atMs - exitMs > IN_FLIGHT_MS ? exitMs : moment.atMs
  const headline = (name: string): string => phrases.t('head.ended', { name })
  return {
    result: countsByEndText,
    statement: (name) =>
      coversWholeJob
        ? phrases.t('line.ended', { name, places: phrases.placement(tasks), ends: countsByEndText })
        : phrases.withDetail(headline(name), countsByEndText),
    headline,
    facts: () => [...realEnds, ...endsByState, ...failed],
    outcome: hasFailed ? 'failing' : outcomeWithoutFailure,
    remark: coversWholeJob ? phrases.t('remark.ended', { at: phrases.timestamp(endMs) }) : '',
    isTrouble: hasFailed,
    sentences: () => [
      ...failed.flatMap(({ why }) => failureSentences(context, why)),
      ...processEventSentences(context),
    ],
  }
}
