/** Helpers for defining a component: an XState machine plus its effects, the functions behind its action names. */
import { setup, type EventObject, type MetaObject, type SetupReturn, type MachineContext } from 'xstate'
import { must } from '#base/assert.ts'
import type { Api, Definition, SimEvent } from '../kernel/definition.ts'

/** Erases the type of the component's `Api`, which only its own effects need. */
export function defineComponent<A extends Api<unknown, never>>(definition: Definition<A>): Definition {
  return definition as unknown as Definition
}

/** What `setup` returns for a machine without actors, guards and delays. */
type MachineSetup<Table, Context extends object, Input> = SetupReturn<
  Context,
  SimEvent,
  {},
  {},
  Record<keyof Table & string, unknown>,
  {},
  never,
  string,
  Input,
  {},
  EventObject,
  MetaObject
>

/**
 * XState's `setup` for a machine whose action names are the keys of a table of effects: `setupMachine<typeof
 * EFFECTS>().createMachine(…)`. Guards, delays and assignments are added with `extend`.
 */
export function setupMachine<Table, Context extends object = MachineContext, Input = Context>() {
  return setup({}) as unknown as MachineSetup<Table, Context, Input> // -- XState looks up no implementation of an effect
}

/** Builds an `on` block in which each event runs the effect of the same name. */
export function sameNameTransitions<Name extends string>(effects: Readonly<Record<Name, unknown>>) {
  const entries = Object.keys(effects).map((name) => [name, { actions: name }])
  return Object.fromEntries(entries) as Record<Name, { readonly actions: Name }> // -- the keys are those of the table
}

/** The record of the child machine whose effect runs. The machine's context has the record's key as `id`. */
export function ownRecord<T>(api: Pick<Api<unknown>, 'id' | 'context'>, records: ReadonlyMap<string, T>): T {
  const { id } = api.context as { readonly id: string }
  return must(records.get(id), `${api.id} is in its component's data`)
}

/** For invariants: the first error that `check` finds in one of the items, or null. */
export function firstError<T>(items: Iterable<T>, check: (item: T) => string | null): string | null {
  for (const item of items) {
    const error = check(item)
    if (error !== null) return error
  }
  return null
}
