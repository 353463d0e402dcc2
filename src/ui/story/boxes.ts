/** Writes the state of each component into its box on the story's map. */
import { freeOnAgent } from '#narration/launchSteps/amount.ts'
import type { StoryRole } from '#narration/launchSteps/messages.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { find } from './controls.ts'
import type { Progress } from './progress.ts'
import type { StoryWords } from './storyWords.ts'

export type BoxRole = StoryRole | 'task'

const AGENT = 'agent-1'
/** The size of the scenario's agent, shown until the simulation has registered it. */
const PLACEHOLDER_RESOURCES = { cpus: 1, memMb: 128 }

function agentText(trace: TraceStore, { cpu, app = '' }: Progress, { say, amount, cpus }: StoryWords): string {
  // At registration, the whole agent is free.
  const registration = trace.series.get(`agent/${AGENT}`)?.ordinals[0] ?? -1
  const size = freeOnAgent(trace, AGENT, registration) ?? PLACEHOLDER_RESOURCES
  if (cpu === 'free') return say('at.agent.free', { amount: amount(size) })
  return say(cpu === 'offered' ? 'at.agent.offered' : 'at.agent.taken', { cpus: cpus(size.cpus), app })
}

export function writeBoxes(map: HTMLElement, trace: TraceStore, progress: Progress, words: StoryWords): void {
  const { current, hasExecutor, cpu, app = '' } = progress
  const { say } = words
  const texts: Readonly<Record<BoxRole, string>> = {
    client: app ? say('at.client', { app }) : say('at.client.idle'),
    scheduler: say('scene.scheduler'),
    master: say('scene.master'),
    agent: agentText(trace, progress, words),
    executor: say(hasExecutor ? 'at.executor' : 'at.executor.none'),
    task: hasExecutor ? say(cpu === 'running' ? 'at.task.running' : 'at.task.starting', { app }) : say('at.task.none'),
  }
  for (const [role, text] of Object.entries(texts)) {
    const box = find(map, `.box.${role}`)
    find(box, 'small').textContent = text
    box.toggleAttribute('data-not-started', (role === 'executor' || role === 'task') && !hasExecutor)
    box.toggleAttribute('data-involved', role === current?.from || role === current?.to)
    box.toggleAttribute('data-running', role === 'task' && cpu === 'running')
  }
}
