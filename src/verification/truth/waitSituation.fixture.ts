/** What the checks of a wait's facts share. */
import type { Why } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import type { World } from './world.fixture.ts'

export interface Situation {
  readonly world: World
  readonly why: Why
}

export type Field = keyof WhyFacts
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
