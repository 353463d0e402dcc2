/**
 * The census of a workload: what each of its instances really does, and what its scheduler believes. A status starts
 * from here, and not from the list of the scheduler or the master. `text/censusText.ts` prints it.
 */
import { pushTo } from '#base/collections.ts'
import { type CensusGroup, GROUP_KINDS, type Headcount, type Reach, type RealEnd } from '#model/headcount.ts'
import type { AppTask } from '#model/trace/series.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { appWithoutDefinitionAt } from '../trace/seriesIndex.ts'
import { isRollback } from './changes.ts'
import { endedTasksAt } from './endedTasks.ts'
import { historyOf } from './history.ts'
import { isAlive } from './instances.ts'
import { reallyServes } from './service.ts'
import { IN_FLIGHT_MS, isForgotten, statesAt, stepAt, tasksUntil } from './steps.ts'
import type { History, Launch, Task, TaskStep, Version, Workload } from './types.ts'

/** How a scheduler has an instance. `pending`: it is launched, but has not started or has not passed its checks. */
type Listing = 'serving' | 'pending' | 'stopping' | 'unreachable' | 'unlisted'

export interface CensusRow {
  /** Several for a pod or a taskgroup. */
  readonly tasks: readonly [Task, ...Task[]]
  readonly agent: string
  /** `unready`: it runs, and has yet to pass its checks. `sick`: it runs, and has ceased to serve. */
  readonly state: 'starting' | 'unready' | 'serving' | 'sick' | 'ended'
  /** When it began to serve, or ended; otherwise null. */
  readonly sinceMs: number | null
  readonly end: RealEnd | null
  readonly hasProcess: boolean
  readonly isOld: boolean
  /** Whether it is old, and the newest version is a rollback. */
  readonly awaitsRollback: boolean
  /** Whether its scheduler has lost its stored data since the launch. */
  readonly isForgotten: boolean
  /** Whether its kill has been decided. */
  readonly mustStop: boolean
  readonly reach: Reach | null
  readonly belief: Listing
  readonly lacks: AppTask['lacks']
  /** Whether its last status in the master is running, with its checks passed. */
  readonly isRunningInMaster: boolean
}

/** Equal for the containers of one pod. A relaunch may reuse the instance's id, so the key includes the ACCEPT call. */
export function launchKey(task: Task): string {
  return `${task.framework} ${task.instance} ${task.acceptOrdinal}`
}

/** A row for each instance that has a process, or that its scheduler or the master lists. `serviceAt` rows serve. */
export function censusAt(moment: TraceMoment, workload: Workload): readonly CensusRow[] {
  const { ordinal } = moment
  const history = historyOf(moment)
  const listed = schedulerList(moment, history, workload)
  const launches = new Set<Launch>()
  for (const task of tasksUntil(workload, ordinal))
    if (!isOver(task, ordinal) || listed?.has(task)) launches.add(task.launch)
  const survey = { moment, history, listed, newestVersion: stepAt(workload.versions, ordinal) }
  return [...launches].flatMap((launch) => rowOf(survey, launch) ?? [])
}

/** What all rows of one census share. */
interface Survey {
  readonly moment: TraceMoment
  readonly history: History
  readonly listed: ReadonlyMap<Task, AppTask> | null
  readonly newestVersion: Version | undefined
}

/** A quick test that skips the many tasks of the past: the master has it as ended, and nothing of it changes later. */
function isOver({ steps, processChanges, launch }: Task, ordinal: number): boolean {
  const [step, process, service] = [steps.at(-1), processChanges.at(-1), launch.service.at(-1)]
  if (step?.state !== 'ended' || process?.isAlive || launch.service.length % 2 === 1) return false
  return Math.max(step.ordinal, process?.ordinal ?? 0, service?.ordinal ?? 0) <= ordinal
}

