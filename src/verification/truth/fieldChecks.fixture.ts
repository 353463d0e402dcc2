/** The frame of the tables that check each field of a typed fact against the simulator's own state. */

interface FieldCheck<Fact, State, Value> {
  readonly holds: (fact: Fact, state: State) => boolean
  /** A false value of the field, which `holds` must reject; undefined if this fact offers none. */
  readonly corrupt: (fact: Fact, state: State) => Value | undefined
}

/** There is no default: `falseFields` reports a new field until it has its check. */
export type FieldChecks<Fact, State> = {
  readonly [Field in Exclude<keyof Fact, 'kind'>]-?: FieldCheck<Fact, State, Fact[Field]>
}

export interface Sample<Fact, State> {
  readonly fact: Fact
  readonly state: State
}

function entriesOf<Fact, State>(table: FieldChecks<Fact, State>) {
  return Object.entries<FieldCheck<Fact, State, unknown>>(table)
}

/** The fields that are false, or that have no check. */
export function falseFields<Fact extends object, State>(table: FieldChecks<Fact, State>, fact: Fact, state: State) {
  const unchecked = Object.keys(fact).filter((field) => field !== 'kind' && !(field in table))
  return [...unchecked, ...entriesOf(table).flatMap(([field, { holds }]) => (holds(fact, state) ? [] : field))]
}

/** The fields whose check accepts a corrupted value in one of the samples, or that no sample could corrupt. */
export function uncaughtFields<Fact extends object, State>(
  table: FieldChecks<Fact, State>,
  samples: readonly Sample<Fact, State>[],
): readonly string[] {
  return entriesOf(table).flatMap(([field, { holds, corrupt }]) => {
    const verdicts = samples.flatMap(({ fact, state }) => {
      const value = corrupt(fact, state)
      return value === undefined ? [] : holds({ ...fact, [field]: value }, state)
    })
    return verdicts.length === 0 || verdicts.includes(true) ? field : []
  })
}
