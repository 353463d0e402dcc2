/**
 * The schema (`shape.ts`) of a scenario's frameworks, with defaults. `about.ts` explains each kind and key. Numeric
 * arguments are limits: `integer(min, max)`, `ms(min)`, `text(noun, maxLength)`, `list(item, maxLength, minLength)`.
 */
import { coded } from '../errors/coded.ts'
import { allocatable, componentId, names, resources, role, nonEmptyText, taskId } from './leaves.ts'
import {
  type Parsed,
  type Written,
  boolean,
  choice,
  list,
  nonEmptyList,
  map,
  optional,
  ms,
  required,
  nullable,
  number,
  object,
  withDefault,
  text,
  tagged,
  variants,
  integer,
  constant,
  anyObject,
} from './shape.ts'

export const CAPABILITIES = [
  'REVOCABLE_RESOURCES',
  'TASK_KILLING_STATE',
  'GPU_RESOURCES',
  'SHARED_RESOURCES',
  'PARTITION_AWARE',
  'MULTI_ROLE',
  'RESERVATION_REFINEMENT',
  'REGION_AWARE',
] as const

/**
 * Marathon's command-line flags. Its default for `maxParallelOffers` is min(8, cores); we assume eight cores.
 * Source: docs/reference/marathon.md#matching-offers, #leader-timers.
 */
export const MARATHON_FLAGS = object({
  declineOfferDurationMs: withDefault(ms(), 120_000),
  minReviveOffersIntervalMs: withDefault(ms(), 5000),
  suppressOffers: optional(boolean()),
  disableSuppressOffers: optional(boolean()),
  launchTokens: withDefault(integer(), 100),
  launchTokenRefreshIntervalMs: withDefault(ms(1), 30_000),
  maxParallelOffers: withDefault(integer(1), 8),
  maxQueuedOffers: withDefault(integer(), 1024),
  maxInstancesPerOffer: withDefault(integer(1), 5),
  offerMatchingTimeoutMs: withDefault(ms(1), 3000),
  taskOperationNotificationTimeoutMs: withDefault(ms(1), 30_000),
  killChunkSize: withDefault(integer(1), 100),
  killRetryTimeoutMs: withDefault(ms(1), 30_000),
  taskLaunchConfirmTimeoutMs: withDefault(ms(1), 300_000),
  taskLaunchTimeoutMs: withDefault(ms(1), 300_000),
  taskReservationTimeoutMs: withDefault(ms(1), 20_000),
  reconciliationInitialDelayMs: withDefault(ms(), 15_000),
  reconciliationIntervalMs: withDefault(ms(1), 600_000),
  scaleAppsInitialDelayMs: withDefault(ms(), 15_000),
  scaleAppsIntervalMs: withDefault(ms(1), 300_000),
  taskLostExpungeInitialDelayMs: withDefault(ms(), 300_000),
  taskLostExpungeIntervalMs: withDefault(ms(1), 30_000),
  mesosHeartbeatIntervalMs: withDefault(ms(1), 15_000),
  mesosHeartbeatFailureThreshold: withDefault(integer(1), 5),
  storageCompactionIntervalMs: withDefault(ms(1), 30_000),
  failoverTimeoutMs: withDefault(ms(), 604_800_000),
  localPortMin: withDefault(integer(0, 65_535), 10_000),
  localPortMax: withDefault(integer(0, 65_535), 20_000),
  maxRunningDeployments: withDefault(integer(1), 100),
  maxParallelStatusUpdates: withDefault(integer(1), 20),
  maxQueuedStatusUpdates: withDefault(integer(), 10_000),
  eventStreamMaxOutstandingMessages: withDefault(integer(1), 1024),
  gpuSchedulingBehavior: withDefault(choice('restricted', 'unrestricted'), 'restricted'),
  acceptedResourceRolesDefaultBehavior: withDefault(choice('any', 'unreserved', 'reserved'), 'any'),
  mesosRole: optional(role()),
  mesosUser: withDefault(nullable(text('user', 100)), null),
  maintenanceMode: withDefault(boolean(), true),
  drainingSeconds: withDefault(integer(), 0),
  enableFeatures: withDefault(names('featureNames'), []),
})

const COMMON_KEYS = {
  id: required(componentId()),
  role: optional(role()),
  roles: optional(nonEmptyList(role(), 100)),
  suppressedRoles: withDefault(list(role(), 100), []),
  capabilities: withDefault(nullable(list(choice(...CAPABILITIES), 20)), null),
  startAtMs: withDefault(ms(), 0),
  stopAtMs: withDefault(nullable(ms()), null),
  callbackMs: withDefault(ms(), 0),
  name: withDefault(nullable(nonEmptyText('name')), null),
}

/** Default size of a task: 1 cpu and 128 MB, as in Mesos' example frameworks. */
export const TASK = object({
  id: required(taskId()),
  count: withDefault(nullable(integer(1, 100_000)), null),
  cpus: withDefault(number(0, 1e6), 1),
  mem: withDefault(number(0), 128),
  disk: withDefault(number(0), 0),
  gpus: withDefault(integer(0, 1e6), 0),
  ports: withDefault(integer(0, 10_000), 0),
  atMs: withDefault(ms(), 0),
  intervalMs: optional(ms(1)),
  runMs: withDefault(nullable(ms()), null),
  exitCode: withDefault(integer(0, 255), 0),
  ignoreSigterm: withDefault(boolean(), false),
  killGraceMs: withDefault(nullable(ms()), null),
  perOffer: withDefault(nullable(integer(1)), null),
  image: withDefault(nullable(text('imageName', 500)), null),
  group: withDefault(boolean(), false),
  reserve: withDefault(boolean(), false),
  maxCompletionMs: withDefault(nullable(ms()), null),
})
export const TASKS = list(TASK, 1000)

