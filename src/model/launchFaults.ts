/** Injected launch faults: a fault with the subject `launches` is in force until a `repairLaunches` covers its scope. */
import { type ActionWith, actsOnLaunches } from './actions/traits.ts'
import {
  CONTAINER_STEPS,
  DEFAULT_EXIT_AFTER_MS,
  failuresFromEnvironment,
  type LaunchFailures,
  type LaunchStep,
} from './launchFailures.ts'
import { canonicalPath } from './marathon/ids.ts'
import type { Action, ActionOf } from './scenario/types.ts'

type FaultName = ActionWith<{ kind: 'fault'; subject: 'launches' }>
type LaunchAction = Extract<Action, { do: ActionWith<{ subject: 'launches' }> }>
/** An absent key stands for all agents, all frameworks or all apps. */
export type LaunchScope = { readonly [Key in 'agent' | 'framework' | 'app']?: string | undefined }
/** Where a launch takes place, and for whom. */
export type LaunchSite = Readonly<Record<'agent' | 'framework', string>>

interface Effect {
  readonly step: LaunchStep
  /** The containerizer's error for a failed pull, fetch or start. Without it, the agent reports a typical one. */
  readonly message?: string
}

export type LaunchFault = LaunchScope & Effect

const EFFECTS: { readonly [A in FaultName]: (action: ActionOf<A>) => Effect } = {
  failLaunches: ({ step }) => ({ step }),
}

const effectOf = <A extends FaultName>(name: A, action: ActionOf<A>): Effect => EFFECTS[name](action)

/** Every launch reads the faults. `length` detects a stale entry: a running simulation can append actions. */
const CACHE = new WeakMap<readonly Action[], { length: number; actions: readonly LaunchAction[] }>()

function faultActions(all: readonly Action[]): readonly LaunchAction[] {
  const cached = CACHE.get(all)
  if (cached?.length === all.length) return cached.actions
  const actions = all.filter(actsOnLaunches)
  CACHE.set(all, { length: all.length, actions })
  return actions
}

/** Whether the scope of a fault or repair includes the given agent, framework and app. */
export function scopeIncludes(scope: LaunchScope, { agent, framework, app }: LaunchScope): boolean {
  if (scope.agent !== undefined && scope.agent !== agent) return false
  if (scope.framework !== undefined && scope.framework !== framework) return false
  return scope.app === undefined || (app !== undefined && canonicalPath(scope.app) === canonicalPath(app))
}

/** Faults in force at a time; `actions` are sorted by time. With `before`, that action and later ones do not count. */
export function launchFaultsAt(actions: readonly Action[], atMs: number, before?: Action): readonly LaunchFault[] {
  let faults: LaunchFault[] = []
  for (const action of faultActions(actions)) {
    if (action.atMs > atMs || action === before) break
    if (action.do === 'repairLaunches') faults = faults.filter((fault) => !scopeIncludes(action, fault))
    else faults.push({ ...action, ...effectOf(action.do, action) })
  }
  return faults
}

export interface FailingLaunch extends LaunchFailures {
  /** Whether the pull fails because of the app rather than the agent, so that a cached image does not help. */
  readonly isImageBroken: boolean
  /** The injected faults that apply to this launch. */
  readonly faults: readonly LaunchFault[]
}

/** Failures of a launch, from the task's environment and from the faults. */
export function failuresOfLaunch(
  faults: readonly LaunchFault[],
  { agent, framework }: LaunchSite,
  environment: Readonly<Record<string, string>> = {},
): FailingLaunch {
  const fromEnvironment = failuresFromEnvironment(environment)
  const matching = faults.filter((fault) =>
    scopeIncludes(fault, { agent, framework, app: environment['MARATHON_APP_ID'] }),
  )
  const steps = new Set([...fromEnvironment.steps, ...matching.map(({ step }) => step)])
  return {
    faults: matching,
    steps: CONTAINER_STEPS.filter((step) => steps.has(step)),
    exit: steps.has('exit') ? { afterMs: DEFAULT_EXIT_AFTER_MS, exitCode: 1 } : fromEnvironment.exit,
    memoryMb: steps.has('memory') ? Infinity : fromEnvironment.memoryMb,
    isImageBroken:
      fromEnvironment.steps.includes('pull') || matching.some(({ step, app }) => step === 'pull' && app !== undefined),
  }
}
