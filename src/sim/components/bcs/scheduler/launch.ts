/**
 * Creates the LAUNCH_GROUP operation of a BCS taskgroup: one instance of an application, with a task per process.
 * `asImplemented`: follow the code of BCS where it differs from its design. Source: docs/reference/bcs.md#ids,
 * #process-documents.
 */
import type { HealthCheck, ProcessInfo } from '#model/messages/bcsBodies.ts'
import { must } from '#base/assert.ts'
import { nextInt } from '#base/rng.ts'
import { EPOCH_MS, NANOS_PER_SECOND } from '#base/units.ts'
import type { ProcessSpec, ProcessTemplate } from '#model/bcs/process.ts'
import type { ExecutorInfo, Operation, TaskInfo } from '#model/messages/objects.ts'
import {
  addResources,
  containsResources,
  formatResources,
  NO_RESOURCES,
  normalise,
  ports as portResource,
  type Resources,
  resourcesOf,
  scalarMilli,
  subtractResources,
} from '#model/resources.ts'
import { undedicatedResources } from '#model/reservations.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { takeResources } from '../../batch/fit.ts'
import { toResources } from '../../resourceText.ts'
import { encodeData } from '../executor/data.ts'
import type { BcsApi, Offer } from './data.ts'

const MAX_PORTS_PER_RANGE = 2000
const EXECUTOR_BINARY = 'file:///data/bcs/mesos/libexec/mesos/bcs-process-executor'
const EXECUTOR_RESOURCES = 'cpus:0.01;mem:64;disk:64'
/**
 * Default of `gracePeriod`: 1 s according to the documentation; the code of BCS passes 0. Source:
 * docs/reference/bcs.md#process-documents, #stopping-a-process.
 */
const GRACE_SECONDS = { asDesigned: 1, asImplemented: 0 }

/** `takeResources` picks only a process's cpus and memory from an offer; `choosePorts` picks its ports. */
const NO_OTHER_NEEDS = { disk: 0, gpus: 0, ports: 0 }

/** A process with its part of an offer. */
interface AssignedProcess {
  readonly template: ProcessTemplate
  readonly resources: Resources
  /** Ports by their names in the template. */
  readonly ports: Readonly<Record<string, number>>
}

const usablePorts = (offered: Resources): Resources =>
  undedicatedResources(offered).filter(({ name }) => name === 'ports')

function portsIn(offered: Resources): number[] {
  const ranges = usablePorts(offered).flatMap((entry) => entry.ranges ?? [])
  return ranges.flatMap(([low, high]) =>
    Array.from({ length: Math.min(high - low + 1, MAX_PORTS_PER_RANGE) }, (_, i) => low + i),
  )
}

/**
 * Takes random ports from `free` where the user's template has port 0. Other ports are not requested from Mesos: the
 * user must keep them free.
 */
function choosePorts(api: BcsApi, { ports }: ProcessTemplate, free: number[]): AssignedProcess['ports'] {
  const takeRandom = () => must(free.splice(nextInt(api.rng, 0, free.length - 1), 1)[0], 'the offer has enough ports')
  return Object.fromEntries(ports.map(({ name, hostPort }) => [name, hostPort === 0 ? takeRandom() : hostPort]))
}

/** The randomly chosen ports as resources, each with the role and reservation that it was offered with. */
function claimedPorts(
  { ports }: ProcessTemplate,
  portsByName: AssignedProcess['ports'],
  offered: Resources,
): Resources {
  const chosen = ports.filter(({ hostPort }) => hostPort === 0).map(({ name }) => portsByName[name] ?? 0)
  const claims = usablePorts(offered).flatMap((entry) =>
    chosen
      .filter((port) => entry.ranges?.some(([low, high]) => low <= port && port <= high))
      .map((port) => ({ ...entry, ...portResource([[port, port]], entry.role) })),
  )
  return normalise(claims)
}

const randomPortCount = ({ processes }: ProcessSpec): number =>
  processes.flatMap(({ ports }) => ports).filter(({ hostPort }) => hostPort === 0).length

