/** Chooses which of the batch framework's waiting tasks to launch on one offer, using first fit. */
import { restoreLabels, undedicatedResources, withoutLabels } from '#model/reservations.ts'
import {
  type Range,
  type Resource,
  type Resources,
  addResources,
  formatResources,
  ports,
  scalarMilli,
  subtractResources,
  toMilli,
} from '#model/resources.ts'
import { arrivedCount } from '#model/scenario/arrivals.ts'
import type { TaskSpec } from '#model/scenario/types.ts'
import { toResources } from '../resourceText.ts'
import { takeAmount } from '../takeAmount.ts'
import type { Batch } from './data.ts'

/** The minimum resources of a task group's default executor. Source: docs/reference/mesos.md#task-group-checks. */
const GROUP_EXECUTOR = { cpus: 0.1, gpus: 0, mem: 32, disk: 10, ports: 0 }

export interface Launch {
  readonly batch: Batch
  /** A batch is a number of identical tasks; this is the index of the first to launch. `resources` is per task. */
  readonly first: number
  readonly resources: readonly string[]
  /** Only for a task group. */
  readonly executorResources?: string
}

/**
 * Returns the launches that fit the offer, in the order of the batches, which it leaves unchanged. If the user chose
 * the tasks by hand, `picked` has the batch id of each: `['a', 'a']` allows only two tasks of the batch `a`.
 */
export function firstFit(
  batches: readonly Batch[],
  offered: string,
  now: number,
  picked?: readonly string[],
): readonly Launch[] {
  let rest = toResources(offered)
  const launches: Launch[] = []
  for (const batch of batches) {
    const { spec, next: launchedCount } = batch
    const pickedCount = picked?.filter((id) => id === spec.id).length ?? Infinity
    const left = Math.min(pickedCount, arrivedCount(spec, now) - launchedCount)
    if (left <= 0) continue
    const fitted = spec.group ? fitGroup(rest, spec, left) : fitSome(rest, spec, Math.min(left, spec.perOffer ?? left))
    rest = fitted.rest
    if (fitted.resources.length > 0) launches.push({ batch, first: launchedCount, ...fitted })
  }
  return launches
}

/** Entries that a task may use: reserved ones first, revocable ones and mount or path disks never. */
function usable(offered: Resources, name: string): readonly Resource[] {
  const entries = offered.filter((entry) => entry.name === name && !entry.revocable && entry.source === undefined)
  return [...entries.filter(({ role }) => role !== '*'), ...entries.filter(({ role }) => role === '*')]
}

/** Takes the lowest ports. */
function takePorts(offered: Resources, count: number): Resources | null {
  let left = count
  const taken: Resource[] = []
  for (const { role, ranges } of usable(offered, 'ports')) {
    const part: Range[] = []
    for (const [low, high] of ranges ?? []) {
      if (left === 0) break
      const end = Math.min(high, low + left - 1)
      part.push([low, end])
      left -= end - low + 1
    }
    if (part.length > 0) taken.push(ports(part, role))
  }
  return left === 0 ? taken : null
}

/** In the order in which they are taken. */
const SCALARS = ['cpus', 'gpus', 'mem', 'disk'] as const
type Needs = Pick<TaskSpec, (typeof SCALARS)[number] | 'ports'>

/** Takes a task's resources out of an offer. Returns null if they do not suffice. */
export function takeResources(all: Resources, spec: Needs): Resources | null {
  // Reservation labels are ignored while fitting, and put back on the resources that were taken.
  const labelled = undedicatedResources(all) // Without volumes and Marathon's reservations for its instances.
  const offered = withoutLabels(labelled)
  let taken: Resources = []
  for (const name of SCALARS) {
    const neededMilli = toMilli(spec[name])
    const part = takeAmount(usable(offered, name), neededMilli)
    if (scalarMilli(part, name) < neededMilli) return null
    taken = addResources(taken, part)
  }
  const takenPorts = takePorts(offered, spec.ports)
  return takenPorts === null ? null : restoreLabels(addResources(taken, takenPorts), labelled)
}

interface Fitted extends Pick<Launch, 'resources' | 'executorResources'> {
  readonly rest: Resources
}

function fitSome(offered: Resources, spec: TaskSpec, maxTasks: number): Fitted {
  let rest = offered
  const resources: string[] = []
  while (resources.length < maxTasks) {
    const taken = takeResources(rest, spec)
    if (taken === null) break
    resources.push(formatResources(taken))
    rest = subtractResources(rest, taken)
  }
  return { rest, resources }
}

/** Fits all tasks of a group together with their executor, or none. The executor prefers unreserved resources. */
function fitGroup(offered: Resources, spec: TaskSpec, left: number): Fitted {
  const unreserved = offered.filter(({ role }) => role === '*')
  const executor = takeResources(unreserved, GROUP_EXECUTOR) ?? takeResources(offered, GROUP_EXECUTOR)
  const fitted = fitSome(subtractResources(offered, executor ?? []), spec, left)
  if (executor === null || fitted.resources.length < left) return { rest: offered, resources: [] }
  return { ...fitted, executorResources: formatResources(executor) }
}
