/** The mutable storage behind a `History` (types.ts). The writers in this folder append to it as the trace is read. */
import { CutLinks } from './links.ts'
import type {
  Component,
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
  readonly byAgent = new Map<string, Task[]>()
  readonly byAccept = new Map<number, Task[]>()
  readonly byId = new Map<string, Task[]>()
  /** Without the executors that have the id of their task. */
  readonly byExecutor = new Map<string, Task[]>()
  /** Names of outside schedulers' frameworks, by id. */
  readonly names = new Map<string, string>()
  readonly components: Component[] = []
  readonly actions: UserAction[] = []
  readonly allocations: RecordStamp[] = []
  readonly links = new CutLinks()
  readonly maintenance = new Map<string, MaintenanceStep[]>()
  readonly events: HistoryEvent[] = []
  readonly processChanges: ProcessChange[] = []
  /** The record that is being read, and its time. */
  ordinal = 0
  atMs = 0

  frameworkName(id: string): string {
    return this.names.get(id) ?? id
  }
}
