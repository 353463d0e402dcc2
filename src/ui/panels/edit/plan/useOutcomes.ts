/**
 * Finds out whether each app that the user has imported will run, by simulating ahead of the playback cursor.
 *
 * An import submits new apps, and updates those that already run, which starts a rolling upgrade. We read the outcomes
 * at the horizon, which is a virtual minute after the last submit, or the end of the last upgrade if that is later.
 */
import { appsAt } from '#facts/trace/seriesIndex.ts'
import { historyOf } from '#facts/history/history.ts'
import { type Upgrade, measureUpgrade } from '#facts/history/upgradeMetrics.ts'
import { type AppState, appStateAt, classifyAppStatus } from '#facts/why/appState.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { ImportPlan } from '#store/links/importPlan.ts'
import { useEffect } from 'react'
import { useApp, useGrowingBranch, useWords } from '../../../widgets/context.ts'
import { useIsLive } from '../../../widgets/useIsLive.ts'
import { causeText } from '../../inspect/apps/causeText.ts'
import { refusalsById } from './refusals.ts'
import { waitForRecords } from '#store/session/waitForRecords.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { isSimulatedPast } from '#store/session/simulated.ts'

/** Virtual ms after the last submit by which images are pulled and health checks have passed. */
const STARTUP_MS = 60_000
/** Limit for rolling upgrades, which replace one instance after the other. */
const MAX_UPGRADE_MS = 900_000

export interface AppOutcome {
  readonly id: string
  /** Null if Marathon does not know the app. */
  readonly app: AppState | null
  /** Why it waits, in a few words, if that is known. */
  readonly cause: string | null
  /** The upgrade of an app that was already running, else null. */
  readonly upgrade: Upgrade | null
}

/** Whether all wanted instances of an app run (none, if it is scaled to 0), in the newest version. Its group may still be deploying. */
export function isDeployed({ app }: Pick<AppOutcome, 'app'>): boolean {
  if (app === null || app.counts.old > 0 || app.counts.running < app.counts.wanted) return false
  return ['runs', 'stopped'].includes(classifyAppStatus(app))
}

/** `settled`: whether the simulation has reached the horizon. Until then the outcomes are provisional. */
export function useOutcomes({ apps: appIds, changed: updatedIds, changedAtMs: updateMs }: ImportPlan) {
  const words = useWords()
  const branch = useGrowingBranch()
  const { trace, scenario, document } = branch
  const history = historyOf({ trace, scenario })
  const [, ...otherMarathons] = frameworksOf(scenario, 'marathon') // An import goes to the first one.
  const isTarget = ({ framework }: { readonly framework: string }): boolean => !otherMarathons.includes(framework)
  const updatedApps = history.workloads.filter((workload) => updatedIds.has(workload.id) && isTarget(workload))
  const upgradeById = new Map(updatedApps.map((workload) => [workload.id, measureUpgrade(workload, updateMs)]))

  // A live cluster's later actions are those of its clients, and it cannot be simulated ahead.
  const isLive = useIsLive()
  const lastSubmitMs = isLive ? updateMs : (document.actions?.at(-1)?.atMs ?? 0)
  const upgradeEndsMs = [...upgradeById.values()].map((upgrade) => {
    if (upgrade === null) return updateMs // It has not started, so there is nothing to wait for yet.
    if (upgrade.tookMs === null) return lastSubmitMs + MAX_UPGRADE_MS // It has not finished, so we simulate on.
    return updateMs + upgrade.tookMs
  })
  const horizonMs = Math.max(lastSubmitMs + STARTUP_MS, ...upgradeEndsMs)
  const settled = useSimulatedUntil(horizonMs) && (!isLive || (document.untilMs ?? 0) >= horizonMs)

  // We ignore records beyond the horizon, so that the outcomes do not depend on how far the worker has run ahead.
  const atMs = Math.min(horizonMs, lastRecordMs(trace))
  const moment = { trace, scenario, at: atMs, ordinal: trace.ordinalAt(atMs) }
  const snapshots = appsAt(trace, moment.ordinal).filter(isTarget)
  const stateById = new Map(snapshots.map((snapshot) => [snapshot.point.id, appStateAt(moment, snapshot)]))
  const refusals = refusalsById(words, branch, appIds, updateMs)
  const outcomes = appIds
    .filter((id) => !refusals.has(id))
    .map((id): AppOutcome => {
      const app = stateById.get(id) ?? null
      const cause =
        (settled || isLive) && !isDeployed({ app })
          ? causeText(
              words,
              moment,
              history.workloads.find((one) => one.id === id && isTarget(one)),
            )
          : null
      return { id, app, cause, upgrade: upgradeById.get(id) ?? null }
    })
  return { outcomes, refusals: [...refusals.values()], settled, atMs }
}

const lastRecordMs = (trace: TraceStore): number => trace.at[trace.count - 1] ?? 0

/** Asks the worker for more trace records. Returns true once they reach `untilMs` or the run ends. */
function useSimulatedUntil(untilMs: number): boolean {
  const { opener } = useApp()
  const branch = useGrowingBranch()
  const isDone = isSimulatedPast(branch, untilMs)
  useEffect(() => {
    const waiting = new AbortController()
    void waitForRecords(opener.writer, { atMs: untilMs }, { signal: waiting.signal })
    return () => waiting.abort()
  }, [opener, branch.epoch, untilMs])
  return isDone
}
