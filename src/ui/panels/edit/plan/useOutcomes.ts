/**
 * Simulates ahead of the cursor to find out what becomes of each imported app. The outcomes are read at the horizon: a
 * minute after the last submit, or when the upgrades end of the running apps that the import has `changed`.
 */
import { appsAt } from '#derive/trace/seriesIndex.ts'
import { historyOf } from '#derive/history/history.ts'
import { type Upgrade, measureUpgrade } from '#derive/history/service.ts'
import { type AppState, appStateAt, classifyAppStatus } from '#derive/history/appState.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { ImportPlan } from '#store/links/importPlan.ts'
import { useEffect } from 'react'
import { useApp, useGrowingBranch, useSession, useWords } from '../../../widgets/context.ts'
import { causeText } from '../../inspect/apps/causeText.ts'

/** Virtual ms after the last submit by which images are pulled and health checks have passed. */
const HORIZON_MS = 60_000
/** Limit for rolling upgrades, which replace one instance after the other. */
const UPGRADE_HORIZON_MS = 900_000
const RECORDS_AT_ONCE = 20_000

const lastRecordMs = (trace: TraceStore): number => trace.at[trace.count - 1] ?? 0

/** The horizon moves as the simulation finds that an upgrade starts or ends. */
function outcomeHorizonMs(upgrades: readonly (Upgrade | null)[], changedAtMs: number, lastSubmitMs: number): number {
  const upgradeEnds = upgrades.map((upgrade) => {
    if (upgrade === null) return changedAtMs // Not started.
    if (upgrade.tookMs === null) return lastSubmitMs + UPGRADE_HORIZON_MS // Not finished.
    return changedAtMs + upgrade.tookMs
  })
  return Math.max(lastSubmitMs + HORIZON_MS, ...upgradeEnds)
}

/** Simulates the run up to the virtual ms `horizon`; returns false until then. */
function useSimulatedUntil(horizon: number): boolean {
  const { opener } = useApp()
  const { trace, halted, revision } = useGrowingBranch()
  const settled = halted !== null || lastRecordMs(trace) >= horizon
  // Asks again when records arrive (`revision`), and when the cursor moves, which resets the worker's target.
  const cursor = useSession((session) => (settled ? null : session.cursor))
  useEffect(() => {
    if (!settled) opener.writer.lookAhead.simulateUpTo(trace.count + RECORDS_AT_ONCE)
  }, [opener, trace, settled, revision, cursor])
  return settled
}

export interface AppOutcome {
  readonly id: string
  /** Null if Marathon does not know the app. */
  readonly app: AppState | null
  /** Why it waits, in a few words, if that is known. */
  readonly cause: string | null
  /** The upgrade of an app that was already running, else null. */
  readonly upgrade: Upgrade | null
}

/** Whether all wanted instances of an app run (none, if it is scaled to 0), and its deployment is over. */
export function isDeployed({ app }: Pick<AppOutcome, 'app'>): boolean {
  return app !== null && !app.counts.deploying && ['runs', 'stopped'].includes(classifyAppStatus(app))
}

/** `settled`: whether the simulation has reached the horizon. Until then the outcomes are provisional. */
export function useOutcomes({ apps, changed, changedAtMs }: ImportPlan) {
  const words = useWords()
  const { trace, scenario, document } = useGrowingBranch()
  const history = historyOf({ trace, scenario })
  const upgrades = new Map(
    history.workloads.filter(({ id }) => changed.has(id)).map((app) => [app.id, measureUpgrade(app, changedAtMs)]),
  )
  const horizon = outcomeHorizonMs([...upgrades.values()], changedAtMs, document.actions?.at(-1)?.atMs ?? 0)
  // The worker may be far beyond the horizon; the outcome must not depend on its speed.
  const at = Math.min(horizon, lastRecordMs(trace))
  const moment = { trace, scenario, at, ordinal: trace.ordinalAt(at) }
  const states = new Map(appsAt(trace, moment.ordinal).map((app) => [app.point.id, appStateAt(moment, app)]))
  const settled = useSimulatedUntil(horizon)
  const outcomes = apps.map((id) => {
    const app = states.get(id) ?? null
    const cause = settled && !isDeployed({ app }) ? causeText(words, moment, history.workload(id)) : null
    return { id, app, cause, upgrade: upgrades.get(id) ?? null }
  })
  return { outcomes, settled }
}
