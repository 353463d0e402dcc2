/**
 * A scenario as the user writes it: JSON in which keys with a default may be absent. Edits, files and links use this
 * form; `parse.ts` fills in the defaults for the simulator. `Written<S>` is the JSON type that the schema S accepts.
 */
import type { ActionKeys, ActionName } from '../actions/actions.ts'
import type { AGENT, EXECUTOR, RUNNING_TASK } from './agent.ts'
import type { DocumentOf, ParsedFramework, TASK } from './framework.ts'
import type { Written } from './shape.ts'
import type { ROLE, SCENARIO } from './table.ts'

export type ScenarioDocument = Written<typeof SCENARIO>

export type RoleDocument = Written<typeof ROLE>
export type AgentDocument = Written<typeof AGENT>
export type ExecutorDocument = Written<typeof EXECUTOR>
export type RunningDocument = Written<typeof RUNNING_TASK>
export type TaskDocument = Written<typeof TASK>
export type FrameworkDocument = DocumentOf<ParsedFramework['kind']>
export type MarathonDocument = DocumentOf<'marathon'>
export type BcsDocument = DocumentOf<'bcs'>

/** A JSON object of the user that another parser reads: Marathon's or the BCS scheduler's. */
export type JsonDocument = Readonly<Record<string, unknown>>

/** One kind of action with its keys; narrow an `Action` by its `do`. */
export type ActionOf<A extends ActionName> = { readonly atMs: number; readonly do: A } & ActionKeys[A] & {
    readonly [key: string]: unknown
  }

/**
 * A timed user action or fault, checked by `parse.ts` and kept in the document's form (keys in canonical order,
 * defaults omitted), so that its record shows the user's own text. `action.ts` parses the agents and tasks in it.
 */
export type Action = { [A in ActionName]: ActionOf<A> }[ActionName]
