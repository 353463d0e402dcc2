/**
 * Validates launches in Mesos' order of checks. The first error is reported to the scheduler. Source: validation.cpp,
 * task::validate, executor::validate, task::group::validate.
 */
import { sameJson } from '#base/json.ts'
import type { ContainerInfo, ExecutorInfo, HealthCheckInfo, TaskInfo } from '#model/messages/objects.ts'
import {
  addResources,
  containsResources,
  equalResources,
  formatMilli,
  NO_RESOURCES,
  type Resources,
  scalarMilli,
  toMilli,
} from '#model/resources.ts'
import { allocatedText } from '../allocatedText.ts'
import { toResources, sumResources } from '../resourceText.ts'
import type { AgentRecord, FrameworkRecord } from './data.ts'

/** What the operations of an ACCEPT are validated against. */
export interface AcceptContext {
  readonly framework: FrameworkRecord
  readonly agent: AgentRecord
  /** Role to which the offers are allocated. */
  readonly role: string
  /** Remaining resources of the offers. */
  readonly remaining: Resources
}

const MIN_CPUS_MILLI = 10
const MIN_MEM_MILLI = toMilli(32)
/** NAME_MAX on Linux. */
const MAX_ID_LENGTH = 255

/** Source: common/validation.cpp, validateID. */
export function idError(id: string): string | null {
  if (id === '') return 'ID must not be empty'
  if (id.length > MAX_ID_LENGTH) return `ID must not be greater than ${MAX_ID_LENGTH} characters`
  if (id === '.' || id === '..') return `'${id}' is disallowed`
  const isControl = (c: string): boolean => c < ' ' || c === '\u007f'
  return [...id].some((c) => isControl(c) || c === '/' || c === '\\') ? `'${id}' contains invalid characters` : null
}

/** Returns the error in a task of a LAUNCH, or null. */
export function taskError(accept: AcceptContext, task: TaskInfo): string | null {
  const { executor } = task
  return (
    commonError(accept, task) ??
    commandOrExecutorError(task) ??
    (executor && customExecutorError(accept, executor)) ??
    capacityError(accept, task)
  )
}

function commonError({ framework, agent }: AcceptContext, task: TaskInfo): string | null {
  const { taskId, slaveId, healthCheck, container } = task
  const badId = idError(taskId)
  if (badId !== null) return badId
  if (framework.tasks.has(taskId)) return `Task has duplicate ID: ${taskId}`
  if (framework.unreachable.has(taskId)) return `Task reuses the ID of an unreachable task: ${taskId}`
  if (slaveId !== agent.id) return `Task uses invalid agent ${slaveId} while agent ${agent.id} is expected`
  if ((task.killPolicy?.gracePeriod ?? 0) < 0) return "Task's 'kill_policy.grace_period' must be non-negative"
  if ((task.maxCompletionTime ?? 0) < 0) return "Task's `max_completion_time` must be non-negative"
  return (
    prefixed('Task uses invalid health check: ', healthCheck && healthError(healthCheck)) ??
    resourcesError(toResources(task.resources)) ??
    prefixed("Task's `ContainerInfo` is invalid: ", container && containerError(container))
  )
}

function prefixed(prefix: string, error: string | null | undefined): string | null {
  return error ? prefix + error : null
}

/** Source: common/validation.cpp, validateHealthCheck. */
function healthError(check: HealthCheckInfo): string | null {
  const times = {
    delay_seconds: check.delaySeconds,
    grace_period_seconds: check.gracePeriodSeconds,
    interval_seconds: check.intervalSeconds,
    timeout_seconds: check.timeoutSeconds,
  }
  const negative = Object.entries(times).find(([, seconds]) => !(seconds >= 0)) // Also finds NaN.
  return negative ? `Expecting '${negative[0]}' to be non-negative` : null
}

function resourcesError(resources: Resources): string | null {
  if (resources.length === 0) return 'Task uses no resources'
  const mixed = resources.find((entry) =>
    resources.some((other) => other.name === entry.name && other.revocable !== entry.revocable),
  )
  return mixed
    ? `Task mixes revocable and non-revocable resources: Cannot use both revocable and non-revocable '${mixed.name}' at the same time`
    : null
}

/** Source: common/validation.cpp, validateContainerInfo. */
function containerError(container: ContainerInfo): string | null {
  const lacksImage = container.type === 'DOCKER' && (container.image === undefined || container.image === '')
  return lacksImage ? "DockerInfo 'docker' is not set for DOCKER typed ContainerInfo" : null
}

function commandOrExecutorError(task: TaskInfo): string | null {
  const both = task.executor !== undefined && task.command !== undefined
  const none = task.executor === undefined && task.command === undefined
  return both || none ? 'Task should have at least one (but not both) of CommandInfo or ExecutorInfo present' : null
}