function rowOf({ moment, history, listed, newestVersion }: Survey, launch: Launch): CensusRow | null {
  const { ordinal } = moment
  const tasks = tasksUntil(launch, ordinal) as CensusRow['tasks']
  const steps = tasks.map((task) => stepAt(task.steps, ordinal) as TaskStep)
  const live = steps.filter((step) => step.state !== 'ended')
  const entry = tasks.map((task) => listed?.get(task)).find(Boolean)
  const isUnknown = !entry && isForgotten(tasks[0], ordinal)
  const belief = listed || isUnknown ? beliefOfScheduler(entry) : beliefOfMaster(live[0])
  const [serves, change] = [reallyServes(tasks[0], ordinal), stepAt(launch.service, ordinal)]
  const hasProcess = serves || tasks.some((task) => isAlive(task, ordinal))
  if (!hasProcess && belief === 'unlisted' && live.length === 0) return null
  const [{ agent, version }] = tasks
  const ended = serves ? null : realEndOf(moment, tasks)
  const isChecked =
    belief === 'serving' || entry?.lacks !== undefined || live.some(({ state }) => /checking|unhealthy/.test(state))
  const running = change?.isTaskUp ? 'sick' : hasProcess && isChecked ? 'unready' : 'starting'
  const isOld = newestVersion !== undefined && newestVersion.number > 1 && version < newestVersion.number
  return {
    tasks,
    agent,
    state: serves ? 'serving' : ended ? 'ended' : running,
    sinceMs: (serves ? change : ended)?.atMs ?? null,
    end: ended?.end ?? null,
    hasProcess: hasProcess && !ended,
    isOld,
    awaitsRollback: isOld && isRollback(newestVersion),
    isForgotten: isUnknown,
    mustStop: steps.some((step) => (step.state === 'ended' ? step.end.cause === 'teardown' : step.stopping !== null)),
    reach: reachOf(history, agent, ordinal),
    belief,
    lacks: entry?.lacks,
    isRunningInMaster: live.length > 0 && steps.every(isRunningOrFinished),
  }
}

/** A pod goes on without a container that has finished. */
const isRunningOrFinished = (step: TaskStep): boolean =>
  step.state === 'ended' ? step.end.cause === 'finished' : step.state === 'running'

/** Null if the scheduler records no list, as a batch framework, or only a part, as in a trial run. */
function schedulerList({ trace, ordinal }: TraceMoment, history: History, workload: Workload): Survey['listed'] {
  const app = appWithoutDefinitionAt(trace, workload.framework, workload.id, ordinal)
  if (!app || app.tasksOmitted > 0) return null
  const listed = new Map<Task, AppTask>()
  for (const entry of app.gone ? [] : app.tasks) {
    const task = history.tasksWithId(entry.id, ordinal).findLast((one) => isTrackedIn(workload, one, ordinal))
    if (task) listed.set(task, entry)
  }
  return listed
}

const isTrackedIn = (workload: Workload, task: Task, ordinal: number): boolean =>
  task.workload === workload && (task.steps[0]?.ordinal ?? Infinity) <= ordinal

/** Marathon capitalizes its conditions, and BCS does not. */
function beliefOfScheduler(entry: AppTask | undefined): Listing {
  const condition = entry?.condition.toLowerCase() ?? ''
  if (condition === 'running') return entry?.lacks ? 'pending' : 'serving'
  if (condition === 'killing') return 'stopping'
  if (/^(?:unreachable|lost)/.test(condition)) return 'unreachable'
  return /^(?:provisioned|staging|starting)/.test(condition) ? 'pending' : 'unlisted'
}

/** A scheduler without a list of its own goes by the master's updates, and does not wait for a lost task. */
function beliefOfMaster(step: TaskStep | undefined): Listing {
  if (!step || step.state === 'unreachable') return 'unlisted'
  return step.state === 'running' ? 'serving' : step.state === 'stopping' ? 'stopping' : 'pending'
}

/** How and when the processes of an instance ended, whatever the master has heard. Null unless all of them have. */
export function realEndOf(moment: TraceMoment, tasks: readonly Task[]) {
  const { trace, ordinal } = moment
  // The ends of a host's processes are recorded one by one, but happen together.
  const outage = stepAt(historyOf(moment).component(tasks[0]?.agent ?? '')?.steps ?? [], ordinal)
  if (tasks.some((task) => isAlive(task, ordinal)))
    return outage?.down === 'powerOff' && outage.atMs === moment.at
      ? { end: 'powerOff' as RealEnd, atMs: moment.at }
      : null
  const ends = tasks.map((task) => endedTasksAt(moment, [task])[0])
  if (ends.includes(undefined)) return null
  const last = ends.reduce((a, b) => ((b?.toMs ?? 0) > (a?.toMs ?? 0) ? b : a))
  if (!last) return null
  // The agent knows how a process ended, even if the master does not.
  const isReported = (state: string): boolean =>
    last.tasks.some(({ records }) => records.some((record) => record <= ordinal && trace.nameAt(record) === state))
  const reported = isReported('TASK_FINISHED') ? 'finished' : isReported('TASK_FAILED') ? 'failed' : 'other'
  const end: RealEnd = last.cause === 'powerOff' || last.cause === 'drain' ? last.cause : reported
  return { end, atMs: last.toMs }
}

