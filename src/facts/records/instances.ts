/**
 * Finds the instances (replicas of an app or pod) and the app that a trace record is about, so that the sequence
 * diagram can colour and filter its rows. An `Owner` is an app, or a whole framework if its `app` is null.
 *
 * An ordinal is the index of a record. A message is identified by `sentOrdinal`, the record of its sending.
 */
import { partitionPoint } from '#base/search.ts'
import { getOrAdd } from '#base/collections.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { baseComponentOf } from '#model/roles.ts'
import { appOfId } from '#model/taskOwner.ts'
import { appNamesIn, workIdsIn } from '#model/trace/messageParts.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import type { Owner } from '../trace/owners.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import { seriesIndex } from '../trace/seriesIndex.ts'
import { DEPTH } from './depths.ts'
import { rowEventOf } from './effects.ts'
import { toInstanceId } from './participants.ts'
import type { RunIndex } from './runIndex.ts'

export interface Instance {
  readonly id: string
  readonly owner: Owner
  /** For each of its tasks, the time series of its states in the master. */
  readonly tasks: Series[]
}

/** The instances of which the master has known a task. */
class Instances {
  readonly byId = new Map<string, Instance>()
  /** One entry for each task, oldest first. `ordinal` is the record at which the master first knew the task. */
  private readonly launches: { readonly instance: Instance; readonly ordinal: number }[] = []
  private readonly trace: TraceStore

  constructor(trace: TraceStore) {
    this.trace = trace
  }

  /** True for a known instance, or an id that contains an app's name. False for an executor that instances share. */
  isInstanceId(id: string): boolean {
    return this.byId.has(id) || appOfId(id) !== null
  }

  /** The instances with a task that is launched at or after the record `first`, and before the record `end`. */
  launchedIn(first: number, end: number, filter: { owner?: Owner | null; limit?: number } = {}): Instance[] {
    const { owner, limit = Infinity } = filter
    const start = partitionPoint(0, this.launches.length, (i) => (this.launches[i]?.ordinal as number) < first)
    const found = new Set<Instance>()
    for (let i = start; found.size < limit; i += 1) {
      const launch = this.launches[i]
      if (!launch || launch.ordinal >= end) break
      if (!owner || ownerIncludes(owner, launch.instance.owner)) found.add(launch.instance)
    }
    return [...found]
  }

  /** Indexes the tasks that the trace has gained. `memoizePerTrace` calls this whenever the index is asked for. */
  grow(): void {
    const taskSeries = seriesIndex(this.trace).withTopic('task')
    while (this.launches.length < taskSeries.length) {
      const series = taskSeries[this.launches.length] as Series
      // The name is `task/FRAMEWORK/TASK`. `baseComponentOf` turns a re-registered `marathon~2` into `marathon`.
      const [, frameworkKey = '', task = ''] = series.name.split('/')
      const id = toInstanceId(task)
      const owner = { framework: baseComponentOf(frameworkKey), app: appOfId(task, this.trace) }
      const instance = getOrAdd(this.byId, id, () => ({ id, owner, tasks: [] }))
      instance.tasks.push(series)
      this.launches.push({ instance, ordinal: series.ordinals[0] as number })
    }
  }
}

export const knownInstances = memoizePerTrace((trace) => new Instances(trace))

/** The instances that a message names, in the id of its sender or receiver, or else in its body. */
export function instancesInMessage(run: RunIndex, sentOrdinal: number): readonly string[] {
  const isInstance = (id: string): boolean => knownInstances(run.trace).isInstanceId(id)
  for (const { instance } of [run.from(sentOrdinal), run.to(sentOrdinal)])
    if (instance !== null && isInstance(instance)) return [instance]
  const { kind, isPeriodic } = run.messageTypeOf(sentOrdinal)
  // These messages are not about particular instances, so we need not search their bodies for ids.
  if (kind === 'offer' || kind === 'decline' || isPeriodic) return []
  return [...new Set(workIdsIn(run.trace, sentOrdinal).map(toInstanceId))].filter(isInstance)
}

/** The instances that any record is about. If it names none itself, they are those of the message that caused it. */
export function instancesOfRecord(run: RunIndex, ordinal: number): readonly string[] {
  if (['state', 'timer'].includes(run.trace.typeOf(ordinal))) {
    // These records come from a state machine, whose id may name an instance, as `master/task:ID` does.
    const stateMachine = run.from(ordinal)
    if (stateMachine.instance !== null) return [stateMachine.instance]
  }
  // The diagram shows a record in the row of its cause. The most detailed level, `wire`, gives the most direct cause.
  const causeOrdinal = rowEventOf(run, ordinal, DEPTH.wire)
  const sentOrdinal = run.sentRecordOf(causeOrdinal)
  const isCausedByMessage = sentOrdinal >= 0
  return isCausedByMessage ? instancesInMessage(run, sentOrdinal) : []
}

/** Whether `other` is the same app as `owner` or, if `owner` is a whole framework, one of its apps. */
export function ownerIncludes(owner: Owner, other: Owner): boolean {
  const isSameApp = owner.app === null || canonicalPath(owner.app) === canonicalPath(other.app ?? '')
  return baseComponentOf(owner.framework) === baseComponentOf(other.framework) && isSameApp
}

/** Returns the app that a scheduler knows under a name; undefined if it knows none. */
export function findApp({ trace }: RunIndex, framework: string, name: string): Owner | undefined {
  const app = [canonicalPath(name), name].find((id) => trace.series.has(`app/${framework}/${id}`))
  return app === undefined ? undefined : { framework, app }
}

/** Returns the app that a message is about, or the framework if it is about several. Null if it is about none. */
export function ownerOfMessage(run: RunIndex, sentOrdinal: number): Owner | null {
  const [first, ...others] = ownersInMessage(run, sentOrdinal).filter((owner) => owner !== undefined)
  if (!first) return null
  return others.every(({ app }) => app === first.app) ? first : { framework: first.framework, app: null }
}

/** The owner of each instance or app that a message names; undefined for an unknown one. */
function ownersInMessage(run: RunIndex, sentOrdinal: number): (Owner | undefined)[] {
  const [from, to] = [run.from(sentOrdinal), run.to(sentOrdinal)]
  const appNamed = (name: string) => findApp(run, from.framework ?? to.framework ?? '', name)
  const instances = instancesInMessage(run, sentOrdinal)
  const isApiMessage = from.role === 'client' || to.role === 'client'
  if (isApiMessage && instances.length === 0) return appNamesIn(run.trace, sentOrdinal).map(appNamed)
  const { byId } = knownInstances(run.trace)
  // An instance is not indexed until the master knows its task, but its id contains the name of its app.
  return instances.map((id) => byId.get(id)?.owner ?? appNamed(appOfId(id, run.trace) ?? ''))
}
