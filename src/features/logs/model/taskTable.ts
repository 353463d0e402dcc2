/** The tasks that logs have named so far, by task id, executor id and Marathon instance. */
import { getOrAdd } from '#base/collections.ts'
import type { LineMatch } from './matchLine.ts'
import {
  copySubstring,
  type LoggedTask,
  MAX_TASKS,
  type LogEntry,
  appOfMarathonId,
  uuidOfMarathonId,
} from './report.ts'

/** Captures the id in "for executor 'ID'", "Task [ID]" or "of task ID". */
const ID_IN_TEXT = /(?:for executor '{1,2}|\b[Tt]ask [['"]|(?:for|of) task (?![['"]))([^\s\]'",]+)/

/** The id of the task, instance or executor that a line names. `groups`: what the line's pattern has captured. */
export function idNamedBy(text: string, groups: LineMatch['groups']): string | undefined {
  return groups['task'] ?? groups['executor'] ?? ID_IN_TEXT.exec(text)?.[1]
}

export class TaskTable {
  readonly byId = new Map<string, LoggedTask>()
  /** Whether tasks were left out because of `MAX_TASKS`. */
  hasOverflowed = false
  private readonly byExecutor = new Map<string, Set<LoggedTask>>()
  /** The newest task of each instance. Most logs never need it, so it is filled from `unindexed` on demand. */
  private readonly byInstanceUuid = new Map<string, LoggedTask>()
  private readonly unindexed: LoggedTask[] = []

  /** Returns the new task, or null if the table is full. */
  add(idInLog: string, entry: LogEntry): LoggedTask | null {
    this.hasOverflowed = this.byId.size >= MAX_TASKS
    if (this.hasOverflowed) return null
    const id = copySubstring(idInLog) // A substring would keep the whole chunk of log text in memory.
    const [app, firstLine] = [appOfMarathonId(id), entry.toLine()]
    const task = { id, app, firstLine, steps: {}, updates: [], lastState: null, finding: null, isKilled: false }
    this.byId.set(id, task)
    this.unindexed.push(task)
    return task
  }

  /** A command executor has its task's id, so `byId` already finds that task. */
  setExecutor(task: LoggedTask, executor: string): void {
    if (executor !== task.id) getOrAdd(this.byExecutor, copySubstring(executor), () => new Set()).add(task)
  }

  /** Resolves the id of a task, an executor or a Marathon instance to known tasks. */
  resolve(id: string): readonly LoggedTask[] {
    const task = this.byId.get(id)
    return task ? [task] : [...(this.byExecutor.get(id) ?? this.newestOfInstance(id))]
  }

  private newestOfInstance(id: string): readonly LoggedTask[] {
    for (const task of this.unindexed.splice(0)) {
      const uuid = uuidOfMarathonId(task.id)
      if (uuid !== undefined) this.byInstanceUuid.set(uuid, task)
    }
    const task = this.byInstanceUuid.get(uuidOfMarathonId(id) ?? '')
    return task ? [task] : []
  }
}
