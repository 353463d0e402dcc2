/** Low-level writes to the page's session store, and the opening of branches (scenario variants) in the worker. */
import { sameJson } from '#base/json.ts'
import { printScenario } from '#model/scenario/print.ts'
import { Lifetimes } from './lifetime.ts'
import { showsFlow } from './flow.ts'
import { LookAhead } from './lookAhead.ts'
import type { Branch, Cursor, Notice, Session, SessionStore } from './session.ts'
import type { SimClient } from '../simulator/simClient.ts'

const MAX_OLDER_NOTICES = 3
/** These only confirm what the user has just done, so the next notice replaces them. */
const CONFIRMATION = /^notice\.(branched|leftBranch|closed\.\w+|onlyBranch|until|copied)$/

/** The position before the first trace record. */
export const START_CURSOR: Cursor = { ordinal: -1, at: 0 }

interface ReusableWork {
  /** Id of a branch whose run has the same beginning, so that the worker can resume from its checkpoints. */
  readonly resumeFrom?: string
  /** Number of records that the page already has, and that the worker need not send. */
  readonly validRecords?: number
}

export class SessionWriter {
  /** Keeps the simulation ahead of the playback position. */
  readonly lookAhead: LookAhead
  readonly lifetimes = new Lifetimes()
  private lastEpoch = 0
  private lastNoticeId = 0
  private readonly store: SessionStore
  private readonly client: () => SimClient

  constructor(store: SessionStore, client: () => SimClient) {
    this.store = store
    this.client = client
    this.lookAhead = new LookAhead(store, client)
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

  /** An epoch numbers a version of a branch's scenario, so that the worker's results for older ones can be dropped. */
  nextEpoch(): number {
    this.lastEpoch += 1
    return this.lastEpoch
  }

  /** Asks the worker to simulate the branch's scenario. `lookAhead` then tells it how far. */
  sendToWorker(branch: Branch, { resumeFrom, validRecords = 0 }: ReusableWork = {}): void {
    this.client().open(branch.id, branch.epoch, printScenario(branch.document), resumeFrom ?? null, validRecords)
    const { cursor } = this.session
    if (resumeFrom === branch.id && validRecords < cursor.ordinal) this.client().holdReplay(branch.id, 'goal')
    // Only the record at the cursor is replaced, as when a run that has ended goes on.
    else if (resumeFrom === branch.id && validRecords === cursor.ordinal) this.client().holdReplay(branch.id, cursor.at)
    // The cut and the first new records come together, so that the page draws once. Flow is moving, and needs
    // short tasks instead.
    else if (validRecords > 0 && !showsFlow(this.session)) this.client().holdReplay(branch.id, 0)
    this.lookAhead.update()
  }

  /** Shows the current branch as far as the worker has replayed it. */
  releaseReplay(): void {
    this.client().release(this.session.current)
  }

  closeInWorker(id: string): void {
    this.client().close(id)
  }

  /** Shows a notice (a toast), which replaces one with the same text. `n` is its id. */
  notify(notice: Omit<Notice, 'n'>): void {
    this.lastNoticeId += 1
    // The notice of a private address belongs to the action that was just confirmed.
    const isOutdated = (key: string): boolean => CONFIRMATION.test(key) && notice.key !== 'notice.keep.private'
    const others = this.session.notices.filter(
      ({ key, params }) => !isOutdated(key) && (key !== notice.key || !sameJson(params, notice.params)),
    )
    this.set({ notices: [...others.slice(-MAX_OLDER_NOTICES), { ...notice, n: this.lastNoticeId }] })
  }
}
