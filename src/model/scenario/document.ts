/**
 * A scenario as the user writes it: JSON in which keys with a default may be absent. Edits, files and links use this
 * form; `parse.ts` converts it to the kernel's form.
 */
import type { ActionKeys, ActionName } from '../actions/actions.ts'
import type { OfferConstraints } from '../offerConstraints.ts'
import type {
  AgentFlags,
  Capability,
  Domain,
  ExecutorType,
  LocalText,
  MarathonFlags,
  MasterFlags,
  RunningState,
  Span,
  TaskSpec,
} from './settings.ts'

type Optional<T> = { readonly [K in keyof T]?: T[K] }

/** Flags that a document may also write in Mesos' own text format. */
type MasterDocument = Optional<
  Omit<
    MasterFlags,
    | 'minAllocatableResources'
    | 'fairSharingExcludedResourceNames'
    | 'agentRemovalRateLimit'
    | 'recoveryAgentRemovalLimit'
  >
> & {
  readonly minAllocatableResources?: string | readonly string[]
  readonly fairSharingExcludedResourceNames?: string | readonly string[]
  readonly agentRemovalRateLimit?: string | { readonly count: number; readonly perMs: number } | null
  readonly recoveryAgentRemovalLimit?: string
}

export interface RoleDocument {
  readonly weight?: number
  readonly quota?: { readonly guarantees?: string; readonly limits?: string } | null
}

export interface AgentDocument {
  readonly id: string
  readonly count?: number
  readonly resources?: string
  readonly attributes?: Readonly<Record<string, string>>
  readonly domain?: Domain | null
  readonly startAtMs?: number
  readonly containerLaunchMs?: Span | number
  readonly imagePullMs?: Span | number
  readonly fetchMs?: Span | number
  readonly flags?: Optional<AgentFlags>
  readonly agentId?: string | null
  readonly hostname?: string | null
  readonly reserved?: string
  readonly executors?: readonly ExecutorDocument[]
  readonly tasks?: readonly RunningDocument[]
}

/** An executor that runs on the agent from the start. */
export interface ExecutorDocument {
  readonly id: string
  readonly framework: string
  readonly resources?: string
  readonly role?: string | null
  readonly type?: ExecutorType
}

/** A task that runs on the agent from the start. */
export interface RunningDocument {
  readonly id: string
  readonly framework: string
  readonly name?: string | null
  readonly resources?: string
  readonly role?: string | null
  readonly executor?: string | null
  readonly state?: RunningState
  readonly image?: string | null
}

export type TaskDocument = Optional<Omit<TaskSpec, 'id'>> & { readonly id: string }

interface CommonDocument {
  readonly id: string
  readonly role?: string
  readonly roles?: readonly string[]
  readonly suppressedRoles?: readonly string[]
  readonly capabilities?: readonly Capability[] | null
  readonly startAtMs?: number
  readonly stopAtMs?: number | null
  readonly callbackMs?: number
  readonly name?: string | null
}

export interface MarathonDocument extends CommonDocument {
  readonly kind: 'marathon'
  readonly frameworkId?: string | null
  readonly asImplemented?: boolean
  readonly flags?: Optional<Omit<MarathonFlags, 'enableFeatures'>> & {
    readonly enableFeatures?: string | readonly string[]
    readonly suppressOffers?: boolean
    readonly mesosRole?: string
  }
  readonly apps?: readonly ForeignDocument[]
  readonly pods?: readonly ForeignDocument[]
}

export interface BatchDocument extends CommonDocument {
  readonly kind: 'batch'
  readonly frameworkId?: string | null
  readonly api?: 'v0' | 'v1'
  readonly checkpoint?: boolean
  readonly failoverTimeoutMs?: number
  readonly refuseMs?: number
  readonly onDone?: 'teardown' | 'disconnect' | null
  readonly executor?: 'command' | 'custom'
  readonly requestResources?: string | null
  readonly messageToExecutor?: string | null
  readonly offerFilters?: Readonly<Record<string, string | readonly string[]>>
  readonly offerConstraints?: OfferConstraints
  readonly tasks?: readonly TaskDocument[]
}

export interface HoarderDocument extends CommonDocument {
  readonly kind: 'hoarder'
}

export interface BcsDocument extends CommonDocument {
  readonly kind: 'bcs'
  readonly asImplemented?: boolean
  readonly flags?: { readonly daemonCheckPhaseMs?: number | null }
}

/** A JSON object of the user that another parser reads: Marathon's or the BCS scheduler's. */
export type ForeignDocument = Readonly<Record<string, unknown>>

/** A framework whose scheduler is an external program; its calls are actions. */
export interface ExternalDocument extends CommonDocument {
  readonly kind: 'external'
}

export type FrameworkDocument = MarathonDocument | BatchDocument | HoarderDocument | BcsDocument | ExternalDocument

/** One kind of action with its keys; narrow an `Action` by its `do`. */
export type ActionOf<A extends ActionName> = { readonly atMs: number; readonly do: A } & ActionKeys[A] & {
    readonly [key: string]: unknown
  }

/**
 * A timed user action or fault, checked by `parse.ts` and kept in the document's form (keys in canonical order,
 * defaults omitted), so that its record shows the user's own text. `action.ts` parses the agents and tasks in it.
 */
export type Action = { [A in ActionName]: ActionOf<A> }[ActionName]

export interface ScenarioDocument {
  readonly version: 1
  readonly title?: LocalText
  readonly seed?: number
  readonly master?: MasterDocument
  readonly network?: {
    readonly latencyMs?: Span | number
    readonly links?: readonly { readonly between: readonly [string, string]; readonly latencyMs: Span | number }[]
  }
  readonly roles?: Readonly<Record<string, RoleDocument>>
  readonly agents: readonly AgentDocument[]
  readonly frameworks: readonly FrameworkDocument[]
  readonly actions?: readonly Action[]
  readonly untilMs?: number | null
}
