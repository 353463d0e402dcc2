/**
 * A deployment runs its steps in sequence and the actions of a step in parallel. It is stored, so a new leader starts
 * it again. Source: DeploymentManager, DeploymentActor.scala; docs/reference/marathon.md#deployments.
 */
import { must } from '#base/assert.ts'
import type { Effects } from '../../kernel/definition.ts'
import { setupMachine } from '../define.ts'
import { type MarathonApi, deploymentMachineId, endMachine, subjectIdOf, markAppChanged } from './data.ts'
import { publish } from './events.ts'
import { deploymentBody, stepBody } from './plan.ts'
import { type DeploymentAction, type DeploymentRecord, removeDeployment } from './store.ts'
import { actionMachineId, type ActionKind } from './progress.ts'
import { forgetReadinessResults } from './readiness.ts'
import { addHealthChecks } from './healthRegistry.ts'

const deployment = setupMachine<typeof DEPLOYMENT_EFFECTS>().extend({
  guards: { isLast: ({ event }) => event['last'] === true }, // Whether no step is left to run.
})

export const deploymentMachine = deployment.createMachine({
  id: 'deployment',
  initial: 'planned',
  states: {
    planned: { on: { begin: [{ guard: 'isLast', target: 'succeeded' }, { target: 'deploying' }] } },
    deploying: {
      entry: 'startStep',
      on: {
        actionDone: { actions: 'markAppDone' },
        stepDone: [
          { guard: 'isLast', target: 'succeeded', actions: 'endStep' },
          { target: 'deploying', reenter: true, actions: 'endStep' },
        ],
        cancel: { target: 'failed' },
      },
    },
    succeeded: { type: 'final', entry: 'succeed' },
    failed: { type: 'final', entry: 'fail' },
  },
})

const MACHINE_KIND_BY_ACTION: Readonly<Record<DeploymentAction['action'], ActionKind | null>> = {
  /** Exists for compatibility and does nothing. */
  StartApplication: null,
  ScaleApplication: 'scale',
  RestartApplication: 'replace',
  StopApplication: 'stop',
}

/** The plan of the deployment whose state machine, `marathon/deployment:PLAN_ID`, runs the current effect. */
function ownPlan(api: MarathonApi): DeploymentRecord {
  return must(api.data.store.deployments.get(subjectIdOf(api.id)), 'a running deployment is stored')
}

function ownStep(api: MarathonApi) {
  const plan = ownPlan(api)
  const progress = must(api.data.progress.get(plan.id), 'a running deployment has a current step')
  return { plan, progress, actions: plan.steps[progress.stepIndex] ?? [] }
}

/** Starts a stored plan from its first step. */
export function startDeployment(api: MarathonApi, plan: DeploymentRecord): void {
  const { data } = api
  const id = deploymentMachineId(data, plan.id)
  data.progress.set(plan.id, { stepIndex: 0, unfinishedApps: new Set() })
  api.spawn('marathon/deployment', id, null)
  api.sendEvent(id, { type: 'begin', last: plan.steps.length === 0 })
}

/**
 * Cancels a deployment on request, or because a forced change overrides it. Its effects so far remain. Source:
 * DeploymentManagerActor.scala, stopDeployment.
 */
export function cancelDeployment(api: MarathonApi, id: string): void {
  api.sendEvent(deploymentMachineId(api.data, id), { type: 'cancel', reason: 'The upgrade has been cancelled' })
}

function startAction(api: MarathonApi, plan: DeploymentRecord, { action, app }: DeploymentAction): void {
  const { data } = api
  const kind = MACHINE_KIND_BY_ACTION[action]
  markAppChanged(data, app)
  const spec = plan.targets.get(app) ?? null
  if (spec) addHealthChecks(api, spec)
  if (kind === null) {
    api.sendEvent(api.id, { type: 'actionDone', app })
    return
  }
  const id = actionMachineId(data, kind, app)
  data.deploymentActions.set(id, {
    deployment: plan.id,
    spec,
    requestedVictims: plan.requestedVictims,
    awaitingEnd: new Set(),
    killQueue: [],
    missingAtStart: 0,
    maxCapacity: 0,
    started: 0,
    ready: new Set(),
    seenReady: new Set(),
  })
  api.spawn(`marathon/${kind}`, id, null)
  api.sendEvent(id, { type: 'begin' })
}

/** Removes the plan before it publishes the event, so that its apps are already unlocked then. */
function endDeployment(api: MarathonApi, event: 'deployment_success' | 'deployment_failed', details?: object): void {
  const { data } = api
  const plan = ownPlan(api)
  removeDeployment(data.store, plan)
  data.progress.delete(plan.id)
  forgetReadinessResults(data, plan.affectedApps)
  for (const [id, action] of data.deploymentActions) {
    if (action.deployment !== plan.id) continue
    data.deploymentActions.delete(id)
    endMachine(api, id, 'cancel')
  }
  // No scale check follows: what a cancelled deployment leaves stays until an instance ends, or the periodic check.
  for (const app of plan.affectedApps) markAppChanged(data, app)
  publish(api, event, { id: plan.id, plan: deploymentBody(plan), ...details })
  api.removeMachine(api.id)
}

/**
 * The last effect of an action's own state machine, such as `marathon/scale:APP_ID`. Removes that state machine, then
 * notifies the deployment.
 */
export function endAction(api: MarathonApi): void {
  const { data } = api
  const action = data.deploymentActions.get(api.id)
  if (!action) return
  data.deploymentActions.delete(api.id)
  api.removeMachine(api.id)
  api.sendEvent(deploymentMachineId(data, action.deployment), { type: 'actionDone', app: subjectIdOf(api.id) })
}

export const DEPLOYMENT_EFFECTS = {
  startStep: (api) => {
    const { plan, progress, actions } = ownStep(api)
    publish(api, 'deployment_info', { plan: deploymentBody(plan), currentStep: stepBody(plan, actions) })
    for (const { app } of actions) progress.unfinishedApps.add(app)
    for (const action of actions) startAction(api, plan, action)
  },
  markAppDone: (api, event) => {
    const { plan, progress } = ownStep(api)
    const wasUnfinished = progress.unfinishedApps.delete(event['app'] as string)
    if (!wasUnfinished || progress.unfinishedApps.size > 0) return
    api.sendEvent(api.id, { type: 'stepDone', last: progress.stepIndex === plan.steps.length - 1 })
  },
  endStep: (api) => {
    const { plan, progress, actions } = ownStep(api)
    publish(api, 'deployment_step_success', { plan: deploymentBody(plan), currentStep: stepBody(plan, actions) })
    progress.stepIndex += 1
  },
  succeed: (api) => endDeployment(api, 'deployment_success'),
  /** Called only when the deployment is cancelled: no step fails by itself. */
  fail: (api, { reason }) => endDeployment(api, 'deployment_failed', { reason }),
} satisfies Effects<MarathonApi>
