/**
 * The schema (`shape.ts`) of a scenario's agents, with Mesos' defaults. Source: slave/flags.cpp, slave/constants.hpp.
 * Numeric arguments are limits: `integer(min, max)`, `ms(min)`, `text(noun, maxLength)`. A `span` is a random duration.
 */
import { coded } from '../errors/coded.ts'
import { agentResources, attributes, componentId, domain, resources, role, nonEmptyText, taskId } from './leaves.ts'
import {
  type Parsed,
  boolean,
  choice,
  list,
  map,
  optional,
  ms,
  required,
  nullable,
  number,
  object,
  withDefault,
  span,
  text,
  integer,
} from './shape.ts'

/** Default resources of an agent. Source: containerizer.cpp, resources (its fall-backs). */
export const DEFAULT_AGENT_RESOURCES = 'cpus:1;mem:1024;disk:10240;ports:[31000-32000]'

export const AGENT_FLAGS = object({
  registrationBackoffFactorMs: withDefault(ms(), 1000),
  executorRegistrationTimeoutMs: withDefault(ms(1), 60_000),
  executorReregistrationTimeoutMs: withDefault(integer(1, 15_000), 2000),
  executorReregistrationRetryIntervalMs: withDefault(nullable(ms(1)), null),
  executorShutdownGracePeriodMs: withDefault(ms(), 5000),
  dockerStopTimeoutMs: withDefault(ms(), 0),
  recoveryTimeoutMs: withDefault(ms(1), 900_000),
  reconfigurationPolicy: withDefault(choice('equal', 'additive'), 'equal'),
  httpCommandExecutor: withDefault(boolean(), false),
  gcDelayMs: withDefault(ms(), 604_800_000),
  diskWatchIntervalMs: withDefault(ms(1), 60_000),
  gcDiskHeadroom: withDefault(number(0, 1), 0.1),
  maxCompletedExecutorsPerFramework: withDefault(integer(), 150),
  authenticationTimeoutMinMs: withDefault(ms(1), 5000),
  authenticationTimeoutMaxMs: withDefault(ms(1), 60_000),
  authenticationBackoffFactorMs: withDefault(ms(), 1000),
})

/** Maximum number of agents in one scenario, after unfolding `count`. */
export const MAX_AGENTS = 20_000

/** Maximum number of executors, and of tasks, that one agent has at the start. */
const MAX_RUNNING = 10_000

/**
 * An id assigned by an earlier master: not empty, `.` or `..`, and without slashes or control characters. Source:
 * validation.cpp, validateID.
 */
const earlierId = () =>
  nullable(text('id', 255, (id) => (/^$|^\.{1,2}$|[/\\\p{Cc}]/u.test(id) ? coded('badMesosId') : null)))

/** An executor that runs on an agent when the scenario begins. Source of `type`: mesos.proto, ExecutorInfo.Type. */
export const EXECUTOR = object({
  id: required(nonEmptyText('executorId')),
  framework: required(nonEmptyText('frameworkId')),
  resources: withDefault(resources(), ''),
  role: withDefault(nullable(role()), null),
  type: withDefault(choice('CUSTOM', 'DEFAULT'), 'CUSTOM'),
})

/** States that a task may have when the scenario begins, terminal ones included. */
export const INITIAL_TASK_STATES = [
  'TASK_RUNNING',
  'TASK_STAGING',
  'TASK_STARTING',
  'TASK_KILLING',
  'TASK_FINISHED',
  'TASK_FAILED',
  'TASK_KILLED',
  'TASK_ERROR',
  'TASK_LOST',
] as const

/** A task that runs on an agent when the scenario begins. */
export const RUNNING_TASK = object({
  id: required(taskId()),
  framework: required(nonEmptyText('frameworkId')),
  name: withDefault(nullable(text('name', 1000)), null),
  resources: withDefault(resources(), ''),
  role: withDefault(nullable(role()), null),
  executor: withDefault(nullable(nonEmptyText('executorId')), null),
  state: withDefault(choice(...INITIAL_TASK_STATES), 'TASK_RUNNING'),
  image: withDefault(nullable(text('imageName', 500)), null),
})

/** What one agent of a group has instead of the group's values. */
const OVERRIDE = object({ resources: optional(agentResources()), attributes: optional(attributes()) })
const agentNumber = () => text('id', 10, (key) => (/^[1-9]\d*$/.test(key) ? null : coded('badAgentNumber')))

export const AGENT = object({
  id: required(componentId()),
  count: optional(integer(1, MAX_AGENTS)),
  overrides: optional(map(agentNumber(), nullable(OVERRIDE), MAX_AGENTS)),
  resources: withDefault(agentResources(), DEFAULT_AGENT_RESOURCES),
  attributes: withDefault(attributes(), {}),
  domain: withDefault(nullable(domain()), null),
  startAtMs: withDefault(ms(), 0),
  containerLaunchMs: withDefault(span(), [20, 60]),
  imagePullMs: withDefault(span(), [2000, 8000]),
  fetchMs: withDefault(span(), [100, 500]),
  flags: withDefault(AGENT_FLAGS, {}),
  agentId: withDefault(earlierId(), null), // Mesos' id, if already registered. `id` is its name in the scenario.
  hostname: withDefault(nullable(nonEmptyText('hostname')), null),
  /** Dynamic reservations, written like `resources` and taken from their unreserved part. */
  reserved: withDefault(resources(), ''),
  executors: withDefault(list(EXECUTOR, MAX_RUNNING), []),
  tasks: withDefault(list(RUNNING_TASK, MAX_RUNNING), []),
})
export type ParsedAgent = Parsed<typeof AGENT>
export type AgentSpec = Omit<ParsedAgent, 'count' | 'overrides'>

/** Ids of the agents for which one entry of `agents` stands: `node` with count 3 gives `node-1`, `node-2`, `node-3`. */
export function expandedIds(id: string, count: number | undefined): readonly string[] {
  return count === undefined ? [id] : Array.from({ length: count }, (_, i) => `${id}-${i + 1}`)
}

interface Group {
  readonly id: string
  readonly count?: number | undefined
  readonly overrides?: Readonly<Record<string, unknown>> | undefined
}

/** Like `expandedIds`, without the agents that `overrides` leaves out. */
export function agentIdsOf({ id, count, overrides }: Group): readonly string[] {
  return expandedIds(id, count).filter((_, i) => count === undefined || overrides?.[i + 1] !== null)
}

/** The single agents for which an entry stands, as written or as parsed. */
export function expandAgent<A extends Group>({
  count,
  overrides,
  ...agent
}: A): readonly Omit<A, 'count' | 'overrides'>[] {
  if (count === undefined) return [agent]
  return expandedIds(agent.id, count).flatMap((id, i) => {
    const own = overrides?.[i + 1] as object | null | undefined
    return own === null ? [] : { ...agent, id, ...own }
  })
}