/** What a taskgroup and its executor take from an offer. */
export function needsOf(spec: ProcessSpec): NonNullable<AppPoint['needs']> {
  const executor = resourcesOf(EXECUTOR_RESOURCES)
  const ofExecutor = (name: string): number => scalarMilli(executor, name) / 1000
  const sum = (name: 'cpus' | 'mem'): number => spec.processes.reduce((all, one) => all + one[name], ofExecutor(name))
  return { cpus: sum('cpus'), mem: sum('mem'), disk: ofExecutor('disk'), ports: randomPortCount(spec) }
}

/** Whether the group and its executor fit the offer. Draws no random port. */
export function fits(spec: ProcessSpec, offer: Offer): boolean {
  const offered = toResources(offer.resources)
  const executor = resourcesOf(EXECUTOR_RESOURCES)
  if (!containsResources(offered, executor)) return false
  let rest = subtractResources(offered, executor)
  for (const { cpus, mem } of spec.processes) {
    const part = takeResources(rest, { ...NO_OTHER_NEEDS, cpus, mem })
    if (part === null) return false
    rest = subtractResources(rest, part)
  }
  return randomPortCount(spec) <= portsIn(rest).length
}

function assignResources(api: BcsApi, { processes }: ProcessSpec, offer: Offer): readonly AssignedProcess[] {
  let rest = subtractResources(toResources(offer.resources), resourcesOf(EXECUTOR_RESOURCES))
  const free = portsIn(rest)
  const assigned: AssignedProcess[] = []
  for (const template of processes) {
    const { cpus, mem } = template
    const part = takeResources(rest, { ...NO_OTHER_NEEDS, cpus, mem }) ?? NO_RESOURCES
    const ports = choosePorts(api, template, free)
    rest = subtractResources(rest, part)
    assigned.push({ template, ports, resources: addResources(part, claimedPorts(template, ports, rest)) })
  }
  return assigned
}

/** Returns a function that replaces the variables whose values the scheduler knows. */
function variableExpander(
  spec: ProcessSpec,
  index: number,
  host: string,
  { template, ports }: AssignedProcess,
): (text: string) => string {
  const known: Readonly<Record<string, string>> = {
    namespace: spec.namespace,
    processname: spec.name,
    instanceid: String(index),
    hostip: host,
    ...Object.fromEntries(Object.entries(ports).map(([name, port]) => [`ports.${name}`, String(port)])),
  }
  const expandKnown = (text: string): string =>
    text.replaceAll(/\$\{([^}]+)\}/g, (whole, name: string) => known[name] ?? whole)
  const workPath = expandKnown(template.workPath)
  const pidFile = expandKnown(template.pidFile)
  return (text) => expandKnown(text.replaceAll('${workPath}', workPath).replaceAll('${pidFile}', pidFile))
}

/** Environment variables from secrets and config maps of type `env`. Their values are not part of a scenario. */
function mountedVariables({ secrets, configmaps }: ProcessTemplate): readonly string[] {
  const items = [...secrets, ...configmaps].flatMap((source) => source.items)
  return items.filter(({ type }) => type === 'env').map(({ keyOrPath, dataKey }) => `${keyOrPath}=${dataKey}`)
}

function environment(assigned: AssignedProcess, expand: (text: string) => string): readonly string[] {
  const { template, ports } = assigned
  const own = template.env.map(({ name, value }) => `${name}=${expand(value)}`)
  return [...own, ...mountedVariables(template), ...Object.entries(ports).map(([name, port]) => `PORT_${name}=${port}`)]
}

export function gracePeriod(template: ProcessTemplate, asImplemented: boolean): number {
  return template.gracePeriod ?? (asImplemented ? GRACE_SECONDS.asImplemented : GRACE_SECONDS.asDesigned)
}

