/** Texts in the component boxes of the landing page's diagram: each one's state, and the agent's free resources. */
import { freeOnAgent } from '#derive/story/amount.ts'
import type { StoryMessage, StoryRole } from '#derive/story/messages.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { StoryWords } from './storyWords.ts'

export type BoxRole = StoryRole | 'task'

/** Of the twelve numbered steps of a launch, this one goes from agent to executor. */
export const EXECUTOR_LAUNCH_STEP = 8

/** The task's first status update reaches the client. */
const LAST_STEP = 12
const AGENT = 'agent-1'
/** The size of the scenario's agent, shown until the simulation has registered it. */
const PLACEHOLDER_RESOURCES = { cpus: 1, memMb: 128 }

export interface BoxInputs {
  readonly trace: TraceStore
  /** Delivered messages. */
  readonly past: readonly StoryMessage[]
}

/** Id of the requested app. */
const appOf = (past: readonly StoryMessage[]): string => past.at(-1)?.app ?? 'my-app'

function agentText({ trace, past }: BoxInputs, { say, amount, cpus }: StoryWords): string {
  // `registration` and `delivered` are indexes of trace records. At registration, the whole agent is free.
  const registration = trace.series.get(`agent/${AGENT}`)?.ordinals[0]
  const initial = registration === undefined ? null : freeOnAgent(trace, AGENT, registration)
  if (!initial) return say('at.agent.free', { amount: amount(PLACEHOLDER_RESOURCES) })
  const lastMessage = past.at(-1)
  const free = (lastMessage && freeOnAgent(trace, AGENT, lastMessage.delivered)) ?? initial
  return free.cpus > 0
    ? say('at.agent.free', { amount: amount(free) })
    : say('at.agent.taken', { cpus: cpus(initial.cpus), app: appOf(past) })
}

export function boxTexts(inputs: BoxInputs, words: StoryWords): Readonly<Record<BoxRole, string>> {
  const { past } = inputs
  const { say } = words
  const isAppRequested = past.some(({ meaning }) => meaning === 'asks')
  const app = appOf(past)
  const isLaunched = past.some(({ step }) => step === EXECUTOR_LAUNCH_STEP)
  // The process already runs when its first report reaches the client, in the last step.
  const isRunning = past.some(({ step }) => step === LAST_STEP)
  return {
    client: isAppRequested ? say('at.client', { app }) : say('at.client.idle'),
    scheduler: say('at.scheduler'),
    master: say('at.master'),
    agent: agentText(inputs, words),
    executor: say(isLaunched ? 'at.executor' : 'at.executor.none'),
    task: isLaunched ? say(isRunning ? 'at.task.running' : 'at.task.starting', { app }) : say('at.task.none'),
  }
}
