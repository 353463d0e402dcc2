/**
 * Decides whether the sequence diagram shows a message or a state change, and on which lane (lifeline). That depends on
 * the zoom level (`depth`) and on the user's filters. `sent` and `event` are indexes of trace records. A participant is
 * a sender, a receiver or a state machine; its `program` is its OS process, such as `agent-1`, and its `role` its kind
 * of component. `run.from` gives a message's sender, or the component in which any other event happens.
 */
import { getOrAdd } from '#base/collections.ts'
import { type Depth, RECORD } from '#model/trace/records.ts'
import { IntColumn } from '#facts/trace/columns.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf, causingEventOf } from '#facts/records/effects.ts'
import { isPartOfAgent, laneIdAtDepth, type TraceParticipant, parseParticipant } from '#facts/records/participants.ts'
import { isHeartbeat, newsOfPoll } from './routine.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { stateChangeRank } from './stateMarks.ts'
import { isRetried } from './statusUpdates.ts'
import type { FollowFilter } from './followFilter.ts'
import { actorOf } from './work.ts'

/** Further agents share one lane. */
const MAX_AGENT_LANES = 12
const SHARED_AGENT_LANE = 'agents'
const NO_AGENT_IDS: ReadonlySet<string> = new Set()
const CLIENT = parseParticipant('client', NO_AGENT_IDS)
const MASTER = parseParticipant('master', NO_AGENT_IDS)

export class Visibility {
  readonly run: RunIndex
  readonly depth: Depth
  /** The events that the user's filters hide. `RowListBuilder` appends them while it reads the trace in order. */
  readonly filteredOut = new IntColumn()
  private readonly hiddenLanes: readonly string[]
  /** Set while the user follows one app or instance. It is slow, because it decodes the bodies of messages. */
  private readonly followFilter: FollowFilter | null
  private readonly agentsWithLane = new Set<string>()
  /** Saves asking the slow `followFilter` about the same messages in flight at each step of the playback. */
  private readonly filterCache = new Map<number, boolean>()

  constructor(run: RunIndex, depth: Depth, hiddenLanes: readonly string[], followFilter: FollowFilter | null) {
    this.run = run
    this.depth = depth
    this.hiddenLanes = hiddenLanes
    this.followFilter = followFilter
  }

  /** The id of a participant's lane. An agent that appears for the first time is assigned a lane, if one is left. */
  laneOf(participant: TraceParticipant): string {
    const hasFreeLane = this.agentsWithLane.size < MAX_AGENT_LANES
    if (hasFreeLane && isPartOfAgent(participant)) this.agentsWithLane.add(participant.program)
    return this.assignedLaneOf(participant)
  }

  /** Like `laneOf`, but assigns no lane. */
  assignedLaneOf(participant: TraceParticipant): string {
    const isShared = isPartOfAgent(participant) && !this.agentsWithLane.has(participant.program)
    return isShared ? SHARED_AGENT_LANE : laneIdAtDepth(participant, this.depth)
  }

  /** Each type of message has a minimum depth. Exceptions: lost or late ones, a poll's news, a retry's ack. */
  isShownAtDepth(sent: number): boolean {
    const { run } = this
    const type = run.messageTypeOf(sent)
    const isInside = this.depth === DEPTH.inside
    // A heartbeat has no row at this depth, so neither has the call that passes it on.
    if (isInside && run.isInternalCall(sent) && isHeartbeat(run, sent)) return false
    if (type.depth <= this.depth || (isInside && newsOfPoll(run, sent))) return true
    if (run.isInternalCall(sent)) return false
    const isLostOrLate = run.trace.type[run.arrivalOrLossOf(sent)] === RECORD.lost || run.delayMsOf(sent) > 0
    return isLostOrLate || (type.isSchedulerAck && isRetried(run, sent))
  }

  isLaneHidden(participant: TraceParticipant): boolean {
    const { hiddenLanes, depth } = this
    if (hiddenLanes.length === 0) return false
    if (hiddenLanes.includes(laneIdAtDepth(participant, depth))) return true
    return hiddenLanes.includes(SHARED_AGENT_LANE) && this.laneOf(participant) === SHARED_AGENT_LANE
  }

  /** Whether a message passes the user's filters: the hidden lanes, and the followed app or instance. */
  passesFilter(sent: number): boolean {
    const { run, followFilter } = this
    if (this.isLaneHidden(run.from(sent)) || this.isLaneHidden(run.to(sent))) return false
    if (!followFilter) return true
    return !this.relaysFilteredOutEvent(sent) && followFilter.acceptsMessage(sent)
  }

  /**
   * A shortcut past the slow `followFilter`. A relayed status update or a call to the allocator is about the same app
   * as its cause. For example, if an executor's update was filtered out, so is the copy that the agent forwards.
   */
  private relaysFilteredOutEvent(sent: number): boolean {
    const { run } = this
    // With hidden lanes, the cause may have been filtered out for its lane alone, which says nothing about this one.
    if (this.hiddenLanes.length > 0) return false
    const isFromScheduler = Boolean(run.from(sent).framework)
    const isRelayedStatus = run.messageTypeOf(sent).kind === 'status' && !isFromScheduler
    const isAllocatorCall = run.to(sent).role === 'allocator'
    return (isRelayedStatus || isAllocatorCall) && this.filteredOut.includes(causingEventOf(run, sent, this.depth))
  }

  /** Whether a message has a row once it has arrived. */
  showsMessage(sent: number): boolean {
    if (!this.isShownAtDepth(sent)) return false
    if (!this.followFilter) return this.passesFilter(sent)
    return getOrAdd(this.filterCache, sent, () => this.passesFilter(sent))
  }

  /** Whether the changes of a state machine are shown on its lane. */
  showsStatesOf(participant: TraceParticipant): boolean {
    return !this.isLaneHidden(participant) && (this.followFilter?.acceptsParticipant(participant) ?? true)
  }

  /** The participants on whose lanes an event's row stands. */
  participantsOf(event: number): readonly TraceParticipant[] {
    const { run } = this
    if (run.isMessage(event)) return [run.from(event), run.to(event)]
    const hasComponent = (run.trace.from[event] as number) >= 0 // A user's action has none, stored as a negative id.
    return [hasComponent ? actorOf(run, event) : this.participantOfAction(event)]
  }

  /** A user's action stands where its most important effect happens, or else on the client's or the master's lane. */
  private participantOfAction(action: number): TraceParticipant {
    const { run } = this
    const { states, sent } = effectsOf(run, action, this.depth)
    const statesByImportance = states.toSorted((a, b) => stateChangeRank(run, b) - stateChangeRank(run, a))
    const mainEffect = statesByImportance[0] ?? sent[0]
    const candidates = mainEffect === undefined ? [CLIENT, MASTER] : [run.from(mainEffect), CLIENT, MASTER]
    return candidates.find((candidate) => !this.isLaneHidden(candidate)) ?? CLIENT
  }
}
