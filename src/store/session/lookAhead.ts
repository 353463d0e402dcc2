/**
 * Tells the worker how far to simulate the current branch (scenario variant). A goal has two limits, a virtual time and
 * a number of trace records, and the worker stops at the first that it reaches. An `ordinal` is a record's index.
 */
import type { SimClient } from '../simulator/simClient.ts'
import type { Cursor, SessionStore } from './session.ts'

/** The worker computes this far ahead of the cursor, so that playing and stepping never wait for it. */
export const LOOK_AHEAD_MS = 60_000
const LOOK_AHEAD_RECORDS = 20_000
/** The cursor may move this far before the worker gets a new goal. */
const SLACK_MS = 2000
const SLACK_RECORDS = 500
const UNLIMITED = Number.MAX_SAFE_INTEGER

/** What a goal was computed from. */
interface Position extends Cursor {
  readonly branchId: string
  /** Changes with each edit of the branch. */
  readonly epoch: number | undefined
  /** Whether the run has yet to reach the cursor's time. */
  readonly isCatchingUp: boolean
}

function isNear(a: Position, b: Position): boolean {
  const isSameState = a.branchId === b.branchId && a.epoch === b.epoch && a.isCatchingUp === b.isCatchingUp
  return isSameState && Math.abs(a.at - b.at) < SLACK_MS && Math.abs(a.ordinal - b.ordinal) < SLACK_RECORDS
}

export class LookAhead {
  private lastPosition: Position | null = null
  /** The open requests of `requireRecord`. */
  private readonly required = new Set<{ readonly branchId: string; readonly records: number }>()
  private readonly store: SessionStore
  private readonly client: () => SimClient

  constructor(store: SessionStore, client: () => SimClient) {
    this.store = store
    this.client = client
  }

  /** Sets a goal ahead of the cursor or, while a shared link is being opened, of the record that it points to. */
  update(): void {
    const { cursor, current, branches, awaitedLinkOrdinal } = this.store.getState()
    const branch = branches[current]
    const ordinal = Math.max(cursor.ordinal, awaitedLinkOrdinal ?? -1)
    const isCatchingUp = branch !== undefined && branch.halted === null && branch.simulatedUntilMs < cursor.at
    const position = { branchId: current, epoch: branch?.epoch, at: cursor.at, ordinal, isCatchingUp }
    if (this.lastPosition && isNear(this.lastPosition, position)) return
    this.lastPosition = position
    // The number of records before the cursor's time is unknown, and may be very large in a big cluster.
    if (isCatchingUp) this.client().setGoal(current, cursor.at + SLACK_MS, UNLIMITED)
    else this.sendGoal(cursor.at + LOOK_AHEAD_MS, Math.max(0, ordinal) + LOOK_AHEAD_RECORDS)
  }

  /** Once the run has caught up with the cursor, restores the usual goal, including the required records. */
  onWorkerProgress(): void {
    if (this.lastPosition?.isCatchingUp) this.update()
  }

  /** Simulates at least up to a record, regardless of its virtual time. The next `update` replaces this goal. */
  simulateUpTo(ordinal: number): void {
    this.lastPosition = null
    this.sendGoal(UNLIMITED, Math.max(ordinal + 1, this.store.getState().cursor.ordinal + LOOK_AHEAD_RECORDS))
  }

  /** Like `simulateUpTo`, but the request outlasts updates until the returned function is called. */
  requireRecord(ordinal: number): () => void {
    const request = { branchId: this.store.getState().current, records: ordinal + 1 }
    this.required.add(request)
    this.simulateUpTo(ordinal)
    return () => void this.required.delete(request)
  }

  private sendGoal(untilMs: number, records: number): void {
    const { current } = this.store.getState()
    const required = [...this.required].filter(({ branchId }) => branchId === current).map((request) => request.records)
    this.client().setGoal(current, required.length > 0 ? UNLIMITED : untilMs, Math.max(records, ...required))
  }
}
