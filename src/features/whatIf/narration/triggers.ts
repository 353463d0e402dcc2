/** Finds the moments of a run at which each setting came into play. */
import { isRollback } from '#facts/history/changes.ts'
import { historyOf } from '#facts/history/history.ts'
import { isProcessRunning, stepAt, stepsUntil, tasksUntil, workloadsUntil } from '#facts/history/steps.ts'
import type { RecordStamp, Span, Task, Wait, Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { waitsOf } from '#facts/waits/waits.ts'
import type { Subject } from '#features/whatIf/model/trial.ts'
import { actsOn, takesDown, TRAITS } from '#model/actions/traits.ts'
import { WAIT_CAUSES } from '#model/explanation.ts'
import { GRACE_PERIOD } from '#model/settings/fields.ts'
import type { SettingId } from '#model/settings/ids.ts'
import type { Situation } from '#model/settings/types.ts'
import { belongsTo, CRASHES, isTeam, subjectOf, subjectsAt, workloadsOf } from '#features/whatIf/facts/subjects.ts'
import { hostHitBy, isUpgrade, launchDuring, situationOfCause, situationOfFault } from './suggestion.ts'
import { definitionOf } from './versions.ts'

/** A shorter wait is part of an ordinary launch, and no value of a timer's slider would end it. */
const MIN_TIMED_WAIT_MS = 5000
const MIN_SLOW_LAUNCH_MS = 10_000

export interface Trigger {
  readonly ordinal: number
  /** Those that it affected directly. */
  readonly workloads: readonly Workload[]
  /** Whether it concerns all other workloads too, as a host failure does. */
  readonly isShared?: boolean
}

export const affects = ({ workloads }: Pick<Trigger, 'workloads'>, subject: Subject): boolean =>
  workloads.some((one) => belongsTo(one, subject))

export const concerns = (trigger: Trigger, subject: Subject): boolean => trigger.isShared || affects(trigger, subject)

type Finder = (now: TraceMoment) => readonly Trigger[]

const allWorkloads = (now: TraceMoment): readonly Workload[] => workloadsUntil(historyOf(now), now.ordinal)

const pastActions = (now: TraceMoment) =>
  stepsUntil(historyOf(now).actions, now.ordinal).filter(({ action }) => action.impossible === undefined)

function perWorkload(find: (now: TraceMoment, workload: Workload) => readonly Pick<RecordStamp, 'ordinal'>[]): Finder {
  return (now) =>
    allWorkloads(now).flatMap((one) => find(now, one).map(({ ordinal }) => ({ ordinal, workloads: [one] })))
}

function faults(...situations: readonly Situation[]): Finder {
  return (now) =>
    pastActions(now).flatMap(({ action, ordinal }): Trigger | [] => {
      const situation = situationOfFault(now, action)
      if (!situation || !situations.includes(situation)) return []
      const subjects = subjectsAt({ ...now, ordinal })
      if (situation !== 'heldOffer' && subjects.length === 0) return []
      if (situation === 'schedulerCrash') {
        const own = subjects.filter(({ framework }) => framework === action['framework'])
        return { ordinal, workloads: own.flatMap((subject) => workloadsOf(now, subject)) }
      }
      const tasks = historyOf(now).tasksOn(hostHitBy(now, action) ?? '')
      const workloads = tasks.filter((task) => isProcessRunning(task, ordinal - 1)).map(({ workload }) => workload)
      return { ordinal, workloads, isShared: true }
    })
}

/** A wait that goes on through later actions belongs to the one at which it began. */
function waits(matches: (wait: Span<Wait>, now: TraceMoment, workload: Workload) => boolean): Finder {
  return perWorkload((now, workload) =>
    waitsOf(now, workload)
      .filter((wait) => matches(wait, now, workload))
      .filter(({ fromMs }, index, all) => all[index - 1]?.toMs !== fromMs)
      .map(({ step }) => step),
  )
}

/** Batch jobs have no limit per host. */
const hostFaultsWithApps: Finder = (now) => {
  const hasApps = ({ ordinal }: Trigger): boolean =>
    subjectsAt({ ...now, ordinal }).some((one) => !isTeam(one.workload))
  return faults('silentHost', 'lostHost')(now).filter(hasApps)
}

const waitsFor = (situation: Situation, minMs = 0): Finder =>
  waits(({ step, fromMs, toMs, open }) => situationOfCause(step) === situation && (open || toMs - fromMs >= minMs))

/** A cause outside `WAIT_CAUSES` is the scheduler's reason to decline its offers. */
const waitsWhileDeclining = waits(
  ({ step: { why }, fromMs, toMs }) =>
    why !== null && !WAIT_CAUSES.some((cause) => cause === why) && toMs - fromMs >= MIN_TIMED_WAIT_MS,
)

const waitsForLaunch = waits(
  (wait, now, workload) => wait.toMs - wait.fromMs >= MIN_SLOW_LAUNCH_MS && launchDuring(now, workload, wait) !== null,
)

/** The wait begins with the request, but the fault that holds up the launch may come a moment later. */
const slowLaunches: Finder = (now) =>
  waitsForLaunch(now).map((trigger) => {
    const byMs = (now.trace.at[trigger.ordinal] ?? 0) + MIN_TIMED_WAIT_MS
    const fault = pastActions(now).findLast(({ action, atMs }) => atMs < byMs && TRAITS[action.do].kind === 'fault')
    return { ...trigger, ordinal: Math.max(trigger.ordinal, fault?.ordinal ?? 0) }
  })

/** A submission or a scale-up. For a job, the start of its work. */
function demands({ ordinal }: TraceMoment, workload: Workload): readonly RecordStamp[] {
  const { counts } = workload
  if (isTeam(workload)) return counts.slice(0, 1)
  return stepsUntil(counts, ordinal).filter(({ wanted }, index) => wanted > (counts[index - 1]?.wanted ?? 0))
}

const launches = perWorkload(demands)

const resizes = perWorkload(({ ordinal }, { versions }) =>
  stepsUntil(versions, ordinal).filter(({ changes }) => changes.some(({ path }) => /\b(?:cpus|mem)$/.test(path))),
)

const upgrades = perWorkload(({ ordinal }, workload) =>
  stepsUntil(workload.versions, ordinal).filter((version) => isUpgrade(workload, version)),
)

const checkedLaunches = perWorkload((now, workload) => {
  const deployments = stepsUntil(workload.versions, now.ordinal).filter((version) => !isRollback(version))
  return [...demands(now, workload), ...deployments].filter(({ ordinal }) => {
    const version = stepAt(workload.versions, ordinal)
    const definition = version && definitionOf(now.trace, workload, version)
    const isChecked = definition && GRACE_PERIOD[workload.kind]?.read(definition) !== undefined
    const hasLaunched = (task: Task): boolean => task.acceptOrdinal > ordinal && task.version === version?.number
    return (isChecked || workload.kind === 'process') && tasksUntil(workload, now.ordinal).some(hasLaunched)
  })
})

/** The first launch of each loop: a task crashes, and so does a task of the same version that is launched after that. */
const crashLoops = perWorkload((now, workload) => {
  if (isTeam(workload)) return []
  const actions = pastActions(now)
  const launchFaults = actions.filter(({ action }) => actsOn(action, 'launches') && takesDown(action))
  const crashedByUser = new Set(
    actions.filter(({ action }) => actsOn(action, 'task')).map(({ action }) => action['task']),
  )
  const firstCrashes = new Map<string, { readonly ordinal: number; readonly endOrdinal: number }>()
  const loops = new Set<{ readonly ordinal: number }>()
  for (const { id, steps, version, acceptOrdinal } of tasksUntil(workload, now.ordinal)) {
    const step = stepAt(steps, now.ordinal)
    if (step?.state !== 'ended' || !CRASHES.includes(step.end.cause) || crashedByUser.has(id)) continue
    const key = `${version} ${stepAt(launchFaults, step.ordinal)?.ordinal}`
    const first = firstCrashes.get(key)
    if (!first) firstCrashes.set(key, { ordinal: Math.max(0, acceptOrdinal), endOrdinal: step.ordinal })
    else if (acceptOrdinal > first.endOrdinal) loops.add(first)
  }
  return [...loops]
})

/** A further role starts its work. From then on, also a new weight or quota, and a new agent to divide. */
const competition: Finder = (now) => {
  const firstOfRole = new Map(
    allWorkloads(now)
      .toReversed()
      .map((one) => [subjectOf(now, one).role, one.counts[0]?.ordinal ?? 0]),
  )
  const starts = [...firstOfRole.values()].sort((a, b) => a - b).slice(1)
  const changes = pastActions(now).filter(
    ({ action, ordinal }) => (actsOn(action, 'role') || action.do === 'addAgent') && ordinal > (starts[0] ?? Infinity),
  )
  return [...starts, ...changes.map(({ ordinal }) => ordinal)].map((ordinal) => ({
    ordinal,
    workloads: [],
    isShared: true,
  }))
}

const FINDERS: Readonly<Record<SettingId, readonly Finder[]>> = {
  missedPings: [faults('silentHost')],
  perHost: [hostFaultsWithApps],
  failoverTimeout: [faults('schedulerCrash')],
  launchTimeout: [slowLaunches],
  offerTimeout: [faults('heldOffer'), waitsFor('heldOffer', MIN_TIMED_WAIT_MS)],
  declineFor: [waitsFor('filter', MIN_TIMED_WAIT_MS), waitsWhileDeclining],
  minimumHealthCapacity: [upgrades],
  maximumOverCapacity: [upgrades],
  gracePeriod: [checkedLaunches],
  backoffFactor: [crashLoops],
  cpus: [launches, resizes, waitsFor('lacksCpus')],
  mem: [launches, resizes, waitsFor('lacksMemory')],
  weight: [competition],
}

/** The latest first. */
export function triggersOf(now: TraceMoment, setting: SettingId): readonly Trigger[] {
  return FINDERS[setting].flatMap((find) => find(now)).sort((a, b) => b.ordinal - a.ordinal)
}
