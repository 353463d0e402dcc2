import { versionOf } from '../cluster/tasks.ts'
import type { Task } from '../history/types.ts'

/** `v1`, `v2`, … while a task's app is being upgraded; otherwise empty. */
export const versionLabel = (task: Task, ordinal: number): string =>
  versionOf(task, ordinal) ? `v${task.version}` : ''
