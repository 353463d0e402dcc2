/**
 * Messages between the page and the Web Worker. A *run* is one simulated document; each branch has its own. Its *epoch* counts
 * the edits: the page drops messages of an earlier epoch.
 */
import type { Question, Reply } from './questions.ts'
import type { ParseIssue } from './scenario/types.ts'
import type { TraceChunk } from './trace/chunk.ts'

/** Names the run, and the edit of it, that a message belongs to. */
type OfEpoch = { readonly run: string; readonly epoch: number }

export type ToWorker =
  /**
   * Simulates a document. `from` names a run with a common beginning: the worker resumes from that run's last checkpoint before the
   * first difference. `have` is the number of records in the page's copy that stay valid: after an edit those before it, after a
   * restart of the worker all. The worker recomputes them without sending them.
   */
  | (OfEpoch & { readonly type: 'open'; readonly text: string; readonly from: string | null; readonly have: number })
  /**
   * Target of a simulation: it advances until it has reached both the time and the number of records, or halts. The run of the
   * last target without `beside` is the main run. A run with `beside` has lower priority: it advances only while the main run
   * is idle.
   */
  | {
      readonly type: 'goal'
      readonly run: string
      readonly untilMs: number
      readonly records: number
      readonly beside?: boolean
    }
  /** The cursor rests at a time, after which an edit may follow: the worker prepares a checkpoint there. */
  | { readonly type: 'rest'; readonly run: string; readonly atMs: number }
  | { readonly type: 'close'; readonly run: string }
  | { readonly type: 'ping'; readonly n: number }
  /** A question that is answered by running a scenario; the `answer` carries the same number. */
  | { readonly type: 'ask'; readonly n: number; readonly question: Question }

/** Why a run stopped: the scenario's end, nothing left but periodic timers, or the limit of records. */
export type Halt = 'until' | 'quiet' | 'budget'

export type FromWorker =
  /**
   * Truncates the page's trace to this number of records and interned strings; the next chunks are appended there. Until then the
   * page keeps its copy.
   */
  | (OfEpoch & { readonly type: 'reset'; readonly records: number; readonly strings: number })
  | (OfEpoch & { readonly type: 'chunk'; readonly chunk: TraceChunk })
  /** State of the simulation after a chunk. `aheadMs` is its virtual time. */
  | (OfEpoch & {
      readonly type: 'progress'
      readonly aheadMs: number
      readonly records: number
      readonly halted: Halt | null
    })
  /** The document is invalid and is not simulated. */
  | (OfEpoch & { readonly type: 'issues'; readonly issues: readonly ParseIssue[] })
  | { readonly type: 'pong'; readonly n: number }
  | ({ readonly type: 'answer'; readonly n: number } & Reply)
  /** A partial result for question `n`; the complete `answer` follows. */
  | { readonly type: 'part'; readonly n: number; readonly answer: unknown }
  /** A bug of the simulator ended the run; without `message`, its code could not be loaded. Sent records stay valid. */
  | (OfEpoch & { readonly type: 'crashed'; readonly message?: string })
