/** Scenario actions that make launches fail. `whyNot` returns why an action is impossible now, or null. */
import { refuse } from '#model/errors/refusal.ts'
import { scopeIncludes, launchFaultsAt } from '#model/launchFaults.ts'
import type { ActionOf } from '#model/scenario/types.ts'
import type { ActionApi, ActionDefinition, ActionTable } from '../../kernel/definition.ts'
import { failingSteps } from './launchFailures.ts'
import { allExecutors, findExecutor } from './lookUp.ts'

/** The step that an executor's machine is in, by its state. */
const STEP_BY_STATE: Readonly<Record<string, string>> = {
  'registering.pulling': 'pull',
  'registering.fetching': 'fetch',
  'registering.starting': 'start',
}

/** Tells launches in progress which of their steps fail from now on. A failing step that has begun fails at once. */
function updateLaunches(api: ActionApi): void {
  for (const { agent, executor } of allExecutors(api)) {
    const { machine } = executor
    const step = STEP_BY_STATE[api.stateOf(machine) ?? '']
    if (step === undefined) continue
    const { steps } = failingSteps(api, agent, executor)
    api.sendEvent(machine, steps.some((one) => one === step) ? { type: 'stepFailed', step } : { type: 'faults', steps })
  }
}

/** These store nothing: the faults in force are read from the scenario's list of actions. */
export const LAUNCH_ACTIONS: ActionTable<'failLaunches' | 'repairLaunches'> = {
  failLaunches: { whyNot: () => null, perform: updateLaunches },
  repairLaunches: {
    whyNot: (api, action) =>
      launchFaultsAt(api.scenario.actions, api.now, action).some((fault) => scopeIncludes(action, fault))
        ? null
        : refuse('noLaunchFault'),
    perform: updateLaunches,
  },
}

/** The event that fails the launch of a task's container, with its machine; null if it is not being launched. */
function failureOf(api: ActionApi, task: string) {
  const machine = findExecutor(api, ({ queued }) => queued.has(task))?.machine ?? ''
  const step = STEP_BY_STATE[api.stateOf(machine) ?? '']
  return step === undefined ? null : { machine, event: { type: 'stepFailed', step } }
}

type FailTask = ActionDefinition<ActionOf<'failTask'>>

/** Extends `failTask` to a task whose container is being launched: the current step fails. */
export function orFailLaunch(failRunning: FailTask): FailTask {
  return {
    whyNot: (api, action) => {
      const problem = failRunning.whyNot(api, action)
      return problem !== null && failureOf(api, action.task) === null ? problem : null
    },
    perform: (api, action) => {
      const failure = failRunning.whyNot(api, action) === null ? null : failureOf(api, action.task)
      if (failure) api.sendEvent(failure.machine, failure.event)
      else failRunning.perform(api, action)
    },
  }
}
