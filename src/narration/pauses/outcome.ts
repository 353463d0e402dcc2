/**
 * After the user changes a run, playback goes on until the result is visible, and pauses there. This file finds that
 * place, as the index (ordinal) of a trace record:
 *
 *     the change                          playback pauses when
 *     an action, such as a scaling        the action's chapter is settled, and any room that it made is used
 *     a fault during a launch             also that launch has succeeded, keeps failing or has stalled
 *     a new framework                     the framework has had its first offers
 *     a suggested fix for a waiting app   the app's new instances run
 *
 * The Overview lists the run as episodes (chapters). A chapter is settled at the record that gives it its result.
 * The simulation may still be under way, so each search returns null until enough of the run is known.
 */
import { partitionPoint } from '#base/search.ts'
import type { ActionName } from '#model/actions/actions.ts'
import { losesMessage, TRAITS } from '#model/actions/traits.ts'
import { least, sort } from 'd3'
import { contestOf } from '../contest/contest.ts'
import { pageChapterStarts } from '../contest/pageOverview.ts'
import { OFFER_FREE_SEARCH_MS, nextMomentWithoutOffers } from '../cluster/offerFreeMoment.ts'
import { historyOf } from '#facts/history/history.ts'
import { eventsUntil, stepAt, tasksOf } from '#facts/history/steps.ts'
import type { HistoryEvent, Task, Workload } from '#facts/history/types.ts'
import type { Overview } from '../chapters/chapter.ts'
import { maxSilenceMs } from '../chapters/silence.ts'
import { scanOf } from '../chapters/overview.ts'
import { endOfFollowingLaunches } from './followingLaunches.ts'
import { endOfLaunch, interruptedLaunches } from './interruptedLaunch.ts'
import { isFault } from '../chapters/facts.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import type { ChapterLog } from '../chapters/scan/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { frameworksWithTurnover } from '#facts/why/leftovers.ts'

/** An action or a new framework at `atMs`, or a fix with which more instances run at `worksAtMs`. */
export type Change = { readonly atMs: number } | { readonly worksAtMs: number }

/** The run as far as it is simulated; `at` is Infinity if it has ended. */
export type SimulatedSoFar = Omit<TraceMoment, 'ordinal'>

/** After a fix's first instance, the others are awaited for this long. */
const WAIT_FOR_INSTANCES_MS = 30_000
/** Tolerance around `worksAtMs`, which is when the scheduler saw the launch; the history has the master's time. */
const LAUNCH_SLACK_MS = 5000
/** Time in which a status update gets from the master to the client, the user of Marathon's API. */
const REPORT_TO_CLIENT_MS = 50

/** Actions that follow each other so closely are one change, unless a fault follows a repair. */
export const SAME_CHANGE_MS = 10

const MAKES_ROOM: ReadonlySet<ActionName> = new Set([
  'addAgent',
  'restartAgent',
  'reactivateAgent',
  'destroyApp',
  'stopProcess',
  'stopJob',
])

/** Whether a chapter's action submits an app, a pod, a BCS process or a group, or an app's new definition. */
export const submitsApps = ({ kind, action }: ChapterLog): boolean =>
  action?.do === 'updateApp' || (kind === 'launch' && action !== null && action.do !== 'submitTasks')

const isSimulatedBeyond = (run: SimulatedSoFar, ms: number): boolean => run.at > ms

export function findOutcomeRecord(overview: Overview, run: SimulatedSoFar, change: Change): number | null {
  if ('worksAtMs' in change) return fixOutcome(overview, run, change.worksAtMs)
  const { atMs } = change
  const { frameworks, actions } = run.scenario
  const addsFramework = frameworks.some(({ startAtMs }) => startAtMs === atMs)
  const ordinal = addsFramework ? newFrameworkOutcome(overview, run, atMs) : actionOutcome(overview, run, atMs)
  if (ordinal === null) return null
  const setsWeightOrQuota = actions.some((action) => action.atMs === atMs && TRAITS[action.do].subject === 'role')
  // After these two changes the user wants to see the new DRF shares, which an open offer would distort.
  return addsFramework || setsWeightOrQuota ? nextRecordWithoutOffers(run, ordinal) : ordinal
}

/** For a run that has ended at its time limit `run.at`: whether the change at `atMs` could have a later outcome. */
export function isOutcomeCutOff(overview: Overview, run: SimulatedSoFar, atMs: number): boolean {
  const { trace, scenario } = run
  const first = firstChapterFrom(run, atMs)
  if (!first) return false
  const ordinal = findOutcomeRecord(overview, run, { atMs })
  const scan = scanOf(trace, scenario)
  if (ordinal === null || scan.isEndOfRun(ordinal)) return true
  // The end of the run also ends the wait for an action's next effect, such as an agent's return.
  const chapter = scan.chaptersById.get(first.id)
  if (!chapter || chapter.workload) return false
  return scan.timeOf(ordinal) + maxSilenceMs(scan, chapter, eventsUntil(chapter.events, ordinal)) > run.at
}

