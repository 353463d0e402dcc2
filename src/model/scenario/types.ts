/**
 * A scenario, version 1, with all defaults filled in. `parse.ts` creates it from the user's document; `print.ts`
 * prints documents. Durations are virtual milliseconds. `Parsed<typeof X>` is the type that the schema X parses to, and
 * `about.ts` explains each key.
 */
import type { CodedError } from '../errors/coded.ts'
import type { AgentSpec, EXECUTOR, RUNNING_TASK } from './agent.ts'
import type { Action } from './document.ts'
import type { FrameworkSpec, SpecOf, TASK } from './framework.ts'
import type { domain } from './leaves.ts'
import type { MASTER } from './master.ts'
import type { Parsed } from './shape.ts'
import type { ROLE, ScenarioRead } from './table.ts'

export type { ActionName } from '../actions/actions.ts'
export type { AgentSpec } from './agent.ts'
export type { Action, ActionOf } from './document.ts'
export type { FrameworkSpec, MarathonSpec } from './framework.ts'
export type { Span } from './shape.ts'

export type Domain = Parsed<ReturnType<typeof domain>>
export type MasterFlags = Parsed<typeof MASTER>
export type RoleRules = Parsed<typeof ROLE>
/** An executor or a task that already runs on an agent when the scenario begins. */
export type RunningExecutor = Parsed<typeof EXECUTOR>
export type RunningTask = Parsed<typeof RUNNING_TASK>
export type BatchSpec = SpecOf<'batch'>
export type HoarderSpec = SpecOf<'hoarder'> // A framework that holds on to its offers.
export type BcsSpec = SpecOf<'bcs'> // Tencent's BCS framework.

/** Tasks of a batch framework: `id-0` … `id-(count-1)`, or a single task `id` without a count. */
export type TaskSpec = Parsed<typeof TASK>

export interface Scenario extends Omit<ScenarioRead, 'agents' | 'frameworks'> {
  /** Agents with `count` unfolded: `node-1`, `node-2`, … */
  readonly agents: readonly AgentSpec[]
  readonly frameworks: readonly FrameworkSpec[]
  /**
   * Sorted by `atMs`; actions of the same millisecond keep the document's order. The `count` of an added agent is
   * unfolded.
   */
  readonly actions: readonly Action[]
}

/** An error in the user's document: its path, such as `/agents/0/resources`, and a message. */
export interface ParseIssue {
  readonly path: string
  /** In English. */
  readonly message: string
  /** Code and parameters of the message. Not enumerable, so absent after copying. */
  readonly cause?: CodedError
}
