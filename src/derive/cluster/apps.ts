/** The schedulers' view of their apps, decoded once for each point. */
import { appSeries, type AppPoint } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import type { Owner } from '../overview/chapter.ts'
import { appAt } from '../panels/seriesIndex.ts'
import type { WhyContext } from '../why/moment.ts'

const decoded = new WeakMap<Series, { readonly point: number | undefined; readonly app: AppPoint | null }>()

/** With the app's document; null if the app does not exist. */
export function appPointOf({ trace, ordinal }: WhyContext, { framework, app }: Owner): AppPoint | null {
  const series = app === null ? undefined : trace.series.get(appSeries(framework, app))
  if (!series || app === null) return null
  const point = series.points[trace.pointAt(series, ordinal)]
  const known = decoded.get(series)
  if (known && known.point === point) return known.app
  const found = appAt(trace, framework, app, ordinal)?.point ?? null
  decoded.set(series, { point, app: found })
  return found
}

/** Docker image of an app, or null. */
export function imageOf(moment: WhyContext, owner: Owner): string | null {
  const document = appPointOf(moment, owner)?.app as { container?: { docker?: { image?: string } } } | undefined
  return document?.container?.docker?.image ?? null
}
