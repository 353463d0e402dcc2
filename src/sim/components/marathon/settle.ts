/** After each event Marathon settles: it does, once, the follow-up work that the event's effects have requested. */
import type { Effect, Effects } from '../../kernel/definition.ts'
import { withSameEventTypes } from '../../kernel/handlers.ts'
import type { MarathonApi } from './data.ts'
import { sendReviveOrSuppress } from './revive.ts'
import { recordNextRevives } from './reviveForecast.ts'
import { noteChangedApps } from './causes.ts'
import { markAppsAwaitingTokens, writeAppPoints } from './appSeries.ts'
import * as timers from './timers.ts'

/** Runs scale checks, revives or suppresses offers, arms periodic timers, and writes to the trace. */
export function settle(api: MarathonApi): void {
  api.data.effectDepth += 1 // Keeps the effects that this work causes from settling again.
  timers.runRequestedScaleChecks(api)
  sendReviveOrSuppress(api)
  recordNextRevives(api)
  timers.armTimersWithWork(api)
  markAppsAwaitingTokens(api.data)
  noteChangedApps(api)
  writeAppPoints(api)
  api.data.effectDepth -= 1
}

/**
 * Wraps effects so that `settle` runs once after the outermost one; effects nest when one sends an event to another
 * machine. `settle` is triggered by an event, so that its timers belong to Marathon's main machine, not to a child.
 */
export function followedBySettle(effects: Effects<MarathonApi>): Effects<MarathonApi> {
  const wrapped = Object.entries(effects).map(([name, run]) => {
    const effect: Effect<MarathonApi> = (api, event) => {
      const { data } = api
      data.effectDepth += 1
      run(api, event)
      data.effectDepth -= 1
      if (data.effectDepth === 0) api.sendEvent(data.id, { type: 'settle' })
    }
    // The wrapper declares the same messages as the effect that it wraps.
    return [name, withSameEventTypes(run, effect)] as const
  })
  return Object.fromEntries(wrapped)
}
