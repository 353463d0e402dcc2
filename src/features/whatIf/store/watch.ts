/** Opens the run of one row as a branch, and plays its period to the result. */
import { historyOf } from '#facts/history/history.ts'
import { lacksInstances } from '#facts/history/service.ts'
import { findResult } from '#views/moment/findResult.ts'
import type { Plan } from '#features/whatIf/narration/plan.ts'
import { type RowPeriod, whenSettled } from '#features/whatIf/views/rowResult.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { SettingValue } from '#model/settings/types.ts'
import type { App } from '#store/app.ts'
import { findBranchByDocument } from '#store/links/opening.ts'
import { isLive } from '#store/live/live.ts'
import { placeTarget } from '#store/playback/targetSearch.ts'
import type { BranchName } from '#store/session/branchName.ts'
import { openBranch } from '#store/session/openBranch.ts'
import type { Branch } from '#store/session/session.ts'
import { waitForRecords } from '#store/session/waitForRecords.ts'

/** A result is recognised only from the records that follow it. */
const LOOK_AHEAD_MS = 10_000

const UNKNOWN_RESULT = { ordinal: null, isFinal: false }

const extended = (document: ScenarioDocument, untilMs: number): ScenarioDocument => ({ ...document, untilMs })

export function watchRow(app: App, plan: Plan, value: SettingValue, name: BranchName): Promise<void> {
  const { document, place } = plan
  return watchRun(app, { document: value === place.value ? document : place.withValue(value), period: plan }, name)
}

interface RowRun {
  readonly document: ScenarioDocument
  readonly period: RowPeriod
  /** The run must last until then; by default until the end of the period. */
  readonly endMs?: number
}

export async function watchRun(app: App, run: RowRun, name: BranchName): Promise<void> {
  const { store, intents, playback } = app
  const { period: plan, endMs = plan.toMs } = run
  const document = (run.document.untilMs ?? Infinity) < endMs ? extended(run.document, endMs) : run.document
  const startMs = Math.max(0, plan.fromMs - 1)
  const find = (one: ScenarioDocument) => findBranchByDocument(store.getState(), one)
  const existing = isLive(store.getState()) ? null : (find(document) ?? find(extended(document, endMs)))
  if (existing === null) {
    if (!openBranch(app, document, name, { pausedAtMs: startMs })) return
  } else {
    intents.select(null)
    intents.switchBranch(existing)
    playback.seekTime(startMs)
  }
  await playToResult(app, plan, name)
}

/** A run without an end stops when only periodic timers are left, but one of them may still replace an instance. */
function stopsTooEarly(branch: Branch, { toMs }: RowPeriod): boolean {
  const last = branch.trace.count - 1
  if (branch.halted !== 'quiet' || (branch.trace.at[last] as number) >= toMs) return false
  return historyOf(branch).workloads.some((workload) => lacksInstances(workload, last))
}

/** Null if the user has meanwhile edited the branch or left it. */
async function simulatePeriod(
  { store, intents, opener }: App,
  plan: RowPeriod,
  name: BranchName,
): Promise<Branch | null> {
  const simulate = () => waitForRecords(opener.writer, { atMs: plan.toMs + LOOK_AHEAD_MS }, { endsOnEdit: true })
  const branch = await simulate()
  if (!branch || !stopsTooEarly(branch, plan)) return branch
  const { current, playing } = store.getState()
  intents.edit(extended(branch.document, plan.toMs), name, current)
  if (playing) intents.playTo(UNKNOWN_RESULT)
  return simulate()
}

/** Playback starts at once, and learns where to pause when the period is simulated. */
async function playToResult(app: App, plan: RowPeriod, name: BranchName): Promise<void> {
  const { store, intents, opener } = app
  const { current, lifetime } = store.getState()
  intents.playTo(UNKNOWN_RESULT)
  const branch = await simulatePeriod(app, plan, name)
  if (branch) {
    const { words, view } = store.getState()
    const found = findResult({ ...branch, at: Infinity }, words, plan.lastChangeMs, whenSettled(plan))
    return placeTarget(app, { ordinal: found.momentIn(view).now.ordinal, isFinal: true })
  }
  // After an action, the branch has that action's target.
  if (!lifetime.aborted && !store.getState().branches[current]?.target?.change)
    opener.writer.setBranch(current, { target: null })
}
