/** The schema of a scenario's timed actions (`{ atMs, do: 'addAgent', … }`), and parsers of their agents and tasks. */
import { must } from '#base/assert.ts'
import { platform } from '#base/platform.ts'
import { ACTION_NAMES, ACTIONS, type ActionName } from '../actions/actions.ts'
import { AGENT, type ParsedAgent, expandAgent } from './agent.ts'
import { TASKS } from './framework.ts'
import { read } from './read.ts'
import { repetitions } from './repeats.ts'
import { type ObjectSpec, constant, ms, required, object, withDefault, variants } from './shape.ts'
import { isRecurring } from './arrivals.ts'
import type { Action, ActionOf, AgentSpec, TaskSpec } from './types.ts'

/** An action on one message waits for it, so that `atMs`, the time from which it applies, is optional. */
function spec(action: ActionName): ObjectSpec {
  const atMs = action === 'deliverAt' || action === 'loseMessage' ? withDefault(ms(), 0) : required(ms())
  return object({ atMs, do: required(constant(action)), ...ACTIONS[action].keys })
}

export const ACTION = variants<Action>('do', Object.fromEntries(ACTION_NAMES.map((action) => [action, spec(action)])))

/**
 * Splits an `addAgent` with a `count` into one action per agent, all in the same millisecond and in the order of
 * their ids, and a `call` with `repeats` into one action per call. Other actions are returned unchanged.
 */
export function expandAction(action: Action): readonly Action[] {
  if (action.do === 'call' && action.repeats !== undefined) {
    const { repeats, ...first } = action
    return repetitions(first, repeats)
  }
  if (action.do !== 'addAgent' || action.agent.count === undefined) return [action]
  return expandAgent(action.agent).map((agent) => ({ ...action, agent }))
}

/** Moves a query from the path of a `request` to its `query`, whose own entries win. Other actions stay the same. */
export function withQueryOutOfPath(action: Action): Action {
  if (action.do !== 'request' || !action.path.includes('?')) return action
  const queryStart = action.path.indexOf('?')
  const inPath = Object.fromEntries(new platform.URLSearchParams(action.path.slice(queryStart)))
  return { ...action, path: action.path.slice(0, queryStart), query: { ...inPath, ...action.query } }
}

/** Agent of an `addAgent`, with defaults. Only for actions of a parsed scenario. */
export function addedAgent(action: ActionOf<'addAgent'>): AgentSpec {
  const agent = read<ParsedAgent>(AGENT, action.agent, /* path */ '', /* issues */ [])
  return must(expandAgent(agent)[0], 'an added agent is one agent')
}

/** Tasks of a `submitTasks`, with defaults. Only for actions of a parsed scenario. */
export function submittedTasks(action: ActionOf<'submitTasks'>): readonly TaskSpec[] {
  const jobs: readonly TaskSpec[] = read(TASKS, action.tasks, /* path */ '', /* issues */ [])
  // A recurring job has no backlog from the time before it was submitted.
  return jobs.map((job) => (isRecurring(job) ? { ...job, atMs: Math.max(job.atMs, action.atMs) } : job))
}