function nextRecordWithoutOffers(run: SimulatedSoFar, ordinal: number): number | null {
  const at = run.trace.at[ordinal] as number
  if (!isSimulatedBeyond(run, at + OFFER_FREE_SEARCH_MS)) return null
  return nextMomentWithoutOffers({ ...run, ordinal, at }).ordinal
}

function actionOutcome(overview: Overview, run: SimulatedSoFar, atMs: number): number | null {
  const chapter = isSimulatedBeyond(run, atMs) && firstChapterFrom(run, atMs)
  if (!chapter) return null
  // Submissions or faults that come together share one result, which is due when the last of them has its outcome.
  const scan = scanOf(run.trace, run.scenario)
  const { chapters, trace } = scan
  // So do two requests for the same app, of which the second ends the first.
  const workload = scan.chaptersById.get(chapter.id)?.workload
  const submitted = chapters.filter(
    (one) =>
      trace.at[one.firstOrdinal] === atMs &&
      (submitsApps(one) || (workload && one.action && one.workload === workload)),
  )
  const faults = faultsAround(scan, atMs)
  const awaited = [chapter, ...submitted, ...faults]
  const settledOrdinal = Math.max(...awaited.map(({ id }) => overview.settledAt(id) ?? Infinity))
  if (settledOrdinal === Infinity) return null
  const interrupted = interruptedLaunches(
    scan,
    scan.history.actions.filter(
      (one) => one.atMs === atMs || faults.some((fault) => fault.firstOrdinal === one.ordinal),
    ),
  )
  const ends = interrupted.map((launch) => endOfLaunch(scan, launch, settledOrdinal, run.at) ?? Infinity)
  if (ends.includes(Infinity)) return null
  const launchedOrdinal = afterFollowingLaunches(run, atMs, Math.max(settledOrdinal, ...ends))
  const makesRoom = run.scenario.actions.some((action) => action.atMs === atMs && MAKES_ROOM.has(action.do))
  const changesCapacity = makesRoom || killsHostWithoutApps(run, chapter.id)
  if (launchedOrdinal === null || (!changesCapacity && !hasLaunchedJob(run, settledOrdinal, launchedOrdinal)))
    return launchedOrdinal
  if (!contestOf(scanOf(run.trace, run.scenario))) return launchedOrdinal
  // In a contest, the result is the split of the new capacity. That phase begins with the action, but appears later.
  const phaseKnownByMs = (run.trace.at[settledOrdinal] as number) + 7 * run.scenario.master.allocationIntervalMs
  if (!isSimulatedBeyond(run, phaseKnownByMs)) return null
  const phase = contestOf(scanOf(run.trace, run.scenario))?.phases.find(
    (one) => one.firstOrdinal === chapter.firstOrdinal,
  )
  return phase ? overview.settledAt(phase.id) : launchedOrdinal
}

/** The faults of one change with a fault at `atMs`. A message that is to be lost may never be sent, so that is left out. */
function faultsAround(scan: Scan, atMs: number): readonly ChapterLog[] {
  const faults = scan.chapters.filter(
    (one) =>
      isFault(one) && !losesMessage(one.action) && Math.abs(scan.timeOf(one.firstOrdinal) - atMs) <= SAME_CHANGE_MS,
  )
  return faults.some(({ firstOrdinal }) => scan.timeOf(firstOrdinal) === atMs) ? faults : []
}

/** Whether the action kills a host that runs only batch tasks. If it runs an app, that app's recovery is the result. */
function killsHostWithoutApps({ trace, scenario }: SimulatedSoFar, chapterId: string): boolean {
  const chapter = scanOf(trace, scenario).chaptersById.get(chapterId)
  if (!chapter?.action || !TRAITS[chapter.action.do].killsHost) return false
  const losesApp = chapter.affectedChapters.some(({ workload }) => workload?.isAppOrBcsProcess)
  const tasks = tasksOf(chapter.events)
  return !losesApp && tasks.length > 0 && tasks.every(({ app }) => app === '')
}

function afterFollowingLaunches(run: SimulatedSoFar, atMs: number, ordinal: number): number | null {
  const { trace } = run
  const end = endOfFollowingLaunches({ ...run, ordinal, at: trace.at[ordinal] as number }, atMs, run.at)
  if (end === null || end === ordinal) return end
  const reportedMs = (trace.at[end] as number) + REPORT_TO_CLIENT_MS
  return isSimulatedBeyond(run, reportedMs) ? trace.ordinalAt(reportedMs) : null
}

function hasLaunchedJob(run: SimulatedSoFar, from: number, to: number): boolean {
  const queues = frameworksWithTurnover(run.scenario)
  const isLongJob = ({ app, framework }: Task): boolean => app === '' && !queues.includes(framework)
  return historyOf(run).tasks.some((task) => task.acceptOrdinal > from && task.acceptOrdinal <= to && isLongJob(task))
}

