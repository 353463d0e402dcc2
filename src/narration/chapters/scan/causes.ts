/**
 * Finds the Overview chapter that a trace record follows from. Each record names the one that caused it: a message is
 * sent because another one arrived or a timer fired, and so on back to an action. An `ordinal` is a record's index.
 */
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { ChapterLog } from './types.ts'

/** How many records back to look for a direct cause: an action, or the message that another one answers. */
const MAX_DIRECT_DEPTH = 10
/** How many records back to look for a chapter, which may be several exchanges of messages away. */
const MAX_INDIRECT_DEPTH = 24

export class CauseIndex {
  /** The chapters of actions, by the ordinal of the action and by that of its HTTP request. */
  readonly chaptersByActionOrRequest = new Map<number, ChapterLog>()
  /** The chapters that show a message about the cluster, such as a registration, by the ordinal of that message. */
  readonly chaptersByMessage = new Map<number, ChapterLog>()
  private readonly trace: TraceStore

  constructor(trace: TraceStore) {
    this.trace = trace
  }

  /** The ordinal of the record that caused this one; -1 if none did. */
  causeOf(ordinal: number): number {
    return this.trace.cause[ordinal] ?? -1
  }

  /** Returns the entry for the nearest cause of a record that `byOrdinal` has. */
  lookUpByCause<T>(ordinal: number, byOrdinal: ReadonlyMap<number, T>): T | undefined {
    let cause = this.causeOf(ordinal)
    for (let depth = 0; cause >= 0 && depth < MAX_DIRECT_DEPTH; depth += 1) {
      const found = byOrdinal.get(cause)
      if (found !== undefined) return found
      cause = this.causeOf(cause)
    }
    return undefined
  }

  /** The chapter of the action from which a record follows directly. */
  actionChapterBehind(ordinal: number): ChapterLog | undefined {
    return this.lookUpByCause(ordinal, this.chaptersByActionOrRequest)
  }

  /** The chapter of the action, or of the message about the cluster, from which a record follows even indirectly. */
  chapterBehind(ordinal: number): ChapterLog | null {
    const { trace } = this
    let lastTimerName: string | null = null
    let cause = this.causeOf(ordinal)
    for (let depth = 0; cause >= 0 && depth < MAX_INDIRECT_DEPTH; depth += 1) {
      const chapter = this.chaptersByActionOrRequest.get(cause) ?? this.chaptersByMessage.get(cause)
      if (chapter) return chapter
      if (trace.type[cause] === RECORD.timer && trace.timerEventOf(cause) === 'fired') {
        // A timer that follows itself is periodic. What it does belongs to no chapter, whatever first started it.
        if (trace.nameAt(cause) === lastTimerName) return null
        lastTimerName = trace.nameAt(cause)
      }
      cause = this.causeOf(cause)
    }
    return null
  }
}
