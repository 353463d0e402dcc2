/** Opens the run of one row as a branch, and plays its period to the result. */
import { pageOverviewOf } from '#derive/contest/pageOverview.ts'
import { historyOf } from '#derive/history/history.ts'
import { lacksInstances } from '#derive/history/service.ts'
import { pauseOrdinal } from '#derive/loss/pause.ts'
import { findOutcomeRecord } from '#derive/outcome.ts'
import { isLooping } from '#features/whatIf/derive/outcome.ts'
import type { Plan } from '#features/whatIf/derive/plan.ts'
import { isTeam } from '#features/whatIf/derive/subjects.ts'
import { trackOf } from '#features/whatIf/derive/track.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { SettingValue } from '#model/settings/types.ts'
import type { App } from '#store/app.ts'
import { findBranchByDocument } from '#store/links/opening.ts'
import { isLive } from '#store/live/live.ts'
import { momentOf } from '#store/playback/moment.ts'
import { placeTarget } from '#store/playback/targetSearch.ts'
import type { BranchName } from '#store/session/branchName.ts'
import { openBranch } from '#store/session/openBranch.ts'
import { type Branch, cursorAtRecord } from '#store/session/session.ts'
import { waitForRecords } from '#store/session/waitForRecords.ts'

/** A result is recognised only from the records that follow it. */
const LOOK_AHEAD_MS = 10_000

const UNKNOWN_RESULT = { ordinal: null, isFinal: false }

const extended = (document: ScenarioDocument, { toMs }: Plan): ScenarioDocument => ({ ...document, untilMs: toMs })

function documentOfRow(plan: Plan, value: SettingValue): ScenarioDocument {
  const { document, place, toMs } = plan
  const changed = value === place.value ? document : place.withValue(value)
  return (changed.untilMs ?? Infinity) < toMs ? extended(changed, plan) : changed
}

/** The result of the last change, unless a timer of the setting changes the subject's service after that. */
function resultOrdinal({ store }: App, { trace, scenario }: Branch, plan: Plan): number {
  const { target, fromMs, toMs, lastChangeMs } = plan
  const { words } = store.getState()
  const end = { trace, scenario, at: toMs, ordinal: trace.ordinalAt(toMs) }
  const usual = findOutcomeRecord(
    pageOverviewOf(trace, scenario, words),
    { ...end, at: Infinity },
    { atMs: lastChangeMs },
  )
  const track = trackOf(end, target, fromMs)
  const last = track.at(-1)
  const keepsChanging = isTeam(target.workload) ? last && last.wanted > last.serving : isLooping(end, target)
  const settledMs = Math.max(lastChangeMs, last?.atMs ?? 0)
  if (usual !== null && (keepsChanging || (trace.at[usual] as number) >= settledMs)) return usual
  return pauseOrdinal(trace, settledMs, (ordinal) => momentOf(store.getState(), words, cursorAtRecord(trace, ordinal)))
}

export async function watchRow(app: App, plan: Plan, value: SettingValue, name: BranchName): Promise<void> {
  const { store, intents, playback } = app
  const document = documentOfRow(plan, value)
  const startMs = Math.max(0, plan.fromMs - 1)
  const find = (one: ScenarioDocument) => findBranchByDocument(store.getState(), one)
  const existing = isLive(store.getState()) ? null : (find(document) ?? find(extended(document, plan)))
  if (existing === null) {
    const details = openBranch(app, document, name, { pausedAtMs: startMs })
    if (details.length > 0) return intents.notify({ key: 'notice.refused', params: {}, tone: 'error', details })
  } else {
    intents.select(null)
    intents.switchBranch(existing)
    playback.seekTime(startMs)
  }
  await playToResult(app, plan, name)
}

/** A run without an end stops when only periodic timers are left, but one of them may still replace an instance. */
function stopsTooEarly(branch: Branch, { toMs }: Plan): boolean {
  const last = branch.trace.count - 1
  if (branch.halted !== 'quiet' || (branch.trace.at[last] as number) >= toMs) return false
  return historyOf(branch).workloads.some((workload) => lacksInstances(workload, last))
}

/** Null if the user has meanwhile edited the branch or left it. */
async function simulatePeriod({ store, intents, opener }: App, plan: Plan, name: BranchName): Promise<Branch | null> {
  const simulate = () => waitForRecords(opener.writer, { atMs: plan.toMs + LOOK_AHEAD_MS }, { endsOnEdit: true })
  const branch = await simulate()
  if (!branch || !stopsTooEarly(branch, plan)) return branch
  const { current, playing } = store.getState()
  intents.edit(extended(branch.document, plan), name, current)
  if (playing) intents.playTo(UNKNOWN_RESULT)
  return simulate()
}

/** Playback starts at once, and learns where to pause when the period is simulated. */
async function playToResult(app: App, plan: Plan, name: BranchName): Promise<void> {
  const { store, intents, opener } = app
  const { current, lifetime } = store.getState()
  intents.playTo(UNKNOWN_RESULT)
  const branch = await simulatePeriod(app, plan, name)
  if (branch) return placeTarget(app, { ordinal: resultOrdinal(app, branch, plan), isFinal: true })
  // After an action, the branch has that action's target.
  if (!lifetime.aborted && !store.getState().branches[current]?.target?.change)
    opener.writer.setBranch(current, { target: null })
}
