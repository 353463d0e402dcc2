/**
 * Applies the simulation worker's messages to the session. `run` is the id of a branch (scenario variant). The cursor
 * has a virtual time and the index (`ordinal`) of a trace record, -1 before the first. A branch's `seen` is the highest
 * ordinal that the cursor has reached. The session is `opening` until its first records arrive.
 */
import type { Halt } from '#model/protocol.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { SessionWriter } from './sessionWriter.ts'
import { type Branch, type Cursor, isReplaying } from './session.ts'
import type { SimHandlers } from '../simulator/simClient.ts'

/** Infinity for a record beyond the end of the trace. */
function timeOfRecord(trace: TraceStore, ordinal: number): number {
  return ordinal < trace.count ? (trace.at[ordinal] as number) : Infinity
}

/**
 * Moves the cursor to an existing record once the trace covers the cursor's time again: to the same record if the past
 * is unchanged, else to the last record before that time. Until then the cursor is kept.
 */
function alignCursor(branch: Branch, cursor: Cursor): Cursor {
  const { trace } = branch
  if (branch.simulatedUntilMs <= cursor.at && branch.halted === null) return cursor
  const recordMs = cursor.ordinal < 0 ? 0 : timeOfRecord(trace, cursor.ordinal)
  const nextRecordMs = timeOfRecord(trace, cursor.ordinal + 1)
  // Records have whole ms, and several may share one. The cursor may stand on any record of its ms.
  if (recordMs <= cursor.at && Math.floor(cursor.at) <= nextRecordMs) return cursor
  return { ordinal: trace.ordinalAt(cursor.at), at: cursor.at }
}

export function makeWorkerHandlers(writer: SessionWriter): SimHandlers {
  return {
    onReset: (run, records, strings) => {
      const branch = writer.session.branches[run]
      if (!branch) return
      branch.trace.truncate(records, strings)
      // The truncated records no longer count as seen, so they do not make the next edit create a branch.
      writer.setBranch(run, { halted: null, seen: Math.min(branch.seen, records - 1), revision: branch.revision + 1 })
    },
    // `onProgress` follows each chunk immediately and changes the session once for both.
    onChunk: (run, chunk) => writer.session.branches[run]?.trace.append(chunk),
    onProgress: (run, simulatedUntilMs, halted) => onProgress(writer, run, simulatedUntilMs, halted),
    onIssues: (run, issues) => {
      writer.notify({ key: 'notice.refused', params: {}, tone: 'error', details: issues })
      if (run === writer.session.current) writer.set({ opening: false })
    },
    onCrash: (run, message) => {
      if (message === undefined) writer.notify({ key: 'notice.loadFailed', params: {}, tone: 'error' })
      else writer.notify({ key: 'notice.crashed', params: { message }, tone: 'error' })
      if (run === writer.session.current) writer.set({ opening: false, playing: false })
    },
    onRestart: () => writer.notify({ key: 'notice.restarting', params: {}, tone: 'warning' }),
    onStuck: (run, records) => {
      const { trace } = writer.session.branches[run] ?? {}
      const atMs = trace && records > 0 ? (trace.at[Math.min(records, trace.count) - 1] ?? 0) : 0
      writer.set({ opening: false, playing: false })
      writer.notify({ key: 'notice.stuck', params: { event: records + 1, seconds: atMs / 1000 }, tone: 'error' })
    },
  }
}

function onProgress(writer: SessionWriter, run: string, simulatedUntilMs: number, halted: Halt | null): void {
  const { branches, current, cursor } = writer.session
  const before = branches[run]
  if (!before) return
  const branch = { ...before, simulatedUntilMs, halted, revision: before.revision + 1 }
  if (run !== current) return writer.setBranch(run, branch)
  const opening = writer.session.opening && branch.trace.count === 0
  // While the run replays up to a link's record, the cursor may have only that record and no time.
  const aligned = isReplaying(writer.session) ? cursor : alignCursor(branch, cursor)
  writer.set({ branches: { ...branches, [run]: branch }, opening, cursor: aligned })
  if (aligned !== cursor && aligned.ordinal > branch.seen) writer.setBranch(run, { seen: aligned.ordinal })
  writer.lookAhead.onWorkerProgress()
}
