/** `GET /state-summary`: agents and frameworks with counts of their tasks. Source: readonly_handler.cpp, stateSummary. */
import { pushTo } from '#base/collections.ts'
import type { JsonObject } from '#model/marathon/jsonText.ts'
import type { WorldView } from '../../../kernel/definition.ts'
import type { LiveServerInfo } from '../../served.ts'
import type { TaskRecord } from '../data.ts'
import { agentJson } from './agents.ts'
import { frameworkSummary } from './frameworks.ts'
import { masterInfoOf, masterView, allTasks } from './view.ts'

const COUNTED_STATES = [
  'TASK_STAGING',
  'TASK_STARTING',
  'TASK_RUNNING',
  'TASK_KILLING',
  'TASK_FINISHED',
  'TASK_KILLED',
  'TASK_FAILED',
  'TASK_LOST',
  'TASK_ERROR',
  'TASK_UNREACHABLE',
] as const

function countsByState(tasks: readonly TaskRecord[]): JsonObject {
  return Object.fromEntries(COUNTED_STATES.map((name) => [name, tasks.filter(({ state }) => state === name).length]))
}

export function summaryAnswer(world: WorldView, served: LiveServerInfo | null = null): JsonObject | null {
  const view = masterView(world, served)
  if (!view) return null
  const { agents, frameworks } = view.data
  const tasksByAgent = new Map<string, TaskRecord[]>()
  for (const task of [...frameworks.values()].flatMap(allTasks)) pushTo(tasksByAgent, task.slaveId, task)
  return {
    hostname: masterInfoOf(view).hostname,
    slaves: [...agents.values()].map((agent) => {
      const tasks = tasksByAgent.get(agent.id) ?? []
      const frameworkIds = new Set(tasks.map(({ frameworkId }) => frameworkId))
      return { ...agentJson(view, agent), ...countsByState(tasks), framework_ids: [...frameworkIds] }
    }),
    frameworks: [...frameworks.values()].map((framework) => {
      const tasks = allTasks(framework)
      const slaveIds = new Set(tasks.map(({ slaveId }) => slaveId))
      return { ...frameworkSummary(view, framework), ...countsByState(tasks), slave_ids: [...slaveIds] }
    }),
  }
}
