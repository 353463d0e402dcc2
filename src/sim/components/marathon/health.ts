/**
 * Health checks that Marathon performs itself: each round probes all running instances of one version of an app.
 * Source: HealthCheckActor.scala, HealthCheckWorker.scala; docs/reference/marathon.md#health-check-evaluation.
 */
import { must } from '#base/assert.ts'
import { isPortUnmapped, lacksPort } from '#model/marathon/migrate.ts'
import type { HealthCheck } from '#model/marathon/shape.ts'
import { formatIso } from '#base/units.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import type { Received } from '../../kernel/handlers.ts'
import { setupMachine } from '../define.ts'
import { noteProbes } from './causes.ts'
import { type CheckEntry, type MarathonApi, instancesOf } from './data.ts'
import { killForReplacement } from './instances.ts'
import type { InstanceRecord } from './store.ts'
import { publish } from './events.ts'
import { type HealthResult, type KillOrder, refreshInstanceHealth, applyHealthResult } from './healthResults.ts'
import { notifyDeployment } from './progress.ts'
import { noteUnhealthyKill } from './failures.ts'

type ProbeResponse = Received<'scheduler', '200' | '503' | 'connected' | 'refused'>

/** Maximum delay of the first round. */
const FIRST_ROUND_MS = 5000
const MAX_OPEN_PROBES = 100

/** Failed responses and their texts in Marathon's events. Source: HealthCheckWorker.scala. */
const FAILURE_CAUSES: Readonly<Record<string, string>> = {
  503: '503 Service Unavailable',
  refused: 'ConnectException: Connection refused (Connection refused)',
}

const NO_PORT_CAUSE = "UnsupportedOperationException: Health check failed: unable to get the task's effectivePort"

export const healthMachine = setupMachine<typeof HEALTH_EFFECTS>().createMachine({
  id: 'health',
  initial: 'added',
  states: {
    added: { on: { begin: { target: 'checking', actions: 'scheduleNextRound' } } },
    checking: {
      on: {
        healthCheck: { actions: ['probeAll', 'scheduleNextRound'] },
        probed: { actions: 'onProbeResponse' },
        probeTimeout: { actions: 'onProbeTimeout' },
      },
    },
    removed: { type: 'final' },
  },
  on: { remove: '.removed' },
})

/** The health check whose state machine runs the current effect. */
function ownCheck(api: MarathonApi): CheckEntry {
  return must(api.data.healthChecks.get(api.id), 'a running health check is registered')
}

/** Whether the check is of an older version without instances: such a version never runs again. */
function isObsolete({ data }: MarathonApi, { app, version }: CheckEntry): boolean {
  const isCurrent = data.store.apps.get(app)?.version === version
  return !isCurrent && !instancesOf(data, app).some(({ spec }) => spec.version === version)
}

function scheduleNextRound(api: MarathonApi): void {
  const entry = ownCheck(api)
  if (isObsolete(api, entry)) return
  const intervalMs = entry.check.intervalSeconds * 1000
  const waitMs = entry.rounds === 0 ? Math.min(intervalMs, FIRST_ROUND_MS) : intervalMs
  entry.rounds += 1
  api.startTimer('healthCheck', waitMs, { type: 'healthCheck' }, { isBackground: true })
}

function portOf({ task }: InstanceRecord, check: HealthCheck): number | null {
  return check.port ?? task?.hostPorts[check.portIndex ?? 0] ?? null
}

/**
 * The timer names for a task's probes: `healthTimeout/TASK`, `healthTimeout/TASK/1`, … A probe is open as long as its
 * timeout timer runs. With a timeout above the interval several probes are open at once, and each takes a free name.
 */
function probeTimerNames({ timeoutSeconds, intervalSeconds }: HealthCheck, task: string): readonly string[] {
  const length = Math.min(MAX_OPEN_PROBES, Math.floor(timeoutSeconds / Math.max(1, intervalSeconds)) + 1)
  return Array.from({ length }, (_, slot) => `healthTimeout/${task}${slot === 0 ? '' : `/${slot}`}`)
}

