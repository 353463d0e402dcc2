/** The mutable storage behind a `History` (types.ts). The writers in this folder append to it as the trace is read. */
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { CutLinks } from './links.ts'
import type {
  Component,
  DownloadWait,
  HistoryEvent,
  MaintenanceStep,
  ProcessChange,
  RecordStamp,
  Task,
  UserAction,
  Workload,
} from './types.ts'

/** The writer's view of a type whose lists grow. */
export type Appendable<T> = { readonly [K in keyof T]: T[K] extends readonly (infer Item)[] ? Item[] : T[K] }

export class HistoryLog {
  readonly workloads: Workload[] = []
  readonly tasks: Task[] = []
  readonly tasksByAgent = new Map<string, Task[]>()
  readonly tasksByAcceptOrdinal = new Map<number, Task[]>() // By the trace index of the ACCEPT that launched them.
  readonly tasksById = new Map<string, Task[]>() // An id can be used more than once.
  /** Omits an executor whose id is that of its task, since `tasksById` covers it. */
  readonly tasksByExecutor = new Map<string, Task[]>()
  readonly downloadWaits: DownloadWait[] = []
  readonly downloadWaitsByTask = new Map<Task, DownloadWait[]>()
  /** The scenario's agents and frameworks, by id. */
  readonly agentIds = new Set<string>()
  readonly frameworkKinds = new Map<string, FrameworkSpec['kind']>()
  /** Framework names of external schedulers (real programs connected to the simulated master), by id. */
  readonly subscribedNames = new Map<string, string>()
  readonly components: Component[] = []
  readonly actions: UserAction[] = []
  readonly allocations: RecordStamp[] = []
  readonly links = new CutLinks() // Network partitions.
  readonly maintenance = new Map<string, MaintenanceStep[]>() // By agent id.
  readonly events: HistoryEvent[] = []
  readonly processChanges: ProcessChange[] = []
  /** The index of the trace record that is being read, and its time. */
  ordinal = 0
  atMs = 0

  /** The master knows an external scheduler's framework by its subscribed name, and any other by its id. */
  frameworkName(id: string): string {
    return this.subscribedNames.get(id) ?? id
  }

  /** The inverse of `frameworkName`. */
  frameworkIdOfName(name: string): string {
    if (this.frameworkKinds.has(name)) return name
    return [...this.subscribedNames.keys()].findLast((id) => this.subscribedNames.get(id) === name) ?? name
  }

  /** Only an external framework has a name that is not an id. */
  frameworkKind(name: string): FrameworkSpec['kind'] {
    return this.frameworkKinds.get(name) ?? 'external'
  }

  /** Null for any other id, such as that of the client. */
  componentKind(id: string): Component['kind'] | null {
    if (id === 'master') return 'master'
    if (this.agentIds.has(id)) return 'agent'
    return this.frameworkKinds.has(id) ? 'scheduler' : null
  }
}
