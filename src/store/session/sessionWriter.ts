/** Low-level writes to the page's session store, and the requests that tell the worker how far to simulate. */
import { sameJson } from '#base/json.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { Branch, Cursor, Notice, Session, SessionStore } from './session.ts'
import type { SimClient } from '../simulator/simClient.ts'

/** The worker computes this far ahead of the cursor, so that playing and stepping never wait for it. */
export const LOOK_AHEAD_MS = 60_000
const LOOK_AHEAD_RECORDS = 20_000
/** Distance of the cursor, ms, after which the worker gets a new look-ahead target. */
const SLACK_MS = 2000
const SLACK_RECORDS = 500
const MAX_OLDER_NOTICES = 3

export const START_CURSOR: Cursor = { ordinal: -1, at: 0 }

/** The cursor is the user's position in the run: the index (`ordinal`) of a trace record, and a virtual time. */
export class SessionWriter {
  private lastEpoch = 0
  private lastSent: {
    readonly current: string
    readonly epoch: number | undefined
    readonly at: number
    readonly ordinal: number
    /** Whether the run had not reached the cursor's time when the target was sent. */
    readonly isBehindCursor: boolean
  } | null = null
  private readonly required = new Set<{ readonly run: string; readonly records: number }>()
  private noticeCount = 0
  private readonly store: SessionStore
  private readonly client: () => SimClient

  constructor(store: SessionStore, client: () => SimClient) {
    this.store = store
    this.client = client
  }

  get session(): Session {
    return this.store.getState()
  }

  /** Calls `listener` after each change; returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void {
    return this.store.subscribe(listener)
  }

  set(change: Partial<Session>): void {
    this.store.setState(change)
  }

  setBranch(id: string, change: Partial<Branch>): void {
    const { branches } = this.session
    const branch = branches[id]
    if (branch) this.set({ branches: { ...branches, [id]: { ...branch, ...change } } })
  }

  /** Number for a new request; answers with an older epoch are dropped. */
  nextEpoch(): number {
    this.lastEpoch += 1
    return this.lastEpoch
  }

  /** Sends the branch's document to the worker. `sharedRecords`: number of records it shares with the run `from`. */
  sendToWorker(branch: Branch, from: string | null, sharedRecords = 0): void {
    this.client().open(branch.id, branch.epoch, printScenario(branch.document), from, sharedRecords)
    this.lookAhead()
  }

  close(id: string): void {
    this.client().close(id)
  }

  /** Simulates at least up to a record, regardless of its virtual time. */
  simulateUpTo(ordinal: number): void {
    this.lastSent = null
    this.sendTarget(Number.MAX_SAFE_INTEGER, Math.max(ordinal + 1, this.session.cursor.ordinal + LOOK_AHEAD_RECORDS))
  }

  /** Like `simulateUpTo`, and no later target falls short of the record until the returned function is called. */
  requireRecord(ordinal: number): () => void {
    const target = { run: this.session.current, records: ordinal + 1 }
    this.required.add(target)
    this.simulateUpTo(ordinal)
    return () => void this.required.delete(target)
  }

  private sendTarget(untilMs: number, records: number): void {
    const { current } = this.session
    const required = [...this.required].flatMap((target) => (target.run === current ? [target.records] : []))
    this.client().goal(current, required.length > 0 ? Number.MAX_SAFE_INTEGER : untilMs, Math.max(records, ...required))
  }

  /**
   * Sends the worker a look-ahead target for the cursor, or for a link's record that is being replayed. Skipped while
   * the cursor has moved only a little, as during playing.
   */
  lookAhead(): void {
    const { cursor, current, branches, replayTarget } = this.session
    const ordinal = Math.max(cursor.ordinal, replayTarget ?? -1)
    const lastSent = this.lastSent
    const branch = branches[current]
    const epoch = branch?.epoch
    const isBehindCursor = branch !== undefined && branch.halted === null && branch.simulatedUntilMs < cursor.at
    const same = lastSent?.current === current && lastSent.epoch === epoch && lastSent.isBehindCursor === isBehindCursor
    if (same && Math.abs(lastSent.at - cursor.at) < SLACK_MS && Math.abs(lastSent.ordinal - ordinal) < SLACK_RECORDS)
      return
    this.lastSent = { current, epoch, at: cursor.at, ordinal, isBehindCursor }
    // The number of records before that time is unknown and may be very large in a big cluster, so it is not limited.
    if (isBehindCursor) this.client().goal(current, cursor.at + SLACK_MS, Number.MAX_SAFE_INTEGER)
    else this.sendTarget(cursor.at + LOOK_AHEAD_MS, Math.max(0, ordinal) + LOOK_AHEAD_RECORDS)
  }

  /** Called on the worker's progress: restores the usual look-ahead once the run has reached the cursor's time. */
  onWorkerProgress(): void {
    if (this.lastSent?.isBehindCursor) this.lookAhead()
  }

  notify(notice: Omit<Notice, 'n'>): void {
    this.noticeCount += 1
    const others = this.session.notices.filter(
      ({ key, params }) => key !== notice.key || !sameJson(params, notice.params),
    )
    this.set({ notices: [...others.slice(-MAX_OLDER_NOTICES), { ...notice, n: this.noticeCount }] })
  }
}
