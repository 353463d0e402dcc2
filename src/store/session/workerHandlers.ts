/**
 * Applies the simulation worker's messages to the session. The worker simulates each branch (a variant of the scenario)
 * and sends its trace in chunks. After an edit, it first resets the trace to the part that is still valid. A trace
 * changes in place, so the branch's `revision` is raised to make the page draw it again.
 *
 * The cursor is the user's place in the run: a virtual time (`at`), and the index (`ordinal`) of the last record
 * played, which is -1 at the start. The session is `opening` until its first records arrive.
 */
import { historyOf } from '#facts/history/history.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { stateIndex } from '#facts/trace/stateIndex.ts'
import type { Halt } from '#model/protocol.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { showsFlow } from './flow.ts'
import type { SessionWriter } from './sessionWriter.ts'
import { type Branch, type Cursor, isAwaitingLink } from './session.ts'
import type { SimHandlers } from '../simulator/simClient.ts'
import { isCatchingUpTo, isSimulatedPast } from './simulated.ts'

export function makeWorkerHandlers(writer: SessionWriter): SimHandlers {
  const markFailed = (id: string): void =>
    writer.setBranch(id, { failedEpoch: writer.session.branches[id]?.epoch ?? 0 })
  /** Flow is moving. Reading its records as they change leaves less for the task that draws them. */
  const isInFlow = (id: string): boolean => id === writer.session.current && showsFlow(writer.session)
  return {
    onReset: (branchId, recordCount, stringCount) => {
      const branch = writer.session.branches[branchId]
      if (!branch) return
      // The furthest record seen must not be a deleted one. A stored branch starts empty, so nothing is deleted.
      const seen = branch.trace.count === 0 ? branch.seen : Math.min(branch.seen, recordCount - 1)
      branch.trace.truncate(recordCount, stringCount) // The records refer to a table of strings, which is cut too.
      if (isInFlow(branchId)) rebuildIndexes(branch)
      writer.setBranch(branchId, { halted: null, seen, revision: branch.revision + 1 })
    },
    // The revision is raised by `onProgress`, which follows each chunk immediately.
    onChunk: (branchId, chunk) => {
      const branch = writer.session.branches[branchId]
      branch?.trace.append(chunk)
      if (branch && isInFlow(branchId)) scanOf(branch.trace, branch.scenario)
    },
    onProgress: (branchId, simulatedUntilMs, halted) => onProgress(writer, branchId, simulatedUntilMs, halted),
    onIssues: (branchId, issues) => {
      markFailed(branchId)
      writer.notify({ key: 'notice.refused', params: {}, tone: 'error', details: issues })
      if (branchId === writer.session.current) writer.set({ opening: false })
    },
    onCrash: (branchId, message) => {
      markFailed(branchId)
      const hasFailedToLoad = message === undefined
      if (hasFailedToLoad) writer.notify({ key: 'notice.loadFailed', params: {}, tone: 'error' })
      else writer.notify({ key: 'notice.crashed', params: { message }, tone: 'error' })
      if (branchId === writer.session.current) writer.set({ opening: false, playing: false })
    },
    onRestart: () => writer.notify({ key: 'notice.restarting', params: {}, tone: 'warning' }),
    // The worker hangs at the event after `recordCount` records. The notice has the time of the last one received.
    onStuck: (branchId, recordCount) => {
      markFailed(branchId)
      const trace = writer.session.branches[branchId]?.trace
      const atMs = trace?.at[Math.min(recordCount, trace.count) - 1] ?? 0
      writer.set({ opening: false, playing: false })
      writer.notify({ key: 'notice.stuck', params: { event: recordCount + 1, seconds: atMs / 1000 }, tone: 'error' })
    },
  }
}

/** The scan waits for the first chunk: with it, this task would be the longest after an action. */
function rebuildIndexes(branch: Branch): void {
  historyOf(branch)
  runIndex(branch.trace, branch.scenario)
  stateIndex(branch.trace)
}

/** `halted` is why the run has ended, or null while it can continue. */
function onProgress(writer: SessionWriter, branchId: string, simulatedUntilMs: number, halted: Halt | null): void {
  const { branches, current, cursor } = writer.session
  const before = branches[branchId]
  if (!before) return
  // A link or an earlier release may have counted more records than the run has.
  const seen = halted === null ? before.seen : Math.min(before.seen, before.trace.count - 1)
  const branch = { ...before, simulatedUntilMs, halted, seen, revision: before.revision + 1 }
  if (branchId !== current) return writer.setBranch(branchId, branch)
  // Drawing reads all new records into chapters. During a long jump little is drawn, so we read each chunk as it comes.
  const isJumping = isCatchingUpTo(branch, cursor.at) || writer.lookAhead.requests.getState().length > 0
  if (isJumping) scanOf(branch.trace, branch.scenario)
  const opening = writer.session.opening && branch.trace.count === 0
  // A shared link may give the cursor an ordinal but no time, so it is left alone while the run replays up to there.
  const aligned = isAwaitingLink(writer.session) ? cursor : alignCursor(branch, cursor)
  writer.set({ branches: { ...branches, [branchId]: branch }, opening, cursor: aligned })
  const isOnRecord = !isAwaitingLink(writer.session) && isSimulatedPast(branch, aligned.at)
  if (isOnRecord && aligned.ordinal > branch.seen) writer.setBranch(branchId, { seen: aligned.ordinal })
  writer.lookAhead.update() // May ask the worker to simulate further.
}

/**
 * Repairs the cursor after an edit, which can shift the records: if the cursor stood on record 40 at 5 s, record 40 may
 * now happen at 3 s. The cursor then keeps its time, and moves to the last record up to that time.
 */
function alignCursor(branch: Branch, cursor: Cursor): Cursor {
  if (!isSimulatedPast(branch, cursor.at)) return cursor
  const { trace } = branch
  const isOrdinalTooHigh = timeOfRecord(trace, cursor.ordinal) > cursor.at
  // Several records can happen in the same whole ms, and the cursor may stand on any of them.
  const isOrdinalTooLow = timeOfRecord(trace, cursor.ordinal + 1) < Math.floor(cursor.at)
  return isOrdinalTooHigh || isOrdinalTooLow ? { ordinal: trace.ordinalAt(cursor.at), at: cursor.at } : cursor
}

function timeOfRecord(trace: TraceStore, ordinal: number): number {
  if (ordinal < 0) return 0
  return ordinal < trace.count ? (trace.at[ordinal] as number) : Infinity
}
