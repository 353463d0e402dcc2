import { expect, it } from 'vitest'
import { removeTasksOf } from './tasks.ts'

const lostTasks = (...ids: string[]) =>
  new Map(ids.map((taskId) => [taskId, { taskId, state: 'TASK_LOST', statuses: [] }]))

it('the unreachable tasks of a removed framework count towards the limit of completed tasks', () => {
  const framework = { tasks: new Map(), completed: lostTasks('a'), unreachable: lostTasks('b', 'c', 'd') }
  const api = { now: 0, scenario: { master: { maxCompletedTasksPerFramework: 2 } }, removeMachine: () => undefined }
  removeTasksOf(api as never, framework as never) // -- stubs of what the function reads
  expect([...framework.completed.keys()]).toEqual(['c', 'd'])
})
