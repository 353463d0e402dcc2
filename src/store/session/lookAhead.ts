/**
 * Tells the worker how far to simulate the current branch (scenario variant). The simulation produces a list of
 * records, and the cursor is the user's position in it: a record's index (`ordinal`, -1 before the first record) and a
 * virtual time (`at`).
 *
 * The worker has one goal, made of a time and a number of records, and stops at whichever it reaches first:
 *
 *     situation                                     time limit              record limit
 *     normal playback                               ahead of the cursor     ahead of the cursor
 *     the cursor or a request needs a later time    just past that time     none
 *     a request needs a certain record              none                    that record
 *     a request searches for something              none                    some more than there are
 */
import { createStore } from 'zustand/vanilla'
import type { SimClient } from '../simulator/simClient.ts'
import type { Branch, Cursor, SessionStore } from './session.ts'
import { isCatchingUpTo, isRecordSimulated, isSimulatedPast, meetsNeed, type Need } from './simulated.ts'

/** The worker computes this far ahead of the cursor, so that playing and stepping never wait for it. */
export const LOOK_AHEAD_MS = 60_000
const LOOK_AHEAD_RECORDS = 20_000
/** The cursor may move this far before the worker gets a new goal. */
const SLACK_MS = 2000
const SLACK_RECORDS = 500
const UNLIMITED = Number.MAX_SAFE_INTEGER
const RECORDS_PER_SEARCH = 5000

interface Goal {
  readonly untilMs: number
  readonly records: number
}

interface Request {
  readonly need: Need
  readonly lifetime: AbortSignal
  readonly branchId: string
}

function usualGoal({ at, ordinal }: Cursor): Goal {
  return { untilMs: at + LOOK_AHEAD_MS, records: Math.max(0, ordinal) + LOOK_AHEAD_RECORDS }
}

/** Whether the worker is sure to simulate further without a request. */
export function isLookingAhead({ simulatedUntilMs, trace }: Branch, cursor: Cursor): boolean {
  const { untilMs, records } = usualGoal(cursor)
  return simulatedUntilMs < untilMs - 2 * SLACK_MS && trace.count < records - 2 * SLACK_RECORDS
}

/** One goal cannot express a time and a record, so times are served first. */
function goalFor(branch: Branch, cursor: Cursor, needs: readonly Need[]): Goal {
  if (isCatchingUpTo(branch, cursor.at)) return { untilMs: cursor.at + SLACK_MS, records: UNLIMITED }
  const usual = usualGoal(cursor)
  if (needs.length === 0) return usual
  const isUsualReached = branch.simulatedUntilMs >= usual.untilMs || branch.trace.count >= usual.records
  const atMs = Math.max(...needs.map((need) => need.atMs ?? -1))
  if (!isSimulatedPast(branch, atMs))
    return isUsualReached || atMs >= usual.untilMs ? { untilMs: atMs + SLACK_MS, records: UNLIMITED } : usual
  const ordinal = Math.max(...needs.map((need) => need.ordinal ?? -1))
  if (!isRecordSimulated(branch, ordinal)) return { untilMs: UNLIMITED, records: Math.min(ordinal + 1, UNLIMITED) }
  return isUsualReached ? { untilMs: UNLIMITED, records: branch.trace.count + RECORDS_PER_SEARCH } : usual
}

export class LookAhead {
  /** The open requests, for the display of progress. */
  readonly requests = createStore<readonly Request[]>(() => [])
  /** An epoch names one version of one branch. */
  private sent: (Goal & { readonly epoch: number }) | null = null
  private readonly store: SessionStore
  private readonly client: () => SimClient

  constructor(store: SessionStore, client: () => SimClient) {
    this.store = store
    this.client = client
  }

  /** Moves the goal along with the cursor, the requests and the worker's progress. */
  update(): void {
    const { branches, current, cursor, lifetime } = this.store.getState()
    const branch = branches[current]
    // An edit changes the store before it reaches the worker, which then forgets any goal that it got in between.
    if (!branch || !this.client().hasOpened(current, branch.epoch)) return
    const own = this.requests
      .getState()
      .filter((request) => request.lifetime === lifetime && request.branchId === current)
    const needs = own.map(({ need }) => need).filter((need) => !meetsNeed(branch, need))
    // A replay goes all the way in one request. The cursor's ordinal in the former run is a good enough estimate.
    const goal = this.client().isHeldUntilGoal(current) ? usualGoal(cursor) : goalFor(branch, cursor, needs)
    const [slackMs, slackRecords] = needs.length === 0 ? [SLACK_MS, SLACK_RECORDS] : [1, 1]
    const { sent } = this
    const isNear =
      sent?.epoch === branch.epoch &&
      Math.abs(sent.untilMs - goal.untilMs) < slackMs &&
      Math.abs(sent.records - goal.records) < slackRecords
    if (isNear) return
    this.sent = { ...goal, epoch: branch.epoch }
    this.client().setGoal(current, goal.untilMs, goal.records)
  }

  /** For `waitForRecords`. The request outlasts seeks and edits, until the returned function is called. */
  request(need: Need): () => void {
    const { lifetime, current: branchId } = this.store.getState()
    const request = { need, lifetime, branchId }
    this.setRequests([...this.requests.getState(), request])
    return () => this.setRequests(this.requests.getState().filter((other) => other !== request))
  }

  private setRequests(requests: readonly Request[]): void {
    this.requests.setState(requests, /* replace */ true)
    this.update()
  }
}
