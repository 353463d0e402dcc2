/** Tests whether an app would have survived the loss of a host better with at most half of its instances on each. */
import { asList } from '#base/json.ts'
import { historyOf } from '#derive/history/history.ts'
import { serviceAt, serviceSince, shortfallsOf } from '#derive/history/service.ts'
import { stepAt } from '#derive/history/steps.ts'
import { applyPatch, type PatchOperation } from '#model/patch.ts'
import { valueAt } from '#model/pointer.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { FaultCost, HostOutage, SpreadTrial } from '#model/spread.ts'
import { MAX_EVENTS_PER_RUN } from '../why/budget.ts'
import { actionsRefusedByLock } from '../why/changes/locked.ts'
import { setValueOp } from '../why/changes/patchOps.ts'
import { findPodSettings } from '../why/changes/pod.ts'
import { findAppSettings } from '../why/changes/settings.ts'
import { Replay, scenarioOf } from '../why/replay.ts'

/** Longer than Marathon waits by default for an unreachable instance. */
const MAX_TRIAL_MS = 1_200_000
const STEP_MS = 10_000

const workloadIn = (run: Replay, { app, framework }: HostOutage) => historyOf(run).workload(app, framework)

/** Runs on until the app has all its instances again, at or after `notBeforeMs`. */
function* costOfFault(run: Replay, outage: HostOutage, notBeforeMs: number): Generator<void, FaultCost | null> {
  const { faultMs } = outage
  for (let atMs = faultMs + STEP_MS; ; atMs += STEP_MS) {
    const goesOn = yield* run.advance(atMs)
    const [workload, now] = [workloadIn(run, outage), run.momentAt(atMs)]
    if (!workload) return null
    const wanted = stepAt(workload.counts, now.ordinal)?.wanted ?? 0
    const isComplete = wanted > 0 && serviceAt(workload, now.ordinal) >= wanted
    const endMs = shortfallsOf(workload, now).findLast(({ toMs }) => toMs > faultMs)?.toMs
    const isOver = !goesOn || atMs >= faultMs + MAX_TRIAL_MS || run.events > MAX_EVENTS_PER_RUN
    // Some faults, such as a drain, take a while to stop the first instance.
    if (isOver || (isComplete && (endMs !== undefined || atMs >= notBeforeMs)))
      return {
        downMs: serviceSince(workload, faultMs, now).downMs,
        recoveredAtMs: isComplete ? (endMs ?? faultMs) : null,
      }
  }
}

/** `UNIQUE` would be simpler, but three instances on three agents could then not recover from the loss of one. */
function spreadPatch(document: ScenarioDocument, run: Replay, outage: HostOutage, perHost: number) {
  const { app, faultMs } = outage
  const isPod = workloadIn(run, outage)?.kind === 'pod'
  const settings = (isPod ? findPodSettings : findAppSettings)(
    document,
    app,
    faultMs,
    actionsRefusedByLock(document, run.momentAt(faultMs)),
  )
  if (!settings) return null
  const path = settings.pathOf('constraints')
  const value = String(perHost)
  const constraint = isPod ? { fieldName: 'hostname', operator: 'MAX_PER', value } : ['hostname', 'MAX_PER', value]
  return [setValueOp(document, path, [...asList(valueAt(document, path.map(String))), constraint])]
}

/** Null unless the app is down for less time when it is spread out, and gets all its instances back. */
export function* trySpread(document: ScenarioDocument, outage: HostOutage): Generator<void, SpreadTrial | null> {
  const { faultMs } = outage
  const start = (changed: ScenarioDocument): Replay | null => {
    const scenario = scenarioOf(changed, faultMs + MAX_TRIAL_MS)
    return scenario && Replay.start(scenario, { bodies: true })
  }
  const original = start(document)
  const before = original && (yield* costOfFault(original, outage, Infinity))
  if (!original || !before) return null
  const wanted = stepAt(workloadIn(original, outage)?.counts ?? [], original.trace.ordinalAt(faultMs))?.wanted ?? 0
  const perHost = Math.ceil(wanted / 2)
  const patch: readonly PatchOperation[] | null = spreadPatch(document, original, outage, perHost)
  const patched = patch && applyPatch(document, patch)
  const spread = patched?.ok ? start(patched.value as ScenarioDocument) : null
  const after = spread && (yield* costOfFault(spread, outage, before.recoveredAtMs ?? Infinity))
  if (!patch || !after || after.recoveredAtMs === null || after.downMs >= before.downMs) return null
  return { patch, perHost, before, after }
}
