/**
 * The deployment action StopApplication: decommissions all instances of an app, and is done when their tasks have ended
 * or are unreachable. Source: DeploymentActor.scala, stopRunnable; docs/reference/marathon.md#stopping.
 */
import { setupMachine } from '../define.ts'
import { dropDelaysOf } from './backoff.ts'
import { eachInstanceOf, type MarathonApi, instancesOf, subjectIdOf } from './data.ts'
import { isEndedOrUnreachable } from './conditions.ts'
import { endAction } from './deployment.ts'
import { publish } from './events.ts'
import { setGoal } from './instances.ts'
import { dropLauncher } from './launcher.ts'
import { FIRST_CHECK } from './progress.ts'
import { removeHealthChecks } from './healthRegistry.ts'

export const stopMachine = setupMachine<typeof STOP_EFFECTS>().createMachine({
  id: 'stop',
  initial: 'planned',
  states: {
    planned: { on: { begin: 'stopping' } },
    stopping: {
      entry: 'decommissionAll',
      on: { instanceChanged: { actions: 'checkEnded' }, [FIRST_CHECK]: { actions: 'checkEnded' }, allGone: 'stopped' },
    },
    stopped: { type: 'final', entry: 'finish' },
    cancelled: { type: 'final' },
  },
  on: { cancel: '.cancelled' },
})

/** Ends the app's health checks, then decommissions its instances. */
function decommissionAll(api: MarathonApi): void {
  const appId = subjectIdOf(api.id)
  removeHealthChecks(api, appId)
  for (const instance of instancesOf(api.data, appId)) setGoal(api, instance, 'Decommissioned', 'destroy')
  api.sendEvent(api.id, { type: FIRST_CHECK })
}

/**
 * Does not wait for the release of reservations, nor for unreachable agents. Source: KillStreamWatcher.scala,
 * watchForDecommissionedInstances.
 */
function checkEnded(api: MarathonApi): void {
  for (const instance of eachInstanceOf(api.data, subjectIdOf(api.id))) if (!isEndedOrUnreachable(instance)) return
  api.sendEvent(api.id, { type: 'allGone' })
}

function finish(api: MarathonApi): void {
  const app = subjectIdOf(api.id)
  dropDelaysOf(api.data, app)
  if (!api.data.instancesByApp.get(app)?.size) dropLauncher(api, app)
  publish(api, 'app_terminated_event', { appId: app })
  endAction(api)
}

export const STOP_EFFECTS = { decommissionAll, checkEnded, finish }
