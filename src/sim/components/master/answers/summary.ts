/** `GET /state-summary`: agents and frameworks with counts of their tasks. Source: readonly_handler.cpp, stateSummary. */
import { getOrAdd } from '#base/collections.ts'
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

/** Task counts of an agent or framework. `others`: ids of the agent's frameworks, or of the framework's agents. */
interface Tally {
  readonly counts: Record<string, number>
  readonly others: Set<string>
}

function tallyIn(tallies: Map<string, Tally>, id: string): Tally {
  return getOrAdd(tallies, id, () => ({
    counts: Object.fromEntries(COUNTED_STATES.map((state) => [state, 0])),
    others: new Set(),
  }))
}

function countTask({ counts, others }: Tally, { state }: TaskRecord, other: string): void {
  if (state in counts) counts[state] = (counts[state] ?? 0) + 1
  others.add(other)
}

export function summaryAnswer(world: WorldView, served: LiveServerInfo | null = null): JsonObject | null {
  const view = masterView(world, served)
  if (!view) return null
  const { agents, frameworks } = view.data
  const onAgents = new Map<string, Tally>()
  const ofFrameworks = new Map<string, Tally>()
  for (const framework of frameworks.values())
    for (const task of allTasks(framework)) {
      countTask(tallyIn(onAgents, task.slaveId), task, framework.id)
      countTask(tallyIn(ofFrameworks, framework.id), task, task.slaveId)
    }
  const render = ({ counts, others }: Tally, key: string) => ({ ...counts, [key]: [...others] })
  return {
    hostname: masterInfoOf(view).hostname,
    slaves: [...agents.values()].map((agent) => ({
      ...agentJson(view, agent),
      ...render(tallyIn(onAgents, agent.id), 'framework_ids'),
    })),
    frameworks: [...frameworks.values()].map((framework) => ({
      ...frameworkSummary(view, framework),
      ...render(tallyIn(ofFrameworks, framework.id), 'slave_ids'),
    })),
  }
}
