/** A real cluster as read from a dump (a master's saved `/state` or similar), before it becomes a scenario. */
import type { Fields } from '#base/json.ts'
import type { Resources } from '../../resources.ts'
import type { Domain } from '../../scenario/types.ts'

export interface DumpedAgent {
  readonly id: string
  readonly hostname: string
  /** Total resources, with the roles of reservations. */
  readonly total: Resources
  /** Dynamically reserved part of `total`. */
  readonly reserved: Resources
  /** Used resources by name only; null if the dump does not contain them. */
  readonly used: Resources | null
  readonly attributes: Readonly<Record<string, string>>
  readonly domain: Domain | null
  readonly active: boolean
  readonly deactivated: boolean
  readonly draining: boolean
  /** Frameworks that a summary lists for the agent. */
  readonly frameworkIds: readonly string[]
}

export interface DumpedTask {
  readonly id: string
  readonly name: string
  readonly agentId: string
  /** Id of the executor; empty for a command task. */
  readonly executorId: string
  readonly state: string
  readonly resources: Resources
  readonly role: string
  readonly image: string
}

/** A running task, with the resources that the import has assigned to it on its agent. */
export interface HeldTask {
  readonly task: DumpedTask
  /** Resources of the task with the roles of their reservations. */
  readonly held: Resources
  /** Likewise, of its executor if the dump lists one. */
  readonly executor: Resources
}

export interface DumpedExecutor {
  readonly id: string
  /** Whether the executor is Mesos' own for task groups. */
  readonly isDefault: boolean
  readonly agentId: string
  readonly resources: Resources
  readonly role: string
}

export interface DumpedFramework {
  readonly id: string
  readonly name: string
  readonly roles: readonly string[]
  readonly capabilities: readonly string[]
  readonly active: boolean
  readonly failoverTimeoutMs: number
  readonly checkpoint: boolean
  readonly tasks: readonly DumpedTask[]
  /** Ids of tasks on unreachable agents; these tasks are not simulated. */
  readonly unreachable: readonly string[]
  readonly executors: readonly DumpedExecutor[]
}

export interface DumpedCluster {
  readonly name: string
  readonly agents: readonly DumpedAgent[]
  readonly frameworks: readonly DumpedFramework[]
  readonly flags: Fields
  readonly domain: Domain | null
}
