/**
 * Implements the diagram's Follow filter, which shows only the messages about one app or one instance of it. An owner
 * is an app, or a whole framework if `app` is null. `sent` and `record` are indexes of trace records.
 * A `TraceParticipant` is a sender, receiver or state machine; its `role` is its kind of component, not a Mesos role.
 */
import { getOrAdd } from '#base/collections.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { baseComponentOf } from '#model/roles.ts'
import { appOfId } from '#model/taskOwner.ts'
import { appNamesIn, mentions, workIdsIn } from '#model/trace/messageParts.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import type { Owner } from '../trace/owners.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import { seriesIndex } from '../trace/seriesIndex.ts'
import type { Follow } from '../view.ts'
import { DEPTH } from './depths.ts'
import { rowEventOf } from './effects.ts'
import { toInstanceId, isPartOfAgent, type TraceParticipant } from './participants.ts'
import type { RunIndex } from './runIndex.ts'

export interface Instance {
  readonly id: string
  readonly owner: Owner
  /** The master's view of each of its tasks. */
  readonly tasks: Series[]
}

/** The instances of which the master has known a task. */
class Instances {
  readonly byId = new Map<string, Instance>()
  /** Each task's instance and first record, ascending. */
  readonly launches: { readonly instance: Instance; readonly ordinal: number }[] = []
  private readonly trace: TraceStore

  constructor(trace: TraceStore) {
    this.trace = trace
  }

  /** An executor that runs many tasks has an id of its own, which names no instance. */
  isInstanceId(id: string): boolean {
    return this.byId.has(id) || appOfId(id) !== null
  }

  /** Indexes the tasks added since the last call. Each has a time series named `task/FRAMEWORK/TASK`. */
  grow(): void {
    const tasks = seriesIndex(this.trace).withTopic('task')
    while (this.launches.length < tasks.length) {
      const series = tasks[this.launches.length] as Series
      const [, registration = '', task = ''] = series.name.split('/')
      const id = toInstanceId(task)
      const owner = { framework: baseComponentOf(registration), app: appOfId(task) }
      const instance = getOrAdd(this.byId, id, () => ({ id, owner, tasks: [] }))
      instance.tasks.push(series)
      this.launches.push({ instance, ordinal: series.ordinals[0] as number })
    }
  }
}

export const knownInstances = memoizePerTrace((trace) => new Instances(trace))

/** The instances that a message names, in the id of its sender or receiver, or else in its body. */
export function instancesInMessage(run: RunIndex, sent: number): readonly string[] {
  const isInstance = (id: string): boolean => knownInstances(run.trace).isInstanceId(id)
  for (const { instance } of [run.from(sent), run.to(sent)])
    if (instance !== null && isInstance(instance)) return [instance]
  const { kind, isPeriodic } = run.messageTypeOf(sent)
  if (kind === 'offer' || kind === 'decline' || isPeriodic) return []
  return [...new Set(workIdsIn(run.trace, sent).map(toInstanceId))].filter(isInstance)
}

/** The instances that a record is about, or else those of the message that caused the record. */
export function instancesOfRecord(run: RunIndex, record: number): readonly string[] {
  const machineInstance = ['state', 'timer'].includes(run.trace.typeOf(record)) ? run.from(record).instance : null
  if (machineInstance !== null) return [machineInstance]
  const sent = run.sentRecordOf(rowEventOf(run, record, DEPTH.wire))
  return sent < 0 ? [] : instancesInMessage(run, sent)
}

/** Whether an app belongs to an owner, which may be a whole framework. */
export function ownerIncludes(owner: Owner, other: Owner): boolean {
  const isSameApp = owner.app === null || canonicalPath(owner.app) === canonicalPath(other.app ?? '')
  return baseComponentOf(owner.framework) === baseComponentOf(other.framework) && isSameApp
}

/** The app that is followed, directly or through an instance. Null for `all` and for an unknown instance. */
export function followedOwner(trace: TraceStore, follow: Follow): Owner | null {
  if (follow.kind === 'instance') return knownInstances(trace).byId.get(toInstanceId(follow.id))?.owner ?? null
  return follow.kind === 'app' ? follow.owner : null
}

