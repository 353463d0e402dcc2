/** Finds the app that the user is most likely to ask about. */
import { appsAt } from '#derive/panels/seriesIndex.ts'
import { isLooping } from '#derive/why/failures.ts'
import { instancesOf, troubleOf } from '#derive/why/instances.ts'
import type { WhyContext } from '#derive/why/moment.ts'

/** A successful launch takes less time than this. */
const LONG_MS = 6000

/** Id of the first app that has waited long for an offer or is in trouble; null if there is none. */
export function longWait(moment: WhyContext): string | null {
  const { trace, ordinal, at } = moment
  const found = appsAt(trace, ordinal).find((app) => {
    const { point, framework } = app
    if (point.gone === true || point.wanted === 0) return false
    const waits = point.queued > 0 && at - (point.since ?? at) > LONG_MS
    return waits || isLooping(moment, app) || troubleOf(moment, framework, instancesOf(moment, app)) !== null
  })
  return found?.point.id ?? null
}