/** Keys of frameworks that can resume tasks from before the scenario. */
const FAILOVER_KEYS = {
  frameworkId: withDefault(nullable(nonEmptyText('assignedId')), null),
  failedTasks: optional(list(object({ app: optional(nonEmptyText('appId')), count: required(integer(1)) }), 100_000)),
}

const MARATHON = object({
  kind: required(constant('marathon')),
  ...COMMON_KEYS,
  ...FAILOVER_KEYS,
  /** Follow the real code where it departs from its documentation. */
  asImplemented: withDefault(boolean(), false),
  /** Source: RestartSec in Marathon's systemd unit on DC/OS. */
  restartDelayMs: withDefault(ms(), 15_000),
  flags: withDefault(MARATHON_FLAGS, {}),
  apps: withDefault(list(anyObject({ requires: ['id'] }), 10_000), []),
  pods: withDefault(list(anyObject({ requires: ['id'] }), 10_000), []),
})

/** Syntax that is valid but unsupported passes here; the master refuses it when the framework subscribes. */
function isValidRegex(source: string): boolean {
  try {
    return Boolean(new RegExp(source, 'u'))
  } catch {
    return false
  }
}

const attribute = required(nonEmptyText('attributeName'))
const value = required(text('text', 1000))
const regex = required(text('regex', 1000, (source) => (isValidRegex(source) ? null : coded('badRegex'))))
/** Source: scheduler.proto, AttributeConstraint; `@hostname`, `@region` and `@zone` are written as in Marathon. */
const CONSTRAINT = tagged('predicate', {
  exists: { attribute },
  notExists: { attribute },
  textEquals: { attribute, value },
  textNotEquals: { attribute, value },
  textMatches: { attribute, value: regex },
  textNotMatches: { attribute, value: regex },
})

export const BATCH = object({
  kind: required(constant('batch')),
  ...COMMON_KEYS,
  ...FAILOVER_KEYS,
  api: withDefault(choice('v0', 'v1'), 'v0'),
  checkpoint: withDefault(boolean(), false),
  failoverTimeoutMs: withDefault(ms(), 0),
  refuseMs: withDefault(ms(), 5000),
  suppressWhenIdle: withDefault(boolean(), false),
  onDone: withDefault(nullable(choice('teardown', 'disconnect')), null),
  executor: withDefault(choice('command', 'custom'), 'command'),
  requestResources: withDefault(nullable(resources()), null),
  messageToExecutor: withDefault(nullable(nonEmptyText('message')), null),
  offerFilters: withDefault(map(role(), allocatable(), 100), {}),
  offerConstraints: withDefault(map(role(), list(list(CONSTRAINT, 100), 100), 100), {}),
  tasks: withDefault(TASKS, []),
})

/** A framework that keeps its offers without answering them. */
const HOARDER = object({ kind: required(constant('hoarder')), ...COMMON_KEYS })

/** A real scheduler program that connects to the simulated master. */
const EXTERNAL = object({ kind: required(constant('external')), ...COMMON_KEYS })

/**
 * When BCS' daemon on each agent first checks its processes; null for a random time per daemon. Source:
 * docs/reference/bcs.md#checking-a-process.
 */
export const BCS_FLAGS = object({ daemonCheckPhaseMs: withDefault(nullable(integer(1, 5000)), null) })

const BCS = object({
  kind: required(constant('bcs')),
  ...COMMON_KEYS,
  asImplemented: withDefault(boolean(), false),
  flags: withDefault(BCS_FLAGS, {}),
})

const KINDS = { marathon: MARATHON, batch: BATCH, hoarder: HOARDER, bcs: BCS, external: EXTERNAL }
type Kinds = typeof KINDS

export type ParsedFramework = Parsed<Kinds[keyof Kinds]>
export type DocumentOf<K extends keyof Kinds> = Written<Kinds[K]>

/** A parsed framework whose keys for roles are merged into `roles`. */
export type SpecOf<K extends keyof Kinds> = Omit<Parsed<Kinds[K]>, 'role' | 'roles'> & {
  readonly roles: readonly string[]
}

/** The flags `suppressOffers` and `mesosRole` are merged into `disableSuppressOffers` and `roles`. */
export type MarathonSpec = Omit<SpecOf<'marathon'>, 'flags'> & {
  readonly flags: Omit<Parsed<typeof MARATHON_FLAGS>, 'suppressOffers' | 'mesosRole'> & {
    readonly disableSuppressOffers: boolean
  }
}

export type FrameworkSpec = MarathonSpec | SpecOf<'batch'> | SpecOf<'hoarder'> | SpecOf<'bcs'> | SpecOf<'external'>

export const FRAMEWORK = variants<ParsedFramework, DocumentOf<keyof Kinds>>('kind', KINDS)

function rolesOf({ role: singleRole, roles }: ParsedFramework, mesosRoleFlag?: string): readonly string[] {
  return roles ?? [singleRole ?? mesosRoleFlag ?? '*']
}

export function frameworkSpec(parsed: ParsedFramework): FrameworkSpec {
  if (parsed.kind !== 'marathon') {
    const { role: _role, ...rest } = parsed
    return { ...rest, roles: rolesOf(parsed) }
  }
  const { role: _role, flags, ...rest } = parsed
  const { suppressOffers, disableSuppressOffers, mesosRole, ...otherFlags } = flags
  const isDisabled = disableSuppressOffers ?? suppressOffers === false
  return { ...rest, roles: rolesOf(parsed, mesosRole), flags: { ...otherFlags, disableSuppressOffers: isDisabled } }
}
