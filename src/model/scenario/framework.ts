/** Frameworks of the document by kind, with defaults. */
import { coded } from '../errors/coded.ts'
import type { OfferConstraint } from '../offerConstraints.ts'
import { allocatable, componentId, names, resources, role, someText, taskId } from './leaves.ts'
import {
  type Parsed,
  type Written,
  boolean,
  choice,
  list,
  map,
  may,
  ms,
  must,
  nullable,
  number,
  object,
  or,
  text,
  variants,
  whole,
  constant,
  document,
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
 * Source: docs/reference/marathon.md#matching-offers, #leader-timers. Marathon processes min(8, cores) offers in
 * parallel: 8 on a machine with eight cores.
 */
export const MARATHON_FLAGS = object({
  declineOfferDurationMs: or(ms(), 120_000),
  minReviveOffersIntervalMs: or(ms(), 5000),
  suppressOffers: may(boolean()),
  disableSuppressOffers: may(boolean()),
  launchTokens: or(whole(), 100),
  launchTokenRefreshIntervalMs: or(ms(1), 30_000),
  maxParallelOffers: or(whole(1), 8),
  maxQueuedOffers: or(whole(), 1024),
  maxInstancesPerOffer: or(whole(1), 5),
  offerMatchingTimeoutMs: or(ms(1), 3000),
  taskOperationNotificationTimeoutMs: or(ms(1), 30_000),
  killChunkSize: or(whole(1), 100),
  killRetryTimeoutMs: or(ms(1), 30_000),
  taskLaunchConfirmTimeoutMs: or(ms(1), 300_000),
  taskLaunchTimeoutMs: or(ms(1), 300_000),
  taskReservationTimeoutMs: or(ms(1), 20_000),
  reconciliationInitialDelayMs: or(ms(), 15_000),
  reconciliationIntervalMs: or(ms(1), 600_000),
  scaleAppsInitialDelayMs: or(ms(), 15_000),
  scaleAppsIntervalMs: or(ms(1), 300_000),
  taskLostExpungeInitialDelayMs: or(ms(), 300_000),
  taskLostExpungeIntervalMs: or(ms(1), 30_000),
  mesosHeartbeatIntervalMs: or(ms(1), 15_000),
  mesosHeartbeatFailureThreshold: or(whole(1), 5),
  storageCompactionIntervalMs: or(ms(1), 30_000),
  failoverTimeoutMs: or(ms(), 604_800_000),
  localPortMin: or(whole(0, 65_535), 10_000),
  localPortMax: or(whole(0, 65_535), 20_000),
  maxRunningDeployments: or(whole(1), 100),
  maxParallelStatusUpdates: or(whole(1), 20),
  maxQueuedStatusUpdates: or(whole(), 10_000),
  eventStreamMaxOutstandingMessages: or(whole(1), 1024),
  gpuSchedulingBehavior: or(choice('restricted', 'unrestricted'), 'restricted'),
  acceptedResourceRolesDefaultBehavior: or(choice('any', 'unreserved', 'reserved'), 'any'),
  mesosRole: may(role()),
  mesosUser: or(nullable(text('user', 100)), null),
  maintenanceMode: or(boolean(), true),
  drainingSeconds: or(whole(), 0),
  enableFeatures: or(names('featureNames'), []),
})

const COMMON = {
  id: must(componentId()),
  role: may(role()),
  roles: may(list(role(), 100, 1)),
  suppressedRoles: or(list(role(), 100), []),
  capabilities: or(nullable(list(choice(...CAPABILITIES), 20)), null),
  startAtMs: or(ms(), 0),
  stopAtMs: or(nullable(ms()), null),
  callbackMs: or(ms(), 0),
  name: or(nullable(someText('name')), null),
}

/** Default size of a task: 1 cpu and 128 MB, as in Mesos' example frameworks. */
export const TASK = object({
  id: must(taskId()),
  count: or(nullable(whole(1, 100_000)), null),
  cpus: or(number(0, 1e6), 1),
  mem: or(number(0), 128),
  disk: or(number(0), 0),
  gpus: or(whole(0, 1e6), 0),
  ports: or(whole(0, 10_000), 0),
  atMs: or(ms(), 0),
  runMs: or(nullable(ms()), null),
  exitCode: or(whole(0, 255), 0),
  ignoreSigterm: or(boolean(), false),
  killGraceMs: or(nullable(ms()), null),
  perOffer: or(nullable(whole(1)), null),
  image: or(nullable(text('imageName', 500)), null),
  group: or(boolean(), false),
  reserve: or(boolean(), false),
  maxCompletionMs: or(nullable(ms()), null),
})
export const TASKS = list(TASK, 1000)

/** Keys of frameworks that can resume tasks from before the scenario. */
const RETURNING = { frameworkId: or(nullable(someText('assignedId')), null) }

const MARATHON = object({
  kind: must(constant('marathon')),
  ...COMMON,
  ...RETURNING,
  asImplemented: or(boolean(), false),
  flags: or(MARATHON_FLAGS, {}),
  apps: or(list(document('id'), 10_000), []),
  pods: or(list(document('id'), 10_000), []),
})

/**
 * Whether a regular expression can be parsed. The master itself refuses unsupported syntax when the framework
 * subscribes.
 */
function isExpression(source: string): boolean {
  try {
    return new RegExp(source, 'u').source !== ''
  } catch {
    return false
  }
}

const attribute = must(someText('attributeName'))
const value = must(text('text', 1000))
const regex = must(text('regex', 1000, (source) => (isExpression(source) ? null : coded('badRegex'))))
/** Source: scheduler.proto, AttributeConstraint; `@hostname`, `@region` and `@zone` are written as in Marathon's constraints. */
const CONSTRAINT = variants<OfferConstraint>('predicate', {
  exists: object({ predicate: must(constant('exists')), attribute }),
  notExists: object({ predicate: must(constant('notExists')), attribute }),
  textEquals: object({ predicate: must(constant('textEquals')), attribute, value }),
  textNotEquals: object({ predicate: must(constant('textNotEquals')), attribute, value }),
  textMatches: object({ predicate: must(constant('textMatches')), attribute, value: regex }),
  textNotMatches: object({ predicate: must(constant('textNotMatches')), attribute, value: regex }),
})

const BATCH = object({
  kind: must(constant('batch')),
  ...COMMON,
  ...RETURNING,
  api: or(choice('v0', 'v1'), 'v0'),
  checkpoint: or(boolean(), false),
  failoverTimeoutMs: or(ms(), 0),
  refuseMs: or(ms(), 5000),
  onDone: or(nullable(choice('teardown', 'disconnect')), null),
  executor: or(choice('command', 'custom'), 'command'),
  requestResources: or(nullable(resources()), null),
  messageToExecutor: or(nullable(someText('message')), null),
  offerFilters: or(map(role(), allocatable(), 100), {}),
  offerConstraints: or(map(role(), list(list(CONSTRAINT, 100), 100), 100), {}),
  tasks: or(TASKS, []),
})

const HOARDER = object({ kind: must(constant('hoarder')), ...COMMON })

const EXTERNAL = object({ kind: must(constant('external')), ...COMMON })

/**
 * Time of the daemons' first check of their processes; null if each daemon draws its own. Source:
 * docs/reference/bcs.md#checking-a-process.
 */
export const BCS_FLAGS = object({ daemonCheckPhaseMs: or(nullable(whole(1, 5000)), null) })

const BCS = object({
  kind: must(constant('bcs')),
  ...COMMON,
  asImplemented: or(boolean(), false),
  flags: or(BCS_FLAGS, {}),
})

const KINDS = { marathon: MARATHON, batch: BATCH, hoarder: HOARDER, bcs: BCS, external: EXTERNAL }
type Kinds = typeof KINDS

export type FrameworkRead = Parsed<Kinds[keyof Kinds]>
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

export const FRAMEWORK = variants<FrameworkRead, DocumentOf<keyof Kinds>>('kind', KINDS)

function rolesOf({ role: one, roles }: FrameworkRead, byFlag?: string): readonly string[] {
  return roles ?? [one ?? byFlag ?? '*']
}

export function frameworkSpec(read: FrameworkRead): FrameworkSpec {
  if (read.kind !== 'marathon') {
    const { role: _role, ...rest } = read
    return { ...rest, roles: rolesOf(read) }
  }
  const { role: _role, flags, ...rest } = read
  const { suppressOffers, disableSuppressOffers, mesosRole, ...kept } = flags
  const disabled = disableSuppressOffers ?? suppressOffers === false
  return { ...rest, roles: rolesOf(read, mesosRole), flags: { ...kept, disableSuppressOffers: disabled } }
}
