/**
 * Finds a task by its id. The id alone is not enough: two frameworks may use the same id, and one framework may use it
 * again. `ordinal` is a record's index; tasks launched after it are never returned.
 */
import type { TraceStore } from '#model/trace/store.ts'
import type { History, Task } from './types.ts'

export function findFrameworkTask(history: History, ordinal: number, framework: string, id: string): Task | undefined {
  return history.tasksWithId(id, ordinal).findLast((task) => task.framework === framework)
}

/** The task that a message to or from an agent is about. */
export function findTaskOnAgent(
  { history, trace }: { readonly history: History; readonly trace: TraceStore },
  ordinal: number,
  agent: string,
  id: string,
): Task | undefined {
  const withId = history.tasksWithId(id, ordinal)
  if (withId.length <= 1) return withId[0]
  const frameworkId = trace.bodyString(ordinal, 'frameworkId') // Mesos' id; `task.framework` is the scenario's.
  const onAgent = withId.filter((task) => task.agent === agent)
  return onAgent.findLast((task) => task.frameworkId === frameworkId) ?? onAgent.at(-1)
}