/** Health checks that the executor performs. */
function checksOf({ healthChecks }: ProcessTemplate): readonly HealthCheck[] {
  return healthChecks.flatMap(
    ({ type, delaySeconds, intervalSeconds, consecutiveFailures, gracePeriodSeconds }): readonly HealthCheck[] =>
      type === 'REMOTE_HTTP' || type === 'REMOTE_TCP'
        ? []
        : [{ type, delaySeconds, intervalSeconds, consecutiveFailures, gracePeriodSeconds }],
  )
}

interface GroupLaunch {
  readonly spec: ProcessSpec
  readonly groupId: string
  readonly index: number
  readonly offer: Offer
  readonly asImplemented: boolean
}

function processInfo(launch: GroupLaunch, assigned: AssignedProcess, id: string): ProcessInfo {
  const { spec, index, offer, groupId, asImplemented } = launch
  const { template } = assigned
  const expand = variableExpander(spec, index, offer.hostname, assigned)
  const uris = template.uris.map(({ value, user, pwd, outputDir, pullPolicy }) => {
    const policy = asImplemented || pullPolicy === undefined ? {} : { pullPolicy }
    return { value, user, pwd, outputDir: expand(outputDir), ...policy }
  })
  return {
    id,
    workDir: expand(template.workPath),
    processName: template.procName,
    uris,
    pidFile: expand(template.pidFile),
    startCmd: expand(template.startCmd),
    stopCmd: expand(template.stopCmd),
    reloadCmd: expand(template.reloadCmd),
    startGracePeriod: template.startGracePeriod,
    stopTimeout: gracePeriod(template, asImplemented),
    resource: { cpus: template.cpus, mem: template.mem },
    envs: environment(assigned, expand),
    user: asImplemented ? '' : template.user,
    healthChecks: asImplemented ? [] : checksOf(template),
    executorId: groupId,
    behaviour: template.behaviour,
  }
}

function taskInfo(launch: GroupLaunch, assigned: AssignedProcess, taskId: string): TaskInfo {
  const process = processInfo(launch, assigned, taskId)
  const variables = process.envs.map((line): [string, string] => {
    const at = line.indexOf('=')
    return [line.slice(0, at), line.slice(at + 1)]
  })
  return {
    name: assigned.template.procName,
    taskId,
    slaveId: launch.offer.agentId,
    resources: formatResources(assigned.resources),
    command: { shell: false, value: process.startCmd, environment: Object.fromEntries(variables) },
    killPolicy: { gracePeriod: process.stopTimeout * NANOS_PER_SECOND },
    labels: launch.spec.labels,
    data: encodeData(process),
  }
}

/** The executor has no shutdown grace period of its own: the agent's flag applies. */
function executorInfo(groupId: string, frameworkId: string | null): ExecutorInfo {
  return {
    type: 'CUSTOM',
    executorId: groupId,
    ...(frameworkId === null ? {} : { frameworkId }),
    command: { shell: false, value: './bcs-process-executor', uris: [EXECUTOR_BINARY] },
    resources: EXECUTOR_RESOURCES,
    name: 'BcsExec',
    api: 'v1',
  }
}

/** Nanoseconds since 1970: last part of a taskgroup's id, first part of a task's id. */
function nanotime(api: BcsApi): string {
  return `${EPOCH_MS + api.now}000000`
}

/** Creates the taskgroup with this index from an offer that `fits`. */
export function newGroup(api: BcsApi, spec: ProcessSpec, index: number, offer: Offer) {
  const { framework, spec: scheduler, store } = api.data
  const instanceName = `${index}.${spec.name}.${spec.namespace}.${framework}`
  const id = `${instanceName}.${nanotime(api)}`
  const launch: GroupLaunch = { spec, groupId: id, index, offer, asImplemented: scheduler.asImplemented }
  const tasks = assignResources(api, spec, offer).map((assigned, i) =>
    taskInfo(launch, assigned, `${nanotime(api)}.${i}.${instanceName}`),
  )
  const executor = executorInfo(id, store.frameworkId)
  const operation: Operation = { type: 'LAUNCH_GROUP', executor, taskGroup: { tasks } }
  return { id, taskIds: tasks.map(({ taskId }) => taskId), operation }
}