/** Sends a probe over the network from the leader to each running task of the version. */
function probeAll(api: MarathonApi): void {
  const entry = ownCheck(api)
  const { protocol, path, timeoutSeconds } = entry.check
  for (const instance of instancesOf(api.data, entry.app)) {
    if (!instance.task || instance.condition !== 'Running' || instance.spec.version !== entry.version) continue
    const task = instance.task.id
    if (lacksPort(entry.check)) {
      noteAnswer(api, task, /* passed */ false)
      recordProbeResult(api, task, { passed: false, cause: NO_PORT_CAUSE })
      continue
    }
    const unmapped = isPortUnmapped(instance.spec.app, entry.check, instance.task.hostPorts)
    const probe = { port: portOf(instance, entry.check), check: api.id, ...(unmapped ? { unmapped } : {}) }
    if (protocol === 'TCP') api.send(`task:${task}`, 'connect', { path: null, ...probe })
    else api.send(`task:${task}`, 'GET {path}', { path: path ?? '/', ...probe })
    const freeTimer = probeTimerNames(entry.check, task).find((name) => api.timerDueAt(name) === null)
    if (freeTimer)
      api.startTimer(freeTimer, timeoutSeconds * 1000, { type: 'probeTimeout', task }, { isBackground: true })
  }
}

function instanceOfTask(api: MarathonApi, task: string): InstanceRecord | undefined {
  return instancesOf(api.data, ownCheck(api).app).find((instance) => instance.task?.id === task)
}

function noteAnswer(api: MarathonApi, task: string, passed: boolean): void {
  const instance = instanceOfTask(api, task)
  const { index } = ownCheck(api)
  if (!instance?.task || instance.task.answers?.[index] === passed) return
  instance.task.answers = { ...instance.task.answers, [index]: passed }
  noteProbes(api, instance)
}

function recordProbeResult(api: MarathonApi, task: string, result: HealthResult): void {
  const entry = ownCheck(api)
  const instance = instanceOfTask(api, task)
  if (!instance) return
  const killOrder = applyHealthResult(api, instance, entry.index, result)
  if (refreshInstanceHealth(api, instance)) notifyDeployment(api, instance)
  if (killOrder) killUnhealthy(api, instance, killOrder)
}

function killUnhealthy(api: MarathonApi, instance: InstanceRecord, order: KillOrder): void {
  const reason = order.previousCause ?? 'unknown' // Marathon's event names the failure before the fatal one.
  const { id, spec, task } = instance
  publish(api, 'unhealthy_instance_kill_event', {
    appId: spec.app.id,
    taskId: task?.id,
    instanceId: id,
    version: formatIso(spec.version),
    reason,
    host: task?.placement.hostname,
    slaveId: task?.placement.slaveId,
    timestamp: formatIso(order.previousFailureAt ?? api.now),
  })
  noteUnhealthyKill(api, instance, reason)
  killForReplacement(api, instance, 'health')
}

export const HEALTH_EFFECTS = {
  scheduleNextRound,
  probeAll,
  onProbeResponse: (api: MarathonApi, event: SimEvent) => {
    const task = event['task'] as string
    const openProbes = probeTimerNames(ownCheck(api).check, task).filter((name) => api.timerDueAt(name) !== null)
    // Responses carry no probe id, so a response is attributed to the newest open probe.
    const [newest] = openProbes.sort((a, b) => Number(api.timerDueAt(b)) - Number(api.timerDueAt(a)))
    if (newest === undefined) return
    api.cancelTimer(newest)
    const cause = FAILURE_CAUSES[event['status'] as string]
    noteAnswer(api, task, cause === undefined)
    recordProbeResult(api, task, cause === undefined ? { passed: true } : { passed: false, cause })
  },
  onProbeTimeout: (api: MarathonApi, event: SimEvent) => {
    const task = event['task'] as string
    recordProbeResult(api, task, { passed: false, cause: timeoutText(ownCheck(api).check, instanceOfTask(api, task)) })
  },
}

/**
 * The error text of a timeout; for HTTP, Akka's client words it. Source: HealthCheckWorker.scala, http, tcp; akka,
 * Tcp.scala, TcpIdleTimeout.
 */
function timeoutText(check: HealthCheck, instance: InstanceRecord | undefined): string {
  if (!instance || check.protocol === 'TCP') return 'SocketTimeoutException: connect timed out'
  const { timeoutSeconds } = check
  const address = `${instance.task?.placement.hostname}:${portOf(instance, check)}`
  const duration = `${timeoutSeconds} ${timeoutSeconds === 1 ? 'second' : 'seconds'}`
  return `TCP idle-timeout encountered on connection to [${address}], no bytes passed in the last ${duration}`
}

/** Passes the response of a task to the check that sent the probe. */
export function routeProbeResult(api: MarathonApi, event: ProbeResponse): void {
  const { check } = event.body
  const task = (event.from ?? '').slice('task:'.length)
  api.sendEvent(check, { type: 'probed', task, status: event.type })
}
