/**
 * A scenario, version 1, with all defaults filled in. `parse.ts` creates it from the user's document; `print.ts`
 * prints documents. Durations are virtual milliseconds.
 */
import type { CodedError } from '../errors/coded.ts'
import type { OfferConstraints } from '../offerConstraints.ts'
import type { Resources } from '../resources.ts'
import type { Action, ForeignDocument } from './document.ts'
import type {
  AgentFlags,
  Capability,
  Domain,
  LocalText,
  MarathonFlags,
  MasterFlags,
  RunningExecutor,
  RunningTask,
  Span,
  TaskSpec,
} from './settings.ts'

export type { ActionName } from '../actions/actions.ts'
export type { Action, ActionOf } from './document.ts'
export type {
  AgentFlags,
  Capability,
  Domain,
  LocalText,
  MarathonFlags,
  MasterFlags,
  RunningExecutor,
  RunningTask,
  Span,
  TaskSpec,
} from './settings.ts'

export interface NetworkRules {
  readonly latencyMs: Span
  readonly links: readonly { readonly between: readonly [string, string]; readonly latencyMs: Span }[]
}

export interface RoleRules {
  readonly weight: number
  /** Amounts by name, all under `*`. A limit of 0 is an entry with `milli` 0; a missing name has no limit. */
  readonly quota: { readonly guarantees: Resources; readonly limits: Resources } | null
}

export interface AgentSpec {
  readonly id: string
  readonly resources: Resources
  readonly attributes: Readonly<Record<string, string>>
  readonly domain: Domain | null
  readonly startAtMs: number
  readonly containerLaunchMs: Span
  readonly imagePullMs: Span
  readonly fetchMs: Span
  readonly flags: AgentFlags
  /** Id that a master assigned before the scenario began, or null if the agent was never registered. */
  readonly agentId: string | null
  /** Hostname in the master's endpoints, or null if equal to the id. */
  readonly hostname: string | null
  /** Dynamic reservations, written like `resources` and taken from their unreserved part. */
  readonly reserved: Resources
  readonly executors: readonly RunningExecutor[]
  readonly tasks: readonly RunningTask[]
}

interface FrameworkBase {
  readonly id: string
  readonly roles: readonly string[]
  readonly suppressedRoles: readonly string[]
  /** Null for the defaults of the framework's kind. */
  readonly capabilities: readonly Capability[] | null
  readonly startAtMs: number
  readonly stopAtMs: number | null
  /** Duration of each callback in the scheduler's code. */
  readonly callbackMs: number
  /** Name in the master's endpoints, or null if equal to the id. */
  readonly name: string | null
}

interface Returning {
  /** Id that a master assigned before the scenario began, or null if the framework was never registered. */
  readonly frameworkId: string | null
}

export interface MarathonSpec extends FrameworkBase, Returning {
  readonly kind: 'marathon'
  /** Whether the scheduler has the faults of its last release instead of its documented behaviour. */
  readonly asImplemented: boolean
  /** Documents of apps that Marathon had stored before the scenario began. */
  readonly apps: readonly ForeignDocument[]
  /** Likewise, of pods. */
  readonly pods: readonly ForeignDocument[]
  readonly flags: MarathonFlags
}

export interface BatchSpec extends FrameworkBase, Returning {
  readonly kind: 'batch'
  readonly api: 'v0' | 'v1'
  readonly checkpoint: boolean
  readonly failoverTimeoutMs: number
  readonly refuseMs: number
  readonly onDone: 'teardown' | 'disconnect' | null
  readonly executor: 'command' | 'custom'
  /** Resources that the framework requests from the master after registration, which has no effect; null for none. */
  readonly requestResources: Resources | null
  /** Message to the framework's own executor when a task runs, which the executor sends back; null for none. */
  readonly messageToExecutor: string | null
  /** Minimum amounts by role, in place of the master's own list; an offer contains at least one of them. */
  readonly offerFilters: Readonly<Record<string, readonly string[]>>
  readonly offerConstraints: OfferConstraints
  readonly tasks: readonly TaskSpec[]
}

export interface HoarderSpec extends FrameworkBase {
  readonly kind: 'hoarder'
}

export interface BcsSpec extends FrameworkBase {
  readonly kind: 'bcs'
  readonly asImplemented: boolean
  readonly flags: { readonly daemonCheckPhaseMs: number | null }
}

export interface ExternalSpec extends FrameworkBase {
  readonly kind: 'external'
}

export type FrameworkSpec = MarathonSpec | BatchSpec | HoarderSpec | BcsSpec | ExternalSpec

export interface Scenario {
  readonly version: 1
  readonly title: LocalText
  /** uint32 */
  readonly seed: number
  readonly master: MasterFlags
  readonly network: NetworkRules
  readonly roles: Readonly<Record<string, RoleRules>>
  /** Agents with `count` unfolded: `node-1`, `node-2`, … */
  readonly agents: readonly AgentSpec[]
  readonly frameworks: readonly FrameworkSpec[]
  /**
   * Sorted by `atMs`; actions of the same millisecond keep the document's order. The `count` of an added agent is
   * unfolded.
   */
  readonly actions: readonly Action[]
  /** End of the run. Null if it continues as long as it is watched; the command `run` then uses its default end. */
  readonly untilMs: number | null
}

/** An error in the user's document: its path, such as `/agents/0/resources`, and a message. */
export interface ParseIssue {
  readonly path: string
  /** In English. */
  readonly message: string
  /** Code and parameters of the message. Not enumerable, so absent after copying. */
  readonly cause?: CodedError
}
