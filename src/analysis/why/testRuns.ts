/**
 * Supplies the simulations (`Replay`) in which proposed fixes are tested. A fix is an edited copy of the scenario's
 * document. Until the edit takes effect, its run equals the unchanged one, so it resumes from a checkpoint taken just
 * before the first difference. "The question" is the virtual time at which the user asks why an app waits. The
 * generators yield while they simulate, so that the caller stays responsive.
 */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { Focus } from '#sim/kernel/definition.ts'
import type { Checkpoint } from '#sim/kernel/run.ts'
import { type EventMeter, type RunAtQuestion, Replay, scenarioOf } from './replay.ts'

/** Maximum number of checkpoints, each of which is a copy of the simulation's state. */
const MAX_CHECKPOINTS = 6

/** The runs of one search for fixes. `meter` counts their simulated events, so that the search can limit its work. */
export interface TestRuns {
  readonly meter: EventMeter
  unchanged(): Replay
  /** Null if the document is invalid. */
  changed(document: ScenarioDocument): Replay | null
}

interface TestRunOptions {
  readonly questionMs: number
  /** End of all runs. */
  readonly untilMs: number
  /** Limits the recording to one app. */
  readonly focus?: Focus | null
  /** An unchanged run that the caller has already, with a checkpoint `before` the question. Reused if possible. */
  readonly existing?: RunAtQuestion | undefined
}

/** Takes a checkpoint before each edit, or before the question if that comes first. Null if the document is invalid. */
export function* prepareTestRuns(
  document: ScenarioDocument,
  editedDocuments: readonly ScenarioDocument[],
  options: TestRunOptions,
): Generator<void, TestRuns | null> {
  const { questionMs, untilMs, focus = null } = options
  const divergenceTimes = new Set(
    editedDocuments.map((edited) => Math.min(identicalUntilMs(document, edited), questionMs)),
  )
  const checkpointTimes = [...divergenceTimes].filter((ms) => ms > 0).sort((a, b) => a - b)
  const unchangedRun = yield* runWithCheckpoints(document, checkpointTimes, options)
  if (!unchangedRun) return null
  const { meter } = unchangedRun.replay
  const changed = (edited: ScenarioDocument): Replay | null => {
    const scenario = scenarioOf(edited, untilMs)
    if (!scenario) return null
    const divergesAtMs = identicalUntilMs(document, edited)
    const checkpoint = unchangedRun.checkpoints.findLast(({ at }) => at < divergesAtMs)
    return checkpoint
      ? unchangedRun.replay.resumeFrom(checkpoint, scenario, { meter, focus })
      : Replay.start(scenario, { meter, focus })
  }
  return { meter, unchanged: () => unchangedRun.replay, changed }
}

/** The unchanged run, with checkpoints just before the last `MAX_CHECKPOINTS` times. Null for an invalid document. */
function* runWithCheckpoints(document: ScenarioDocument, checkpointTimes: readonly number[], options: TestRunOptions) {
  const { existing, questionMs, untilMs, focus = null } = options
  // An existing run has only the checkpoint before the question, so it is of no use for an earlier edit.
  if (existing && checkpointTimes.every((ms) => ms === questionMs))
    return { replay: existing.replay, checkpoints: [existing.before] }
  const scenario = scenarioOf(document, untilMs)
  if (!scenario) return null
  const replay = Replay.start(scenario, { focus })
  const checkpoints: Checkpoint[] = []
  for (const ms of checkpointTimes.slice(-MAX_CHECKPOINTS)) {
    if (!(yield* replay.advance(ms - 1))) break // The run has ended.
    checkpoints.push(replay.checkpoint())
  }
  return { replay, checkpoints }
}