/** A new framework shows its outcome after its first offers. If a chapter begins by then, we also await its result. */
function newFrameworkOutcome(overview: Overview, run: SimulatedSoFar, atMs: number): number | null {
  const firstOffersByMs = atMs + 2 * run.scenario.master.allocationIntervalMs // It may just miss the first allocation.
  if (!isSimulatedBeyond(run, firstOffersByMs)) return null
  const afterOffersOrdinal = run.trace.ordinalAt(firstOffersByMs)
  const joined = run.scenario.frameworks.filter(({ startAtMs }) => startAtMs === atMs).map(({ id }) => id)
  const phase = contestOf(scanOf(run.trace, run.scenario))?.phases.find(({ teams }) =>
    teams.some(({ workload }) => joined.includes(workload.framework)),
  )
  const chapter = phase ?? firstChapterFrom(run, atMs)
  if (!chapter || chapter.firstOrdinal > afterOffersOrdinal) return afterOffersOrdinal
  const settledOrdinal = overview.settledAt(chapter.id)
  return settledOrdinal === null ? null : Math.max(settledOrdinal, afterOffersOrdinal)
}

/**
 * A gain is a rise in the running instances of a workload (an app or job). If a fix works at 10 s, and /web gains its
 * three instances at 10 s, 11 s and 14 s, we pause just after 14 s.
 */
function fixOutcome(overview: Overview, run: SimulatedSoFar, worksAtMs: number): number | null {
  const { trace } = run
  if (!isSimulatedBeyond(run, worksAtMs + WAIT_FOR_INSTANCES_MS)) return null
  const gain = lastGainOfFix(run, worksAtMs)
  if (!gain) return trace.ordinalAt(worksAtMs)
  // The gain has the master's time, but we pause only when the client knows too, which settles the workload's chapter.
  const { ordinal, atMs } = gain.step
  const phase = contestOf(scanOf(trace, run.scenario))?.phases.findLast(({ firstOrdinal }) => firstOrdinal <= ordinal)
  const chapter = (gain.workload.kind === 'job' && phase) || chapterOfWorkload(overview, gain.workload, ordinal)
  const settledOrdinal = chapter ? overview.settledAt(chapter.id) : null
  const deadlineOrdinal = trace.ordinalAt(atMs + WAIT_FOR_INSTANCES_MS)
  const settlesSoon = settledOrdinal !== null && settledOrdinal > ordinal && settledOrdinal <= deadlineOrdinal
  // The chapter stays unsettled if other instances still wait. Then we estimate when the client hears of the gain.
  return settlesSoon ? settledOrdinal : trace.ordinalAt(atMs + REPORT_TO_CLIENT_MS)
}

/** The gains of all workloads within a period. The `step` of each has its time, and the counts from then on. */
function instanceGains(run: SimulatedSoFar, fromMs: number, toMs: number) {
  const { events } = historyOf(run)
  const indexAt = (ms: number) => partitionPoint(0, events.length, (k) => (events[k] as HistoryEvent).step.atMs < ms)
  return events
    .slice(indexAt(fromMs), indexAt(toMs))
    .filter((event) => event.kind === 'counts')
    .filter(({ step, workload }) => step.running > (stepAt(workload.counts, step.ordinal - 1)?.running ?? 0))
}

/** The gain with which the fixed workload has all its instances, or else its last gain in the awaited time. */
function lastGainOfFix(run: SimulatedSoFar, worksAtMs: number) {
  const gains = instanceGains(run, worksAtMs - LAUNCH_SLACK_MS, worksAtMs + WAIT_FOR_INSTANCES_MS)
  // A fix does not name its workload, so we take the one that gains an instance closest to the promised time.
  const nearest = least(gains, ({ step }) => Math.abs(step.atMs - worksAtMs))
  if (!nearest || nearest.step.atMs > worksAtMs + LAUNCH_SLACK_MS) return undefined
  const workloadGains = gains.slice(gains.indexOf(nearest)).filter(({ workload }) => workload === nearest.workload)
  return workloadGains.find(({ step }) => step.running >= step.wanted) ?? workloadGains.at(-1)
}

/** The newest chapter about a workload, or about its whole framework. */
function chapterOfWorkload(overview: Overview, { framework, id }: Workload, ordinal: number) {
  const chapters = overview.chaptersAt(ordinal)
  return chapters.findLast(({ owner }) => owner?.framework === framework && (owner.app === null || owner.app === id))
}

/** `chaptersAt` at the end of the trace would displace the cached lines that the page shows at the cursor. */
function firstChapterFrom({ trace, scenario }: SimulatedSoFar, atMs: number) {
  const later = pageChapterStarts(trace, scenario).filter(
    ({ firstOrdinal }) => (trace.at[firstOrdinal] as number) >= atMs,
  )
  const { chaptersById } = scanOf(trace, scenario)
  // A job that falls due with an action begins its chapter at the same record.
  const actionsFirst = sort(later, ({ id }) => !chaptersById.get(id)?.action)
  return least(actionsFirst, ({ firstOrdinal }) => firstOrdinal)
}
