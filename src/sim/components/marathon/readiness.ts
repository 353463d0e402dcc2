/**
 * Readiness checks decide whether a new instance may receive work. They run only during a deployment: at once when the
 * instance runs, then an interval after each response. Source: ReadinessBehavior.scala,
 * ReadinessCheckExecutorImpl.scala, serialChecksIterator; docs/reference/marathon.md#readiness-checks,
 * #done-in-a-deployment.
 */
import { isHostMode } from '#model/marathon/migrate.ts'
import type { ReadinessCheck } from '#model/marathon/shape.ts'
import { parseTaskId } from '#model/marathon/ids.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import { setupMachine } from '../define.ts'
import {
  type MarathonApi,
  type MarathonData,
  endMachine,
  isInDeployment,
  subjectIdOf,
  type ReadinessResult,
  markAppChanged,
} from './data.ts'
import { notifyDeployment, type ActionEntry } from './progress.ts'
import type { InstanceRecord } from './store.ts'
import { isHealthy } from './conditions.ts'

/** Status that stands for a missing response. */
const TIMEOUT_STATUS = 504

export const readinessMachine = setupMachine<typeof READINESS_EFFECTS>().createMachine({
  id: 'readiness',
  initial: 'added',
  states: {
    added: { on: { begin: { target: 'checking', actions: 'probe' } } },
    checking: {
      on: {
        readinessCheck: { actions: 'probe' },
        probed: { actions: 'onProbeResponse' }, // The task's response, passed on by `health.ts`.
        readinessTimeout: { actions: 'onProbeTimeout' },
        ready: 'ready',
      },
    },
    ready: { type: 'final', entry: 'cancelTimers' },
    removed: { type: 'final', entry: 'cancelTimers' },
  },
  on: { remove: '.removed' },
})

/** What a deployment waits for: the instance runs, and passes its health checks and its readiness check, if any. */
export function isHealthyAndReady(data: MarathonData, instance: InstanceRecord): boolean {
  if (!isHealthy(instance)) return false
  return instance.spec.app.readinessChecks.length === 0 || data.readyTasks.has(instance.task?.id ?? '')
}

/** The results of an app's tasks, kept only during a deployment. Source: DeploymentPlan.scala, DeploymentStepInfo. */
export function readinessResults(data: MarathonData, app: string): readonly ReadinessResult[] {
  return [...data.readinessByTask.values()].filter(({ taskId }) => parseTaskId(taskId)?.app === app)
}

/** Called at the end of a deployment. */
export function forgetReadinessResults(data: MarathonData, apps: readonly string[]): void {
  for (const app of apps) for (const { taskId } of readinessResults(data, app)) data.readinessByTask.delete(taskId)
}

function readinessMachineId(data: MarathonData, task: string): string {
  return `${data.id}/readiness:${task}`
}

/** Whether the readiness check of a task is still running. It ends with the deployment; its machine, at its next probe. */
export function isBecomingReady(api: MarathonApi, { task, spec }: InstanceRecord): boolean {
  return task !== null && api.hasMachine(readinessMachineId(api.data, task.id)) && isInDeployment(api.data, spec.app.id)
}

/** Called for each instance that is being deployed: starts its readiness checks once it runs. */
export function startReadinessCheck(api: MarathonApi, { condition, task, spec }: InstanceRecord): void {
  const { data } = api
  if (!task || condition !== 'Running' || spec.app.readinessChecks.length === 0 || data.readyTasks.has(task.id)) return
  const id = readinessMachineId(data, task.id)
  if (api.hasMachine(id)) return
  api.spawn('marathon/readiness', id, null)
  api.sendEvent(id, { type: 'begin' })
}

/**
 * Called when an instance changes during a deployment action. Starts its readiness check if due, and returns whether it
 * has just become ready. `action.seenReady` has all ready instances, `action.ready` only the newly ready ones.
 */
export function trackReadiness(api: MarathonApi, action: ActionEntry, instance: InstanceRecord, hasEnded: boolean) {
  const isNewlyReady = !hasEnded && !action.seenReady.has(instance.id) && isHealthyAndReady(api.data, instance)
  startReadinessCheck(api, instance)
  for (const ids of [action.ready, action.seenReady]) {
    if (hasEnded) ids.delete(instance.id)
    else if (isNewlyReady) ids.add(instance.id)
  }
  return isNewlyReady
}

/** The task whose state machine runs the current effect. */
const ownTaskId = (api: MarathonApi): string => subjectIdOf(api.id)

/** That task's instance and readiness check; null if the task no longer runs. */
function ownCheck(api: MarathonApi): { instance: InstanceRecord; check: ReadinessCheck } | null {
  const name = parseTaskId(ownTaskId(api))
  const instance = name ? api.data.store.instances.get(name.instance) : undefined
  const [check] = instance?.spec.app.readinessChecks ?? [] // Marathon allows at most one.
  const isTaskRunning = instance?.task?.id === ownTaskId(api) && instance.condition === 'Running'
  return instance && check && isTaskRunning ? { instance, check } : null
}

function isBeingDeployed(api: MarathonApi, app: string): boolean {
  return [...api.data.deploymentActions.values()].some(({ spec }) => spec?.app.id === app)
}

/** Sends the next probe, or ends the check if no deployment waits for it. */
function probe(api: MarathonApi): void {
  const found = ownCheck(api)
  if (!found || !isBeingDeployed(api, found.instance.spec.app.id)) return endMachine(api, api.id, 'remove')
  const { instance, check } = found
  // `hostPorts` has an entry for each declared port: null for a mapping without a host port.
  const { networks, portDefinitions, container } = instance.spec.app
  const declaredPorts = isHostMode(networks) ? portDefinitions : (container?.portMappings ?? [])
  const portIndex = declaredPorts.findIndex(({ name }) => name === check.portName)
  api.send(`task:${ownTaskId(api)}`, 'GET {path}', {
    path: check.path,
    port: instance.task?.hostPorts[Math.max(0, portIndex)] ?? null,
    check: api.id, // Leads the response back to this state machine.
  })
  api.startTimer('readinessTimeout', check.timeoutSeconds * 1000, { type: 'readinessTimeout' }, { isBackground: true })
}

/** Records a response. The interval until the next probe begins now. */
function recordResponse(api: MarathonApi, status: number): void {
  const { data } = api
  const found = ownCheck(api)
  if (!found) return endMachine(api, api.id, 'remove')
  const { instance, check } = found
  const ready = check.httpStatusCodesForReady.includes(status)
  const result = { name: check.name, taskId: ownTaskId(api), ready }
  data.readinessByTask.set(ownTaskId(api), { ...result, status: check.preserveLastResponse ? status : null })
  const intervalMs = check.intervalSeconds * 1000
  if (!ready) return api.startTimer('readinessCheck', intervalMs, { type: 'readinessCheck' }, { isBackground: true })
  data.readyTasks.add(ownTaskId(api))
  endMachine(api, api.id, 'ready')
  markAppChanged(data, instance.spec.app.id)
  notifyDeployment(api, instance)
}

export const READINESS_EFFECTS = {
  probe,
  onProbeResponse: (api: MarathonApi, event: SimEvent) => {
    if (api.timerDueAt('readinessTimeout') === null) return // The response came after the timeout.
    api.cancelTimer('readinessTimeout')
    recordResponse(api, Number(event['status']))
  },
  onProbeTimeout: (api: MarathonApi) => recordResponse(api, TIMEOUT_STATUS),
  cancelTimers: (api: MarathonApi) => {
    api.cancelTimer('readinessCheck')
    api.cancelTimer('readinessTimeout')
  },
}
