/**
 * Implements the diagram's Follow filter, which shows only the messages about one app or one instance of it. An owner
 * is an app, or a whole framework if `app` is null. `sentOrdinal` is the index of the record that sends a message.
 * A `TraceParticipant` is a sender, receiver or state machine; its `role` is its kind of component, not a Mesos role.
 */
import { baseComponentOf } from '#model/roles.ts'
import { appOfId } from '#model/taskOwner.ts'
import { appNamesIn, mentions } from '#model/trace/messageParts.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { Follow } from '#facts/settings/view.ts'
import { findApp, instancesInMessage, knownInstances, ownerIncludes } from '#facts/records/instances.ts'
import { toInstanceId, isPartOfAgent, type TraceParticipant } from '#facts/records/participants.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'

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
    // If the instance is not known yet, we read its app from its id.
    return ownerIncludes(this.owner, owner ?? { framework: this.owner.framework, app: appOfId(id, this.run.trace) })
  }

  private followsApp(name: string): boolean {
    return ownerIncludes(this.owner, { framework: this.owner.framework, app: name })
  }

  private isOtherFramework({ framework }: TraceParticipant): boolean {
    return framework !== null && framework !== baseComponentOf(this.owner.framework) // `marathon~2` → `marathon`
  }

  /** Whether a participant is an agent, or its status update manager, that got no task of the followed instance. */
  private isOtherAgent(participant: TraceParticipant): boolean {
    if (this.instance === null || !isPartOfAgent(participant)) return false
    const { trace } = this.run
    const tasks = knownInstances(trace).byId.get(this.instance)?.tasks ?? []
    const agentOf = (task: Series) => trace.pointMember(task, 0, 'agent') // From the task's first snapshot.
    const agentId = participant.program
    return !tasks.some((task) => agentOf(task) === agentId)
  }

  /** Whether the state machine of a `state` or `timer` record concerns the followed instance or app. */
  acceptsParticipant(participant: TraceParticipant): boolean {
    if (this.isOtherFramework(participant)) return false
    const { instance, key } = participant
    if (instance !== null && knownInstances(this.run.trace).isInstanceId(instance))
      return this.followsInstance(instance)
    // The key of a per-app state machine is the app's path, such as `/web`.
    return key.startsWith('/') ? this.followsApp(key) : !this.isOtherAgent(participant)
  }

  /** Rejects other frameworks' messages. Then decides by the instances named, or else by the agent or the app. */
  acceptsMessage(sentOrdinal: number): boolean {
    const { run, owner } = this
    const [from, to] = [run.from(sentOrdinal), run.to(sentOrdinal)]
    if (this.isOtherFramework(from) || this.isOtherFramework(to)) return false
    const instances = instancesInMessage(run, sentOrdinal)
    if (instances.length > 0) return instances.some((id) => this.followsInstance(id))
    // The allocator sends all offers to the master, so only the body tells which framework they are for.
    if (from.role === 'allocator') return mentions(run.trace, sentOrdinal, owner.framework)
    const isApiMessage = from.role === 'client' || to.role === 'client'
    if (!isApiMessage) return !this.isOtherAgent(from) && !this.isOtherAgent(to)
    // A request, response or event that names no app may concern any, so it passes.
    const apps = appNamesIn(run.trace, sentOrdinal).filter((name) => findApp(run, owner.framework, name))
    return apps.length === 0 || apps.some((name) => this.followsApp(name))
  }
}
