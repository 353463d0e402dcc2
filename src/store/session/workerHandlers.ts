/** Applies the simulation worker's messages to the session. `run` is the id of a branch (scenario variant). */
import type { Halt } from '#model/protocol.ts'
import { jsonLine } from '#model/trace/decode.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { SessionWriter } from './sessionWriter.ts'
import type { Branch, Cursor, Session } from './session.ts'
import type { SimHandlers } from '../simulator/simClient.ts'

function withBranchChange(session: Session, run: string, change: Partial<Branch>): Partial<Session> {
  const branch = session.branches[run]
  return branch
    ? { branches: { ...session.branches, [run]: { ...branch, ...change, revision: branch.revision + 1 } } }
    : {}
}

/**
 * Moves the cursor to an existing record once the trace covers the cursor's time again: to the same record if the past
 * is unchanged, else to the last record before that time. Until then the cursor is kept.
 */
function alignCursor(branch: Branch, cursor: Cursor): Cursor {
  const { trace } = branch
  if (branch.simulatedUntilMs <= cursor.at && branch.halted === null) return cursor
  const recordMs = trace.at[cursor.ordinal]
  const nextRecordMs = trace.at[cursor.ordinal + 1]
  const recordIsValid = cursor.ordinal < trace.count && (recordMs === undefined || recordMs <= cursor.at)
  const isLatestRecord = cursor.ordinal + 1 >= trace.count || (nextRecordMs as number) >= Math.floor(cursor.at)
  if (recordIsValid && isLatestRecord) return cursor
  return { ordinal: trace.ordinalAt(cursor.at), at: cursor.at }
}

export function makeWorkerHandlers(writer: SessionWriter): SimHandlers {
  return {
    onReset: (run, records, strings) => {
      const branch = writer.session.branches[run]
      if (!branch) return
      branch.trace.truncate(records, strings)
      // The truncated records no longer count as seen, so they do not make the next edit create a branch.
      writer.set(withBranchChange(writer.session, run, { halted: null, seen: Math.min(branch.seen, records - 1) }))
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
  if (!writer.session.branches[run]) return
  const change = withBranchChange(writer.session, run, { simulatedUntilMs, halted })
  if (run !== writer.session.current) return writer.set(change)
  const branch = change.branches?.[run] as Branch
  const opening = writer.session.opening && branch.trace.count === 0
  const { cursor, replayTarget } = writer.session
  // A link may name only the record: its time is unknown until the run has reached that record.
  const isReplaying = typeof replayTarget === 'number'
  const aligned = isReplaying ? cursor : alignCursor(branch, cursor)
  writer.set({ ...change, opening, cursor: aligned })
  if (aligned !== cursor && aligned.ordinal > branch.seen) writer.setBranch(run, { seen: aligned.ordinal })
  writer.onWorkerProgress()
}

/** JSON lines of the records `from` to `to`, inclusive, each with a line break. */
export function traceAsJsonLines(trace: TraceStore, from: number, to: number): string {
  let text = ''
  for (let i = Math.max(0, from); i <= Math.min(to, trace.count - 1); i += 1) text += `${jsonLine(trace, i)}\n`
  return text
}
