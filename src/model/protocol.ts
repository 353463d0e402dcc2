/**
 * Messages between the page and the Web Worker that simulates. A *run* is the simulation of one scenario document. It
 * yields a trace: a list of *records*, one per event, sent to the page in chunks. A run's *epoch* counts the edits of
 * its document; the page drops messages of an earlier epoch.
 */
import type { Question, Reply } from './questions.ts'
import type { ParseIssue } from './scenario/types.ts'
import type { TraceChunk } from './trace/chunk.ts'

/** Names the run, and the edit of it, that a message belongs to. */
type OfEpoch = { readonly run: string; readonly epoch: number }

export type ToWorker =
  /**
   * Simulates the document `text`. `from` names a run that begins alike: the worker resumes from that run's last
   * checkpoint before the first difference. `have` is the number of valid records that the page already has (those
   * before an edit, or all after a restart of the worker); they are not sent again.
   */
  | (OfEpoch & { readonly type: 'open'; readonly text: string; readonly from: string | null; readonly have: number })
  /**
   * The run advances until it has reached either `untilMs` or `records`, or halts. `beside` marks a background run,
   * which advances only while the main run (that of the last goal without `beside`) is idle.
   */
  | {
      readonly type: 'goal'
      readonly run: string
      readonly untilMs: number
      readonly records: number
      readonly beside?: boolean
    }
  /** Playback rests at `atMs`, where the user may edit next: the worker prepares a checkpoint there. */
  | { readonly type: 'rest'; readonly run: string; readonly atMs: number }
  | { readonly type: 'close'; readonly run: string }
  | { readonly type: 'ping'; readonly n: number }
  /** A question that is answered by running a scenario; the `answer` carries the same number. */
  | { readonly type: 'ask'; readonly n: number; readonly question: Question }
  /** Stops the work on question `n`, which gets no answer. */
  | { readonly type: 'cancel'; readonly n: number }

/** Why a run stopped: the scenario's end, nothing left but periodic timers, or the limit of records. */
export type Halt = 'until' | 'quiet' | 'budget'

export type FromWorker =
  /**
   * Truncates the page's trace to this number of records and interned strings; the next chunks are appended there.
   * Until then the page keeps its copy.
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
  /** The code that answers questions could not be loaded. */
  | { readonly type: 'loadFailed' }
  /** A partial result for question `n`; the complete `answer` follows. */
  | { readonly type: 'part'; readonly n: number; readonly answer: unknown }
  /** A bug of the simulator ended the run; without `message`, its code could not be loaded. Sent records stay valid. */
  | (OfEpoch & { readonly type: 'crashed'; readonly message?: string })
