/** Parts of a scenario that its lists do not contain, such as agents added by actions. */
import type { Scenario } from '#model/scenario/types.ts'

/** Ids of agents that actions add up to a virtual time. */
export function addedAgents(scenario: Scenario, at: number): readonly string[] {
  return scenario.actions.flatMap((action) => (action.do === 'addAgent' && action.atMs <= at ? [action.agent.id] : []))
}

/** More frameworks than these make a busy cluster, in which no single share matters. */
const MAX_RIVALS = 8

/** Whether a few frameworks want resources: two or more that have tasks, hoard offers or are given work. */
export function hasRivals({ frameworks, actions }: Scenario): boolean {
  if (frameworks.length < 2 || frameworks.length > MAX_RIVALS) return false
  const rivals = frameworks.filter(
    (spec) =>
      spec.kind === 'hoarder' ||
      (spec.kind === 'batch' && spec.tasks.length > 0) ||
      actions.some((action) => 'framework' in action && action.framework === spec.id),
  )
  return rivals.length > 1
}

/** Ids of the frameworks of a kind. */
export function frameworksOf(scenario: Scenario, kind: string): readonly string[] {
  return scenario.frameworks.flatMap((framework) => (framework.kind === kind ? [framework.id] : []))
}
