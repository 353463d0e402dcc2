/** Describes the state of an app in one clause: the agents on which it runs, or the reason why it does not. */
import { APP_TEXTS } from '#content/locales/features/apps.ts'
import type { Say } from '#content/locales/words.ts'
import type { Instances, Trouble } from '#derive/why/instances.ts'
import { isTerminal } from '#model/taskState.ts'
import type { AppStatus } from './status.ts'

/** Order of the list: waiting apps, apps in trouble, all others. */
export const STANDINGS = ['waits', 'sick', 'starts', 'runs', 'stopped'] as const
export type Standing = (typeof STANDINGS)[number]

export interface AppState {
  readonly status: AppStatus
  readonly instances: Instances
  readonly trouble: Trouble | null
  /** Whether an agent has room for another instance. */
  readonly hasRoom: boolean
}

function isStarting({ placed }: Instances): boolean {
  return placed.some(({ stage, leaves }) => stage === 'launching' && !leaves)
}

export function standingOf({ instances, trouble }: AppState): Standing {
  const { wanted, current: running } = instances
  if (trouble !== null) return 'sick'
  if (wanted === 0) return 'stopped'
  if (running >= wanted) return 'runs'
  return isStarting(instances) ? 'starts' : 'waits'
}

type SayApp = Say<(typeof APP_TEXTS)['en']>

/** Translated names of agents and frameworks. */
export interface Names {
  readonly agent: (id: string) => string
  readonly framework: string
}

function placesOf({ placed }: Instances, stage: 'running' | 'launching'): readonly string[] {
  return [...new Set(placed.filter((one) => one.stage === stage && !one.leaves).map(({ agent }) => agent))]
}

function runningText(say: SayApp, { agent }: Names, instances: Instances): string {
  const { current: running } = instances
  const agents = placesOf(instances, 'running')
  const [only] = agents
  if (only === undefined) return say('run', { count: running })
  if (agents.length > 1) return say('runOn', { count: running, agents: agents.length })
  return running === 1 ? say('runsOn', { agent: agent(only) }) : say('allRunOn', { count: running, agent: agent(only) })
}

function missingText(say: SayApp, { agent }: Names, { status, instances, hasRoom }: AppState): string {
  if (isStarting(instances)) {
    const [only, ...others] = placesOf(instances, 'launching')
    return only !== undefined && others.length === 0 ? say('startsOn', { agent: agent(only) }) : say('starts')
  }
  if (status === 'Delayed') return say('delayed')
  return say(hasRoom ? 'offer' : 'noRoom')
}

export function clauseOf(say: SayApp, names: Names, state: AppState): string {
  const { instances, trouble } = state
  const { wanted, current: running } = instances
  if (trouble !== null) return say(trouble, { framework: names.framework })
  if (wanted === 0) return say('stopped')
  if (running >= wanted) return runningText(say, names, instances)
  const rest = missingText(say, names, state)
  return running === 0 ? rest : say('someRun', { running, wanted, rest })
}

/**
 * State of a framework without apps after it has launched all its tasks: running, ended normally, or in trouble if a
 * task was lost or failed.
 */
export function standingOfTasks(states: readonly string[]): Standing {
  if (states.some((state) => !isTerminal(state))) return 'runs'
  return states.every((state) => state === 'TASK_FINISHED' || state === 'TASK_KILLED') ? 'stopped' : 'sick'
}
