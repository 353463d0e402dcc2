/** Finds the periods for the measure `waits(/app)` of a sweep. */
import type { AppPoint } from '#model/trace/series.ts'
import type { TraceStore, Series } from '#model/trace/store.ts'

interface Period {
  readonly fromMs: number
  readonly ms: number
  /** The record at which the period ends, or the last one of the run. */
  readonly ordinal: number
}

/** Whether the arguments of `waits` name an app. The leading slash of a Marathon id may be left out. */
export function namesApp([app, framework]: readonly string[], owner: string, id: string): boolean {
  return (id === app || id === `/${app}`) && owner === (framework ?? owner)
}

/** The recorded states of an app, under one framework or each that has it. They are named `app/<framework>/<app id>`. */
export function seriesOfApp(trace: TraceStore, args: readonly string[]): readonly Series[] {
  return [...trace.series.values()].filter(({ name }) => {
    const [, owner, id] = /^app\/([^/]+)\/(.*)/.exec(name) ?? []
    return owner !== undefined && id !== undefined && namesApp(args, owner, id)
  })
}

/** Periods in which fewer instances run than are wanted. The released measure ignores health and versions. */
export function periodsBelowWanted(trace: TraceStore, series: Series): readonly Period[] {
  const periods: Period[] = []
  let fromMs: number | null = null
  for (const [index, atMs] of series.timesMs.entries()) {
    const app = trace.pointBody(series, index) as AppPoint | null
    if (app && app.running < app.wanted) fromMs ??= atMs
    else if (fromMs !== null) {
      periods.push({ fromMs, ms: atMs - fromMs, ordinal: series.ordinals[index] as number })
      fromMs = null
    }
  }
  const lastOrdinal = trace.count - 1
  if (fromMs !== null) periods.push({ fromMs, ms: (trace.at[lastOrdinal] as number) - fromMs, ordinal: lastOrdinal })
  return periods
}
