/**
 * Parses the operations of an ACCEPT from JSON. Source: include/mesos/v1/mesos.proto, TaskInfo, ExecutorInfo,
 * CommandInfo, ContainerInfo. `Evolved<T>` is `T` with the field names of API version 1.
 */
import { asObject, asObjects, asText, asTexts, type Fields, memberAt } from '#base/json.ts'
import type { Evolved } from '../dialects.ts'
import type {
  CommandInfo,
  ContainerInfo,
  ExecutorInfo,
  HealthCheckInfo,
  Operation,
  TaskInfo,
} from '../messages/objects.ts'
import { splitByReservation } from '../reservations.ts'
import { formatResources, resourcesOf } from '../resources.ts'
import { unwrapId, numberOf, omitUndefined, type ParseErrors } from './reader.ts'
import { readResources } from './resources.ts'

export function readOperations(errors: ParseErrors, list: unknown): readonly Evolved<Operation>[] {
  return asObjects(list).flatMap((fields) => readOperation(errors, fields))
}

/** Parses an operation; empty if the simulated master does not support its type. */
function readOperation(errors: ParseErrors, fields: Fields): Evolved<Operation> | Evolved<Operation>[] {
  const type = asText(fields['type']) ?? ''
  const payload = asObject(fields[type.toLowerCase()]) ?? {}
  switch (type) {
    case 'LAUNCH':
      return { type, taskInfos: asObjects(payload['task_infos']).map((info) => readTask(errors, info)) }
    case 'LAUNCH_GROUP': {
      const tasks = asObjects(asObject(payload['task_group'])?.['tasks']).map((info) => readTask(errors, info))
      const executorInfo = readExecutor(errors, asObject(payload['executor']))
      if (!executorInfo) errors.push("Expecting 'launch_group.executor' to be present")
      return executorInfo ? { type, executor: executorInfo, taskGroup: { tasks } } : []
    }
    case 'RESERVE':
    case 'UNRESERVE':
      return readReservation(errors, type, payload)
    case 'CREATE':
    case 'DESTROY':
      return { type, volumes: readResources(errors, payload['volumes']) }
    default:
      errors.push(`Operation '${type}' is not simulated`)
      return []
  }
}

/** Splits a RESERVE or UNRESERVE into one operation per combination of role and labels, with plain amounts. */
function readReservation(errors: ParseErrors, type: 'RESERVE' | 'UNRESERVE', fields: Fields): Evolved<Operation>[] {
  const parts = splitByReservation(resourcesOf(readResources(errors, fields['resources'])))
  if (parts.length === 0) return [{ type, role: '*', resources: '' }]
  return parts.map(({ amounts, ...roleAndLabels }) => ({ type, ...roleAndLabels, resources: formatResources(amounts) }))
}

function readTask(errors: ParseErrors, fields: Fields): Evolved<TaskInfo> {
  return omitUndefined({
    name: asText(fields['name']) ?? '',
    taskId: unwrapId(fields['task_id']) ?? '',
    agentId: unwrapId(fields['agent_id']) ?? '',
    resources: readResources(errors, fields['resources']),
    command: readCommand(asObject(fields['command'])),
    executor: readExecutor(errors, asObject(fields['executor'])),
    container: readContainer(asObject(fields['container'])),
    healthCheck: readHealthCheck(asObject(fields['health_check'])),
    killPolicy: killPolicyOf(fields),
    maxCompletionTime: nanoseconds(fields['max_completion_time']),
    labels: recordOfPairs(asObject(fields['labels'])?.['labels'], 'key'),
    data: asText(fields['data']),
  }) as Evolved<TaskInfo>
}

function readExecutor(errors: ParseErrors, fields: Fields | undefined): ExecutorInfo | undefined {
  if (!fields) return undefined
  const type = fields['type']
  return omitUndefined({
    type: type === 'DEFAULT' || type === 'CUSTOM' ? type : undefined,
    executorId: unwrapId(fields['executor_id']) ?? '',
    frameworkId: unwrapId(fields['framework_id']),
    command: readCommand(asObject(fields['command'])),
    container: readContainer(asObject(fields['container'])),
    resources: readResources(errors, fields['resources']),
    shutdownGracePeriod: nanoseconds(fields['shutdown_grace_period']),
    name: asText(fields['name']),
  }) as ExecutorInfo
}

function recordOfPairs(list: unknown, nameField: string): Record<string, string> | undefined {
  if (!Array.isArray(list)) return undefined
  return Object.fromEntries(asObjects(list).map((pair) => [String(pair[nameField]), String(pair['value'] ?? '')]))
}

function readCommand(fields: Fields | undefined): CommandInfo | undefined {
  if (!fields) return undefined
  const uris = asObjects(fields['uris']).map((uri) => String(uri['value'] ?? ''))
  return omitUndefined({
    shell: fields['shell'] !== false,
    value: asText(fields['value']),
    arguments: Array.isArray(fields['arguments']) ? asTexts(fields['arguments']) : undefined,
    environment: recordOfPairs(memberAt(fields, ['environment', 'variables']), 'name'),
    uris: uris.length === 0 ? undefined : uris,
    user: asText(fields['user']),
  }) as CommandInfo
}

function readContainer(fields: Fields | undefined): ContainerInfo | undefined {
  if (!fields) return undefined
  const docker = asObject(fields['docker'])
  return omitUndefined({
    type: fields['type'] === 'DOCKER' ? 'DOCKER' : 'MESOS',
    image: asText(docker?.['image']) ?? asText(memberAt(fields, ['mesos', 'image', 'docker', 'name'])),
    forcePullImage: docker?.['force_pull_image'] === true ? true : undefined,
  }) as ContainerInfo
}

function nanoseconds(value: unknown): number | undefined {
  return numberOf(asObject(value)?.['nanoseconds'])
}

export function killPolicyOf(fields: Fields): TaskInfo['killPolicy'] {
  const gracePeriod = nanoseconds(asObject(fields['kill_policy'])?.['grace_period'])
  return gracePeriod === undefined ? undefined : { gracePeriod }
}

/** The defaults are those of `HealthCheck` in mesos.proto. */
function readHealthCheck(fields: Fields | undefined): HealthCheckInfo | undefined {
  if (!fields) return undefined
  const type = fields['type']
  return {
    type: type === 'HTTP' || type === 'TCP' ? type : 'COMMAND',
    delaySeconds: numberOf(fields['delay_seconds']) ?? 15,
    intervalSeconds: numberOf(fields['interval_seconds']) ?? 10,
    timeoutSeconds: numberOf(fields['timeout_seconds']) ?? 20,
    consecutiveFailures: numberOf(fields['consecutive_failures']) ?? 3,
    gracePeriodSeconds: numberOf(fields['grace_period_seconds']) ?? 10,
  }
}
