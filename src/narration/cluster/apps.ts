/** Reads the snapshots (points) that schedulers record of their apps. An ordinal is the index of a trace record. */
import type { AppPoint } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { appAt, type AppSnapshot, appsAt } from '#facts/trace/seriesIndex.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

/** Apps, pods and processes at a record, without those that were destroyed. */
export function existingApps(trace: TraceStore, ordinal: number): readonly AppSnapshot[] {
  return appsAt(trace, ordinal).filter(({ point }) => point.gone !== true)
}

/** The app's latest snapshot, including its definition; null if there is none. */
export function appPointOf({ trace, ordinal }: TraceMoment, { framework, app }: Owner): AppPoint | null {
  return app === null ? null : (appAt(trace, framework, app, ordinal)?.point ?? null)
}

/** Docker image of an app, or null. */
export function imageOf(moment: TraceMoment, owner: Owner): string | null {
  const document = appPointOf(moment, owner)?.app as { container?: { docker?: { image?: string } } } | undefined
  return document?.container?.docker?.image ?? null
}
