/** Injected launch faults: a scenario's `failLaunches` action is in force until a `repairLaunches` covers its scope. */
import {
  CONTAINER_STEPS,
  DEFAULT_EXIT_AFTER_MS,
  failuresFromEnvironment,
  type LaunchFailures,
} from './launchFailures.ts'
import { canonicalPath } from './marathon/ids.ts'
import type { Action, ActionOf } from './scenario/types.ts'

export type LaunchFault = ActionOf<'failLaunches'>
type Repair = ActionOf<'repairLaunches'>
/** An absent key stands for all agents, or for all apps. */
type Scope = Pick<Repair, 'agent' | 'app'>

/** Every launch reads the faults. `length` detects a stale entry: a running simulation can append actions. */
const CACHE = new WeakMap<readonly Action[], { length: number; actions: readonly (LaunchFault | Repair)[] }>()

function faultActions(all: readonly Action[]): readonly (LaunchFault | Repair)[] {
  const cached = CACHE.get(all)
  if (cached?.length === all.length) return cached.actions
  const actions = all.filter((action) => action.do === 'failLaunches' || action.do === 'repairLaunches')
  CACHE.set(all, { length: all.length, actions })
  return actions
}

/** Whether the scope of a fault or repair includes the given agent and app. */
export function scopeIncludes(
  scope: Scope,
  { agent, app }: { agent?: string | undefined; app?: string | undefined },
): boolean {
  if (scope.agent !== undefined && scope.agent !== agent) return false
  return scope.app === undefined || (app !== undefined && canonicalPath(scope.app) === canonicalPath(app))
}

/** Faults in force at a time; `actions` are sorted by time. With `before`, that action and later ones do not count. */
export function launchFaultsAt(actions: readonly Action[], atMs: number, before?: Action): readonly LaunchFault[] {
  let faults: LaunchFault[] = []
  for (const action of faultActions(actions)) {
    if (action.atMs > atMs || action === before) break
    if (action.do === 'failLaunches') faults.push(action)
    else faults = faults.filter((fault) => !scopeIncludes(action, fault))
  }
  return faults
}

export interface FailingLaunch extends LaunchFailures {
  /** Whether the pull fails because of the app rather than the agent, so that a cached image does not help. */
  readonly isImageBroken: boolean
}

/** Failures of a launch on an agent, from the task's environment and from the faults. */
export function failuresOfLaunch(
  faults: readonly LaunchFault[],
  agent: string,
  environment: Readonly<Record<string, string>> = {},
): FailingLaunch {
  const fromEnvironment = failuresFromEnvironment(environment)
  const matching = faults.filter((fault) => scopeIncludes(fault, { agent, app: environment['MARATHON_APP_ID'] }))
  const steps = new Set([...fromEnvironment.steps, ...matching.map(({ step }) => step)])
  return {
    steps: CONTAINER_STEPS.filter((step) => steps.has(step)),
    exit: steps.has('exit') ? { afterMs: DEFAULT_EXIT_AFTER_MS, exitCode: 1 } : fromEnvironment.exit,
    memoryMb: steps.has('memory') ? Infinity : fromEnvironment.memoryMb,
    isImageBroken:
      fromEnvironment.steps.includes('pull') || matching.some(({ step, app }) => step === 'pull' && app !== undefined),
  }
}
