/**
 * Creates the LAUNCH_GROUP operation of a BCS taskgroup: one instance of an application, with a task per process.
 * `asImplemented`: follow the code of BCS where it differs from its design. Source: docs/reference/bcs.md#ids,
 * #process-documents.
 */
import { EXECUTOR_RESOURCES } from '#model/bcs/executor.ts'
import type { HealthCheck, ProcessInfo } from '#model/messages/bcsBodies.ts'
import { EPOCH_MS, NANOS_PER_SECOND } from '#base/units.ts'
import type { ProcessSpec, ProcessTemplate } from '#model/bcs/process.ts'
import type { ExecutorInfo, Operation, TaskInfo } from '#model/messages/objects.ts'
import { formatResources } from '#model/resources.ts'
import { PROCESS_EXECUTOR } from '../../executor/programs.ts'
import { encodeData } from '../executor/data.ts'
import type { BcsApi, Offer } from './data.ts'
import { type AssignedProcess, assignResources } from './fit.ts'

const EXECUTOR_BINARY = 'file:///data/bcs/mesos/libexec/mesos/bcs-process-executor'
/** Default of `gracePeriod`. Source: docs/reference/bcs.md#process-documents, #stopping-a-process. */
const GRACE_SECONDS = { asDesigned: 1, asImplemented: 0 }

interface GroupLaunch {
  readonly spec: ProcessSpec
  readonly groupId: string
  readonly index: number
  readonly offer: Offer
  readonly asImplemented: boolean
}

/** Creates the taskgroup with this index from an offer that is known to be large enough. */
export function newGroup(api: BcsApi, spec: ProcessSpec, index: number, offer: Offer) {
  const { framework, store } = api.data
  const instanceName = `${index}.${spec.name}.${spec.namespace}.${framework}`
  const id = `${instanceName}.${nanotime(api)}`
  const launch: GroupLaunch = { spec, groupId: id, index, offer, asImplemented: api.data.spec.asImplemented }
  const tasks = assignResources(api, spec, offer).map((assigned, i) =>
    taskInfo(launch, assigned, `${nanotime(api)}.${i}.${instanceName}`),
  )
  const executor = executorInfo(id, store.frameworkId)
  const operation: Operation = { type: 'LAUNCH_GROUP', executor, taskGroup: { tasks } }
  return { id, taskIds: tasks.map(({ taskId }) => taskId), operation }
}

/** Nanoseconds since 1970: last part of a taskgroup's id, first part of a task's id. */
function nanotime(api: BcsApi): string {
  return `${EPOCH_MS + api.now}000000`
}

/** The executor has no shutdown grace period of its own: the agent's flag applies. */
function executorInfo(groupId: string, frameworkId: string | null): ExecutorInfo {
  return {
    type: 'CUSTOM',
    executorId: groupId,
    ...(frameworkId === null ? {} : { frameworkId }),
    command: { shell: false, value: PROCESS_EXECUTOR, uris: [EXECUTOR_BINARY] },
    resources: EXECUTOR_RESOURCES,
    name: 'BcsExec',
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

function processInfo(launch: GroupLaunch, assigned: AssignedProcess, id: string): ProcessInfo {
  const { groupId, asImplemented } = launch
  const { template } = assigned
  const expand = variableExpander(launch, assigned)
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

/** Returns a function that replaces the variables whose values the scheduler knows. */
function variableExpander({ spec, index, offer }: GroupLaunch, { template, ports }: AssignedProcess) {
  const known: Readonly<Record<string, string>> = {
    namespace: spec.namespace,
    processname: spec.name,
    instanceid: String(index),
    hostip: offer.hostname,
    ...Object.fromEntries(Object.entries(ports).map(([name, port]) => [`ports.${name}`, String(port)])),
  }
  const expandKnown = (text: string): string =>
    text.replaceAll(/\$\{([^}]+)\}/g, (whole, name: string) => known[name] ?? whole)
  const workPath = expandKnown(template.workPath)
  const pidFile = expandKnown(template.pidFile)
  return (text: string) => expandKnown(text.replaceAll('${workPath}', workPath).replaceAll('${pidFile}', pidFile))
}

function environment({ template, ports }: AssignedProcess, expand: (text: string) => string): readonly string[] {
  // The values of secrets and config maps are not part of a scenario, so their keys stand in for them.
  const mounted = [...template.secrets, ...template.configmaps].flatMap((source) => source.items)
  return [
    ...template.env.map(({ name, value }) => `${name}=${expand(value)}`),
    ...mounted.filter(({ type }) => type === 'env').map(({ keyOrPath, dataKey }) => `${keyOrPath}=${dataKey}`),
    ...Object.entries(ports).map(([name, port]) => `PORT_${name}=${port}`),
  ]
}

/** In seconds. */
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
