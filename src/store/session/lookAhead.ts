/**
 * Tells the worker how far to simulate the current branch (scenario variant). The simulation produces a list of
 * records, and the cursor is the user's position in it: a record's index (`ordinal`, -1 before the first record) and a
 * virtual time (`at`).
 *
 * The worker has one goal, made of a time and a number of records, and stops at whichever it reaches first:
 *
 *     situation                                     time limit              record limit
 *     normal playback                               ahead of the cursor     ahead of the cursor
 *     the cursor jumped past the simulated time     just past the cursor    none
 *     a caller needs a certain record               none                    at least that record
 */
import type { SimClient } from '../simulator/simClient.ts'
import type { Cursor, Session, SessionStore } from './session.ts'

/** The worker computes this far ahead of the cursor, so that playing and stepping never wait for it. */
export const LOOK_AHEAD_MS = 60_000
const LOOK_AHEAD_RECORDS = 20_000
/** The cursor may move this far before the worker gets a new goal. */
const SLACK_MS = 2000
const SLACK_RECORDS = 500
const UNLIMITED = Number.MAX_SAFE_INTEGER

/** Everything that a goal is computed from. A new goal is sent only when this has changed enough. */
interface GoalBasis extends Cursor {
  readonly branchId: string
  /** Changes with each edit of the branch. */
  readonly epoch: number | undefined
  /** Whether the run has yet to reach the cursor's time. */
  readonly isCatchingUp: boolean
}

function goalBasisOf({ cursor, current: branchId, branches, awaitedLinkOrdinal }: Session): GoalBasis {
  const branch = branches[branchId]
  // While a shared link is being opened, we look ahead from the record that the link points to.
  const ordinal = Math.max(cursor.ordinal, awaitedLinkOrdinal ?? cursor.ordinal)
  const canContinue = branch !== undefined && branch.halted === null
  const isCatchingUp = canContinue && branch.simulatedUntilMs < cursor.at
  return { branchId, epoch: branch?.epoch, at: cursor.at, ordinal, isCatchingUp }
}

function isNear(a: GoalBasis, b: GoalBasis): boolean {
  const isSameState = a.branchId === b.branchId && a.epoch === b.epoch && a.isCatchingUp === b.isCatchingUp
  return isSameState && Math.abs(a.at - b.at) < SLACK_MS && Math.abs(a.ordinal - b.ordinal) < SLACK_RECORDS
}

export class LookAhead {
  /** Null makes the next `update` send a goal even if the cursor has not moved. */
  private lastBasis: GoalBasis | null = null
  /** The open requests of `requireRecord`. */
  private readonly openRequests = new Set<{ readonly branchId: string; readonly recordCount: number }>()
  private readonly store: SessionStore
  private readonly client: () => SimClient

  constructor(store: SessionStore, client: () => SimClient) {
    this.store = store
    this.client = client
  }

  /** Moves the goal along with the cursor. */
  update(): void {
    const basis = goalBasisOf(this.store.getState())
    if (this.lastBasis && isNear(this.lastBasis, basis)) return
    this.lastBasis = basis
    const { branchId, at, ordinal, isCatchingUp } = basis
    // We cannot know how many records lie before the cursor's time, so catching up has no record limit.
    if (isCatchingUp) this.client().setGoal(branchId, at + SLACK_MS, UNLIMITED)
    else this.setGoalIncludingRequired(at + LOOK_AHEAD_MS, Math.max(0, ordinal) + LOOK_AHEAD_RECORDS)
  }

  /** Once the run has caught up with the cursor, restores the usual goal, including the required records. */
  onWorkerProgress(): void {
    if (this.lastBasis?.isCatchingUp) this.update()
  }

  /** Simulates at least up to a record, regardless of its virtual time. The next `update` replaces this goal. */
  simulateUpTo(ordinal: number): void {
    this.lastBasis = null
    const usualRecordCount = this.store.getState().cursor.ordinal + LOOK_AHEAD_RECORDS
    this.setGoalIncludingRequired(UNLIMITED, Math.max(ordinal + 1, usualRecordCount))
  }

  /** Like `simulateUpTo`, but the request outlasts updates until the returned function is called. */
  requireRecord(ordinal: number): () => void {
    const request = { branchId: this.store.getState().current, recordCount: ordinal + 1 }
    this.openRequests.add(request)
    this.simulateUpTo(ordinal)
    return () => void this.openRequests.delete(request)
  }

  /** A required record's time is unknown, so any open request of `requireRecord` lifts the time limit. */
  private setGoalIncludingRequired(untilMs: number, recordCount: number): void {
    const { current: currentBranchId } = this.store.getState()
    const requiredCounts = [...this.openRequests]
      .filter(({ branchId }) => branchId === currentBranchId)
      .map((request) => request.recordCount)
    this.client().setGoal(
      currentBranchId,
      requiredCounts.length > 0 ? UNLIMITED : untilMs,
      Math.max(recordCount, ...requiredCounts),
    )
  }
}
