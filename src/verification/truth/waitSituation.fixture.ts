/** What the checks of a wait's facts share. */
import type { Why } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import type { World } from './world.fixture.ts'

export interface Situation {
  readonly world: World
  readonly why: Why
}

type Field = keyof WhyFacts
export type Context = Situation & { readonly facts: WhyFacts }
export type Value<F extends Field> = NonNullable<WhyFacts[F]>

/** `corrupt` gets the true value, and only for facts that have the field. */
export function check<F extends Field>(
  field: F,
  holds: (value: Value<F>, context: Context) => boolean,
  corrupt: (value: Value<F>, context: Context) => Value<F> | undefined,
) {
  return {
    holds: (facts: WhyFacts, state: Situation) =>
      facts[field] === undefined || holds(facts[field], { ...state, facts }),
    corrupt: (facts: WhyFacts, state: Situation) =>
      facts[field] === undefined ? undefined : corrupt(facts[field], { ...state, facts }),
  }
}

export const other = (): string => 'something-else'
export const names = (list: string): readonly string[] => list.split(', ')

export const recordOf = ({ master }: World, agent = '') => master?.agentsByName.get(agent)
export const frameworkOf = ({ view }: World, id: string) => view.scenario.frameworks.find((one) => one.id === id)

export const hasNoFailover = ({ world: { view, workload } }: Context): boolean =>
  view.scenario.frameworks.some(
    (spec) =>
      spec.id === workload.framework &&
      (spec.kind === 'marathon' ? spec.flags : spec.kind === 'batch' ? spec : null)?.failoverTimeoutMs === 0,
  )

export const appOf = ({ marathon, workload }: World) => marathon?.store.apps.get(workload.id)?.app

/** Whether `ms` is the value of the setting behind the wait. */
export function isTrueDuration(ms: number, { world, why, facts: { how } }: Context): boolean {
  const app = appOf(world)
  if (why === 'Unhealthy') {
    const checks = app?.pod?.containers.map(({ healthCheck }) => healthCheck) ?? app?.healthChecks ?? []
    return checks.some((one) => one?.intervalSeconds === ms / 1000)
  }
  if (how === 'missed') return ms === world.view.scenario.master.agentReregisterTimeoutMs
  if (how === 'expires') return ms === world.view.scenario.master.offerTimeoutMs
  if (how === 'slow') return ms === frameworkOf(world, world.workload.framework)?.callbackMs
  const strategy = app?.unreachableStrategy
  return typeof strategy === 'object' && ms === strategy.inactiveAfterSeconds * 1000
}

/** A flag is corrupted by setting it where it is missing, in a situation that surely does not have it. */
export function flag(field: Field, holds: (context: Context) => boolean, isSurelyFalse: (context: Context) => boolean) {
  return {
    holds: (facts: WhyFacts, state: Situation) => facts[field] === undefined || holds({ ...state, facts }),
    corrupt: (facts: WhyFacts, state: Situation) =>
      (facts[field] === undefined && isSurelyFalse({ ...state, facts })) || undefined,
  }
}
