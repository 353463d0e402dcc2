/**
 * The host ports and environment variables that Marathon gives a task. Source: PortsMatcher.scala,
 * EnvironmentHelper.scala; docs/reference/marathon.md#answers-to-offers, #ports.
 */
import { type SimTime, formatIso } from '#base/units.ts'
import { javaDouble } from './errors.ts'
import { isHostMode } from './migrate.ts'
import type { App, Labels } from './shape.ts'

/** The host port that a declared port needs: 0 for any port of the offer, n for exactly n, null for none. */
export type PortNeed = number | null

/** In the order of declaration. Without `requirePorts` the numbers of a host-mode app are only service ports. */
export function hostPorts(app: App): readonly PortNeed[] {
  if (!isHostMode(app.networks)) return (app.container?.portMappings ?? []).map(({ hostPort }) => hostPort)
  return app.portDefinitions.map(({ port }) => (app.requirePorts ? port : 0))
}

/** A fixed host port that two port mappings share. Marathon rejects duplicates only for pods and host networking. */
export function repeatedHostPort(app: App): number | undefined {
  return hostPorts(app).find((port, k, all): port is number => Boolean(port) && all.indexOf(port) < k)
}

export interface TaskContext {
  readonly taskId: string
  readonly host: string
  readonly version: SimTime
  /** Host port for each declared port; null if it uses none. */
  readonly hostPorts: readonly (number | null)[]
}

export interface Variable {
  readonly name: string
  readonly value: string
}

/** A label becomes a variable only if its value is shorter than this. */
const LABEL_LENGTH_LIMIT = 512

/**
 * Environment of the process, in the order in which Marathon builds it. The app's own `env` takes precedence.
 * Secrets are left out.
 */
export function environment(app: App, context: TaskContext): readonly Variable[] {
  const variables = new Map<string, string>([
    ['MESOS_TASK_ID', context.taskId],
    ['MARATHON_APP_ID', app.id],
    ['MARATHON_APP_VERSION', formatIso(context.version)],
  ])
  const image = app.container?.docker?.image
  if (image !== undefined) variables.set('MARATHON_APP_DOCKER_IMAGE', image)
  variables.set('MARATHON_APP_RESOURCE_CPUS', javaDouble(app.cpus))
  variables.set('MARATHON_APP_RESOURCE_MEM', javaDouble(app.mem))
  variables.set('MARATHON_APP_RESOURCE_DISK', javaDouble(app.disk))
  variables.set('MARATHON_APP_RESOURCE_GPUS', String(app.gpus))
  // Simplified: groups do not store `enforceRole`.
  variables.set('MARATHON_APP_ENFORCE_GROUP_ROLE', 'FALSE')
  for (const [name, value] of labelVariables(app.labels)) variables.set(name, value)
  variables.set('HOST', context.host)
  addPorts(app, context.hostPorts, variables)
  for (const [name, value] of Object.entries(app.env)) if (typeof value === 'string') variables.set(name, value)
  return [...variables].map(([name, value]) => ({ name, value }))
}

function variableName(text: string): string {
  return text.toUpperCase().replace(/[^A-Z0-9_]/g, '_')
}

/** The variables that tell a task its labels. Source: EnvironmentHelper.scala, labelsToEnvVars. */
export function labelVariables(labels: Labels): readonly (readonly [name: string, value: string])[] {
  const short = Object.entries(labels).filter(([, value]) => value.length < LABEL_LENGTH_LIMIT)
  return [
    ['MARATHON_APP_LABELS', short.map(([key]) => variableName(key)).join(' ')],
    ...short.map(([key, value]) => [`MARATHON_APP_LABEL_${variableName(key)}`, value] as const),
  ]
}

function addPorts(app: App, assignedHostPorts: readonly (number | null)[], variables: Map<string, string>): void {
  const declared = isHostMode(app.networks)
    ? app.portDefinitions.map(({ port, name }) => ({ number: port, name }))
    : (app.container?.portMappings ?? []).map(({ containerPort, name }) => ({ number: containerPort, name }))
  const effective = declared.map(({ number }, index) => assignedHostPorts[index] ?? number)
  if (effective.length === 0) return
  variables.set('PORT', String(effective[0]))
  effective.forEach((port, index) => variables.set(`PORT${index}`, String(port)))
  declared.forEach(({ number, name }, index) => {
    const port = String(effective[index])
    variables.set(`PORT_${number === 0 ? port : number}`, port)
    if (name !== null) variables.set(`PORT_${name.toUpperCase()}`, port)
  })
  variables.set('PORTS', effective.join(','))
}
