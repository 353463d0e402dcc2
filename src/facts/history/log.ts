/** The mutable storage behind a `History` (types.ts). The writers in this folder append to it as the trace is read. */
import { partitionPoint } from '#base/search.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { CutLinks } from './links.ts'
import { stepAt } from './steps.ts'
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

/** The record of a task's ACCEPT. A task that ran before the scenario began has none, so we use its first step. */
function launchOrdinalOf(task: Task): number {
  return task.acceptOrdinal >= 0 ? task.acceptOrdinal : (task.steps[0]?.ordinal ?? 0)
}

/** The tasks of a list that were launched up to a record. Lists are in order of launch. */
export function launchedUntil(tasks: readonly Task[] | undefined, ordinal: number): readonly Task[] {
  if (!tasks) return []
  const count = partitionPoint(0, tasks.length, (index) => launchOrdinalOf(tasks[index] as Task) <= ordinal)
  return count === tasks.length ? tasks : tasks.slice(0, count)
}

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

  /** A machine's key is `ID`, or `ID~FRAMEWORK` if another framework has taken the id. The id itself may contain a `~`. */
  parseKey(key: string): { readonly id: string; readonly framework?: string } {
    const tildeIndex = key.lastIndexOf('~')
    if (tildeIndex < 0) return { id: key }
    const framework = this.frameworkIdOfName(key.slice(tildeIndex + 1))
    return this.frameworkKinds.has(framework) ? { id: key.slice(0, tildeIndex), framework } : { id: key }
  }

  tasksOfExecutor(id: string, ordinal: number): readonly Task[] {
    return launchedUntil(this.tasksByExecutor.get(id) ?? this.tasksById.get(id), ordinal)
  }

  liveTasksOfExecutor(agent: string, key: string, ordinal: number): Task[] {
    const { id, framework } = this.parseKey(key)
    const tasks = this.tasksOfExecutor(id, ordinal).filter(
      (task) => task.agent === agent && task.executor === id && stepAt(task.steps, ordinal)?.state !== 'ended',
    )
    const owner = framework ?? tasks[0]?.framework
    return tasks.filter((task) => task.framework === owner)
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
