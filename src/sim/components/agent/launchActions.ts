/** Scenario actions that make launches fail. `whyNot` returns why an action is impossible now, or null. */
import type { ActionWith } from '#model/actions/traits.ts'
import { refuse } from '#model/errors/refusal.ts'
import { scopeIncludes, launchFaultsAt } from '#model/launchFaults.ts'
import type { ActionOf } from '#model/scenario/types.ts'
import type { ActionApi, ActionDefinition, ActionTable } from '../../kernel/definition.ts'
import { failingStepsOfExecutor } from './launchFailures.ts'
import { allExecutors, findExecutor, type NamedTask } from './lookUp.ts'

/** The step that an executor's machine is in, by its state. */
const STEP_BY_STATE: Readonly<Record<string, string>> = {
  'registering.pulling': 'pull',
  'registering.fetching': 'fetch',
  'registering.starting': 'start',
}

const currentStep = (api: ActionApi, machine: string) => STEP_BY_STATE[api.stateOf(machine) ?? '']

/** Tells launches in progress which of their steps fail from now on. A failing step that has begun fails at once. */
function updateLaunches(api: ActionApi): void {
  for (const { site, executor } of allExecutors(api)) {
    const { machine } = executor
    const step = currentStep(api, machine)
    if (step === undefined) continue
    const { steps } = failingStepsOfExecutor(api, site, executor)
    const failsNow = steps.some((failing) => failing === step)
    api.sendEvent(machine, failsNow ? { type: 'stepFailed', step } : { type: 'faults', steps })
  }
}

/** The faults in force are always read from the scenario's actions. */
export const LAUNCH_ACTIONS: ActionTable<ActionWith<{ subject: 'launches' }>> = {
  failLaunches: { whyNot: () => null, perform: updateLaunches },
  repairLaunches: {
    whyNot: (api, repair) => {
      const faultsBeforeRepair = launchFaultsAt(api.scenario.actions, api.now, /* before */ repair)
      return faultsBeforeRepair.some((fault) => scopeIncludes(repair, fault)) ? null : refuse('noLaunchFault')
    },
    perform: updateLaunches,
  },
}

/** The executor machine that is launching a task's container, and its current step. Null if there is none. */
function launchInProgress(api: ActionApi, named: NamedTask) {
  const executor = findExecutor(api, named, 'queued')
  if (!executor) return null
  const step = currentStep(api, executor.machine)
  return step === undefined ? null : { machine: executor.machine, step }
}

type FailTask = ActionDefinition<ActionOf<'failTask'>>

/** Extends `failTask` to a task whose container is being launched: the current step fails. */
export function orFailLaunch(failRunningTask: FailTask): FailTask {
  return {
    whyNot: (api, action) => (launchInProgress(api, action) ? null : failRunningTask.whyNot(api, action)),
    perform: (api, action) => {
      const isRunning = failRunningTask.whyNot(api, action) === null
      const launch = launchInProgress(api, action)
      if (launch && !isRunning) api.sendEvent(launch.machine, { type: 'stepFailed', step: launch.step })
      else failRunningTask.perform(api, action)
    },
  }
}
