/** The maintenance that operators have scheduled for agents' machines. */
import type { WhyFacts } from '#model/whyFacts.ts'
import type { MarathonSpec } from '#model/scenario/types.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { MaintenanceStep } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'

const NONE = { window: null, isDown: false }

export function maintenanceOf(moment: TraceMoment, agent: string): Pick<MaintenanceStep, 'window' | 'isDown'> {
  const steps = historyOf(moment).maintenance.get(agent)
  return (steps && stepAt(steps, moment.ordinal)) ?? NONE
}

/** The values for the sentence about an agent's maintenance window. `how` selects a variant of that sentence. */
export function windowFacts(moment: TraceMoment, agent: string): WhyFacts {
  const [fromMs = 0, untilMs = Infinity] = maintenanceOf(moment, agent).window ?? []
  return { fromMs, ...(untilMs < Infinity && { untilMs }), ...(fromMs > moment.at && { how: 'soon' }) }
}

/** Marathon avoids an agent during maintenance and for `drainingSeconds` before. Source: Availability.scala. */
export function isAvoidedForMaintenance(moment: TraceMoment, agent: string, { flags }: MarathonSpec): boolean {
  const window = flags.maintenanceMode ? maintenanceOf(moment, agent).window : null
  if (window === null) return false
  const [startMs, endMs] = window
  return moment.at > startMs - flags.drainingSeconds * 1000 && moment.at <= endMs
}
