/** TaskInfo of a launch. Source: TaskBuilder.scala; docs/reference/marathon.md#answers-to-offers. */
import { NANOS_PER_SECOND } from '#base/units.ts'
import type { CommandInfo, ContainerInfo, HealthCheckInfo, TaskInfo } from '#model/messages/objects.ts'
import { mesosTaskName } from '#model/marathon/ids.ts'
import { isPortUnmapped, lacksPort } from '#model/marathon/migrate.ts'
import type { App, HealthCheck } from '#model/marathon/shape.ts'
import { environment } from '#model/marathon/task.ts'
import { bindPorts, networkFields } from './networks.ts'
import type { RunSpec, TaskRecord } from './store.ts'

export interface Launch {
  readonly spec: RunSpec
  readonly task: TaskRecord
  readonly resources: string
  readonly mesosUser: string | null
  /** Whether to reproduce the bugs of Marathon's last release. */
  readonly asImplemented?: boolean
}

export function taskInfo(launch: Launch): TaskInfo {
  const { spec, task, resources } = launch
  const { app } = spec
  const name = mesosTaskName(app.id)
  const ports = task.hostPorts.filter((port) => port !== null)
  const container = containerInfo(app, ports)
  const healthCheck = healthCheckInfo(mesosCheck(app), launch)
  return {
    name,
    taskId: task.id,
    slaveId: task.placement.slaveId,
    resources,
    command: commandInfo(launch),
    ...(container === null ? {} : { container }),
    ...(healthCheck === null ? {} : { healthCheck }),
    ...killPolicyAndLimits(app.taskKillGracePeriodSeconds, app.resourceLimits),
    ...(Object.keys(app.labels).length > 0 ? { labels: app.labels } : {}),
    discovery: { name, ports },
  }
}

/** Without a shell the first argument is the program, unless a Docker image defines its own. */
function commandLine(
  { cmd, args, container }: App,
  asImplemented: boolean,
): Pick<CommandInfo, 'shell' | 'value' | 'arguments'> {
  if (cmd !== null) return { shell: true, value: cmd }
  const [program] = args
  const hasEntryPoint = asImplemented ? container : container?.docker // Marathon's code assumes one in any container.
  return {
    shell: false,
    ...(!hasEntryPoint && program !== undefined ? { value: program } : {}),
    ...(args.length > 0 ? { arguments: args } : {}),
  }
}

function commandInfo({ spec, task, mesosUser, asImplemented = false }: Launch): CommandInfo {
  const { app, version } = spec
  const context = { taskId: task.id, host: task.placement.hostname, version, hostPorts: task.hostPorts }
  const variables = environment(app, context).map(({ name, value }) => [name, value] as const)
  const user = app.user ?? mesosUser
  return {
    ...commandLine(app, asImplemented),
    environment: Object.fromEntries(variables),
    ...(app.fetch.length > 0 ? { uris: app.fetch.map(({ uri }) => uri) } : {}),
    ...(user === null ? {} : { user }),
  }
}

function containerInfo(app: App, hostPorts: readonly number[]): ContainerInfo | null {
  if (!app.container) return null
  const { type, docker } = app.container
  return {
    type,
    ...(docker ? { image: docker.image, forcePullImage: docker.forcePullImage } : {}),
    ...networkFields(type, app.networks, bindPorts(app.container.portMappings ?? [], hostPorts)),
  }
}

const MESOS_CHECKS = { COMMAND: 'COMMAND', MESOS_HTTP: 'HTTP', MESOS_HTTPS: 'HTTP', MESOS_TCP: 'TCP' } as const

/**
 * The one health check that the executor performs, or null. A check without a port is not sent to Mesos, so it never
 * has a result. Source: HealthCheck.scala, toMesos; docs/reference/marathon.md#health-check-fields.
 */
export function mesosCheck(app: App): HealthCheck | null {
  return app.healthChecks.find((check) => check.protocol in MESOS_CHECKS && !lacksPort(check)) ?? null
}

export function healthCheckInfo(check: HealthCheck | null, launch?: Launch): HealthCheckInfo | null {
  if (!check) return null
  return {
    type: MESOS_CHECKS[check.protocol as keyof typeof MESOS_CHECKS],
    delaySeconds: check.delaySeconds,
    intervalSeconds: check.intervalSeconds,
    timeoutSeconds: check.timeoutSeconds,
    consecutiveFailures: check.maxConsecutiveFailures,
    gracePeriodSeconds: check.gracePeriodSeconds,
    ...(launch && isPortUnmapped(launch.spec.app, check, launch.task.hostPorts) && { unmapped: true }),
  }
}

export function killPolicyAndLimits(
  graceSeconds: number | null,
  limits: App['resourceLimits'],
): Pick<TaskInfo, 'killPolicy' | 'limits'> {
  const memLimit = limits?.mem ?? null
  return {
    ...(graceSeconds === null ? {} : { killPolicy: { gracePeriod: graceSeconds * NANOS_PER_SECOND } }),
    ...(memLimit === null ? {} : { limits: { mem: typeof memLimit === 'number' ? memLimit : ('Infinity' as const) } }),
  }
}
