/** The result of the checks in this folder, each of which looks for one reason why a workload waits. */
import type { Why } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'

/** The first obstacle that keeps an instance from serving, with names and amounts for its sentence. */
export interface Cause {
  readonly why: Why
  readonly facts: WhyFacts
  /** Start of the cause in virtual ms, if the app's own timeline does not show it. */
  readonly since?: number
}

interface Instance {
  readonly task: string
  readonly agent: string
}

/**
 * The only source of `count`, so that it is always the length of a list of tasks. The cause describes `instances`, and
 * only counts the rest of `awaited`.
 */
export function countedTasks(instances: readonly Instance[], awaited: readonly Instance[] = []): WhyFacts {
  const agents = [...new Set(instances.map(({ agent }) => agent))].sort()
  const described = new Set(instances)
  const alsoOn = awaited.filter((one) => !described.has(one)).map(({ agent }) => agent)
  return {
    count: instances.length,
    tasks: instances.map(({ task }) => task),
    ...(agents.length > 1 && { agents }),
    ...(alsoOn.length > 0 && { alsoOn }),
  }
}

/** The result of the first check that finds a cause. */
export function firstCause<A extends unknown[]>(checks: readonly ((...args: A) => Cause | null)[], ...args: A) {
  return checks.reduce<Cause | null>((found, check) => found ?? check(...args), null)
}