/** Tests whether records concern the followed instance or app. Records that are shared by all apps pass too. */
export class FollowFilter {
  readonly instance: string | null
  private readonly run: RunIndex
  private readonly owner: Owner

  constructor(run: RunIndex, follow: Follow, owner: Owner) {
    this.run = run
    this.owner = owner
    this.instance = follow.kind === 'instance' ? toInstanceId(follow.id) : null
  }

  private followsInstance(id: string): boolean {
    if (this.instance !== null) return id === this.instance
    const owner = knownInstances(this.run.trace).byId.get(id)?.owner
    return ownerIncludes(this.owner, owner ?? { framework: this.owner.framework, app: appOfId(id) })
  }

  private followsApp(name: string): boolean {
    return ownerIncludes(this.owner, { framework: this.owner.framework, app: name })
  }

  private isOtherFramework({ framework }: TraceParticipant): boolean {
    return framework !== null && framework !== baseComponentOf(this.owner.framework)
  }

  /** Whether a participant is an agent, or its status update manager, that got no task of the followed instance. */
  private isOtherAgent(participant: TraceParticipant): boolean {
    if (this.instance === null || !isPartOfAgent(participant)) return false
    const { trace } = this.run
    const tasks = knownInstances(trace).byId.get(this.instance)?.tasks ?? []
    const agentOf = (task: Series) => trace.pointMember(task, 0, 'agent')
    return !tasks.some((task) => agentOf(task) === participant.program)
  }

  /** Whether the machine of a `state` or `timer` record concerns the followed instance or app. */
  acceptsParticipant(participant: TraceParticipant): boolean {
    if (this.isOtherFramework(participant)) return false
    const { instance, key } = participant
    if (instance !== null && knownInstances(this.run.trace).isInstanceId(instance))
      return this.followsInstance(instance)
    // The key of a per-app state machine is the app's path, such as `/web`.
    return key.startsWith('/') ? this.followsApp(key) : !this.isOtherAgent(participant)
  }

  /** Decides by the most specific thing that the message names: an instance, else a framework, an agent or an app. */
  acceptsMessage(sent: number): boolean {
    const { run, owner } = this
    const [from, to] = [run.from(sent), run.to(sent)]
    if (this.isOtherFramework(from) || this.isOtherFramework(to)) return false
    const instances = instancesInMessage(run, sent)
    if (instances.length > 0) return instances.some((id) => this.followsInstance(id))
    // The allocator sends all offers to the master, so only the body tells which framework they are for.
    if (from.role === 'allocator') return mentions(run.trace, sent, owner.framework)
    const isApiMessage = from.role === 'client' || to.role === 'client'
    if (!isApiMessage) return !this.isOtherAgent(from) && !this.isOtherAgent(to)
    // A request, response or event that names no app may concern any.
    const apps = appNamesIn(run.trace, sent).filter((name) => findApp(run, owner.framework, name))
    return apps.length === 0 || apps.some((name) => this.followsApp(name))
  }
}

/** Returns the app that a scheduler knows under a name; undefined if it knows none. */
function findApp({ trace }: RunIndex, framework: string, name: string): Owner | undefined {
  const app = [canonicalPath(name), name].find((id) => trace.series.has(`app/${framework}/${id}`))
  return app === undefined ? undefined : { framework, app }
}

/** Returns the app that a message is about, or the framework if it is about several. Null if it is about none. */
export function ownerOfMessage(run: RunIndex, sent: number): Owner | null {
  const [from, to] = [run.from(sent), run.to(sent)]
  const framework = from.framework ?? to.framework ?? ''
  const { byId } = knownInstances(run.trace)
  const instances = instancesInMessage(run, sent)
  const isApiMessage = instances.length === 0 && (from.role === 'client' || to.role === 'client')
  const [first, ...others] = isApiMessage
    ? appNamesIn(run.trace, sent).flatMap((name) => findApp(run, framework, name) ?? [])
    : instances.flatMap((id) => byId.get(id)?.owner ?? findApp(run, framework, appOfId(id) ?? '') ?? [])
  if (!first) return null
  return others.every(({ app }) => app === first.app) ? first : { framework: first.framework, app: null }
}