function customExecutorError(accept: AcceptContext, executor: ExecutorInfo): string | null {
  const error = executorError(accept, executor)
  if (error !== null) return error
  if (executor.type === 'DEFAULT') return "'ExecutorInfo.type' must be 'CUSTOM'"
  return executor.command ? null : "'ExecutorInfo.command' must be set"
}

/** Source: validation.cpp, executor::internal::validate. */
function executorError({ framework, agent }: AcceptContext, executor: ExecutorInfo): string | null {
  const { executorId, frameworkId = framework.id, shutdownGracePeriod = 0 } = executor
  const error = typeError(executor) ?? idError(executorId)
  if (error !== null) return error
  if (shutdownGracePeriod < 0) return "ExecutorInfo's 'shutdown_grace_period' must be non-negative"
  if (frameworkId !== framework.id)
    return `ExecutorInfo has an invalid FrameworkID (Actual: ${frameworkId} vs Expected: ${framework.id})`
  const known = agent.executors.get(framework.id)?.get(executorId)?.info
  if (!known || sameExecutor(known, executor)) return null
  return 'ExecutorInfo is not compatible with existing ExecutorInfo with same ExecutorID.'
}

function typeError({ type, command }: ExecutorInfo): string | null {
  if (type === 'DEFAULT' && command) return "'ExecutorInfo.command' must not be set for 'DEFAULT' executor"
  return type === 'CUSTOM' && !command ? "'ExecutorInfo.command' must be set for 'CUSTOM' executor" : null
}

/** Whether two executors are equal, except for fields that the master sets. */
function sameExecutor(a: ExecutorInfo, b: ExecutorInfo): boolean {
  const otherFields = ({
    frameworkId: _framework,
    allocationInfo: _role,
    resources: _resources,
    ...rest
  }: ExecutorInfo) => rest
  return sameJson(otherFields(a), otherFields(b)) && equalResources(toResources(a.resources), toResources(b.resources))
}

/** Resources of a new executor; none if it runs on the agent already. */
export function executorNeeds({ framework, agent }: AcceptContext, executor: ExecutorInfo | undefined): Resources {
  if (!executor || agent.executors.get(framework.id)?.has(executor.executorId)) return NO_RESOURCES
  return toResources(executor.resources)
}

function capacityError(accept: AcceptContext, task: TaskInfo): string | null {
  const needs = addResources(toResources(task.resources), executorNeeds(accept, task.executor))
  return shortageError(accept, needs, 'task and its executor is')
}

function shortageError(
  { agent, role, remaining }: AcceptContext,
  needs: Resources,
  subjectAndVerb: string,
): string | null {
  const text = (resources: Resources): string => allocatedText(resources, role, agent.reserved)
  return containsResources(remaining, needs)
    ? null
    : `Total resources ${text(needs)} required by ${subjectAndVerb} more than available ${text(remaining)}`
}

/** Returns the error in a task group, or null. An error refuses the whole group. */
export function groupError(accept: AcceptContext, executor: ExecutorInfo, tasks: readonly TaskInfo[]): string | null {
  const ids = new Set<string>()
  for (const task of tasks) {
    if (ids.has(task.taskId)) return `Task has duplicate ID: ${task.taskId}`
    ids.add(task.taskId)
    const dockerError = task.container?.type === 'DOCKER' ? 'Docker ContainerInfo is not supported on the task' : null
    const error = commonError(accept, task) ?? dockerError
    if (error !== null) return `Task '${task.taskId}' is invalid: ${error}`
  }
  const needs = sumResources([...tasks.map((task) => toResources(task.resources)), executorNeeds(accept, executor)])
  return groupExecutorError(accept, executor, tasks) ?? shortageError(accept, needs, 'task group and its executor are')
}

function groupExecutorError(accept: AcceptContext, executor: ExecutorInfo, tasks: readonly TaskInfo[]): string | null {
  const { executorId } = executor
  const resources = toResources(executor.resources)
  const mismatched = tasks.find((task) => task.executor && !sameExecutor(task.executor, executor))
  return (
    executorError(accept, executor) ??
    (executor.type === undefined ? "'ExecutorInfo.type' must be set" : null) ??
    (mismatched && `The \`ExecutorInfo\` of task '${mismatched.taskId}' is different from executor '${executorId}'`) ??
    minimumError(executorId, 'less CPUs', scalarMilli(resources, 'cpus'), MIN_CPUS_MILLI, '') ??
    minimumError(executorId, 'less memory', scalarMilli(resources, 'mem'), MIN_MEM_MILLI, 'MB') ??
    (scalarMilli(resources, 'disk') > 0 ? null : `Executor '${executorId}' uses no disk`)
  )
}

function minimumError(id: string, what: string, has: number, min: number, unit: string): string | null {
  if (has >= min) return null
  const text = (milli: number): string => `${formatMilli(milli)}${unit}`
  return `Executor '${id}' uses ${what} (${has === 0 ? 'None' : text(has)}) than the minimum required (${text(min)})`
}