function reachOf(history: History, agent: string, ordinal: number): Reach | null {
  const states = statesAt(history, agent, ordinal)
  if (states.includes('down') || states.includes('cutOff')) return 'cut'
  return states.some((state) => /disconnected|unreachable|removed/.test(state)) ? 'unregistered' : null
}

/** Whether an instance has just begun to serve or ended, so that its status update may still be on its way. */
export function isRecentChange({ end, sinceMs }: CensusRow, atMs: number): boolean {
  return end !== 'powerOff' && sinceMs !== null && atMs - sinceMs <= IN_FLIGHT_MS
}

/** BCS does not wait for the first health check, and Marathon checks readiness only during a deployment. */
function pendingCheckOf({ lacks, belief, tasks: [{ workload }] }: CensusRow): 'health' | 'readiness' {
  return lacks ?? (belief === 'serving' && workload.kind !== 'process' ? 'readiness' : 'health')
}

/** What is worth saying about an instance; null if it is plain. News that is still on its way is no disagreement. */
function peculiarityOf(row: CensusRow, atMs: number): Omit<CensusGroup, 'count' | 'agents'> | null {
  const { state, reach, belief, end } = row
  const old = row.isOld && { old: true as const }
  const isNews = isRecentChange(row, atMs)
  if (state === 'serving') {
    // Until an app is submitted again, its status says that it is forgotten as a whole.
    if (row.isForgotten && (old || !row.tasks[0].app)) return { kind: 'forgotten', ...old }
    if (reach) return { kind: 'cutOff', ...old, reach }
    if (old) return { kind: 'old', ...old }
    if (row.mustStop) return { kind: 'stopping' }
    return belief === 'serving' || isNews ? null : { kind: 'uncounted' }
  }
  if (state === 'sick') return { kind: 'sick', ...old, ...(reach && { reach }) }
  if (state === 'unready') return { kind: 'unready', ...old, ...(reach && { reach }), check: pendingCheckOf(row) }
  if (belief === 'unlisted') return null
  if (end) return isNews ? null : { kind: 'ended', ...old, end, ...(belief === 'unreachable' && { unreachable: true }) }
  return reach && { kind: 'stranded', ...old, reach }
}

/** Counts the rows that serve, and groups those that are not plain. */
export function headcountOf(rows: readonly CensusRow[], wanted: number, atMs: number): Headcount {
  const alike = new Map<string, CensusRow[]>()
  for (const row of rows) {
    const peculiarity = peculiarityOf(row, atMs)
    if (peculiarity) pushTo(alike, JSON.stringify(peculiarity), row)
  }
  const groups = [...alike.values()].map((members): CensusGroup => {
    const peculiarity = peculiarityOf(members[0] as CensusRow, atMs) as CensusGroup
    const times = members.map(({ sinceMs }) => sinceMs ?? 0).sort((a, b) => a - b)
    return {
      ...peculiarity,
      count: members.length,
      agents: [...new Set(members.map(({ agent }) => agent))],
      ...(members[0]?.awaitsRollback && { versions: [...new Set(members.map(({ tasks }) => tasks[0].version))] }),
      ...(peculiarity.end && { fromMs: times[0] as number, toMs: times.at(-1) as number }),
    }
  })
  groups.sort((a, b) => GROUP_KINDS.indexOf(a.kind) - GROUP_KINDS.indexOf(b.kind))
  return { serving: rows.filter(({ state }) => state === 'serving').length, wanted, groups }
}

export function headcountAt(moment: TraceMoment, workload: Workload): Headcount {
  return headcountOf(censusAt(moment, workload), stepAt(workload.counts, moment.ordinal)?.wanted ?? 0, moment.at)
}

/** Keeps one task of each launched instance, so that a pod with three containers counts once. */
export function oneTaskPerInstance(tasks: readonly Task[]): readonly Task[] {
  return [...new Map(tasks.map((task) => [launchKey(task), task])).values()]
}

export function instanceCount(tasks: readonly Task[]): number {
  return new Set(tasks.map(launchKey)).size
}
