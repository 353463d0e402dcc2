/**
 * Creates a simulation (a run) for the page's request `open`, reusing as much of an earlier run as possible. A run
 * sends trace records to the page, and takes checkpoints, which are copies of its state. If the user adds an action at
 * 60 s, the new run resumes from the earlier run's last checkpoint before 60 s. It then "replays": it simulates without
 * sending anything until it has passed the records that the page still has.
 */
import type { ToWorker } from '#model/protocol.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { ClusterDefinition } from '#sim/kernel/definition.ts'
import { type Checkpoint, Run } from '#sim/kernel/run.ts'
import { Checkpoints } from './checkpoints.ts'
import type { CursorCheckpoint } from './cursorCheckpoint.ts'
import type { ManagedRun } from './managedRun.ts'

/** `earlier` is the run before the edit, or the run that the new one is forked from, if the worker still has it. */
export function createRun(
  { run: id, epoch, text, from: earlierId, have: claimedRecords }: Extract<ToWorker, { type: 'open' }>,
  scenario: Scenario,
  cluster: ClusterDefinition,
  earlier: ManagedRun | undefined,
  atCursor: CursorCheckpoint | null,
): ManagedRun {
  const document: ScenarioDocument = JSON.parse(text)
  const sameUntilMs = earlier ? identicalUntilMs(earlier.document, document) : 0
  // After an edit or fork, the page has the earlier run's records. We trust them only if both runs begin alike.
  const trustsPage = earlierId === null || sameUntilMs > 0
  const recordsOnPage = trustsPage ? claimedRecords : 0
  // Resuming beyond the page's records would leave a gap in its trace.
  const isUsable = ({ at, records }: Checkpoint): boolean => at < sameUntilMs && records <= recordsOnPage
  const start = earlier && lastCheckpoint(earlier, atCursor, isUsable)
  return {
    id,
    epoch,
    document,
    run: earlier && start ? Run.resume(scenario, cluster, start, earlier.run.strings) : Run.start(scenario, cluster),
    checkpoints: earlier?.checkpoints.inherit(isUsable, start) ?? new Checkpoints(),
    recordsOnPage,
    isReplaying: true,
    reportedAt: null,
    chunksSent: 0,
    goal: { untilMs: 0, records: 0 },
  }
}

/** The latest usable checkpoint of a run: a regular one, or the extra one where playback has paused (`atCursor`). */
export function lastCheckpoint(
  { run, checkpoints }: ManagedRun,
  atCursor: CursorCheckpoint | null,
  isUsable: (checkpoint: Checkpoint) => boolean,
): Checkpoint | undefined {
  const regular = checkpoints.list.findLast(isUsable)
  const extra = atCursor?.ownerRun === run ? atCursor.checkpoint : null
  return extra && isUsable(extra) && extra.records > (regular?.records ?? 0) ? extra : regular
}
