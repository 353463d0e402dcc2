/**
 * Parses calls of the scheduler API, version 1, from JSON. Source: include/mesos/v1/scheduler/scheduler.proto, Call;
 * master/validation.cpp, scheduler::call::validate.
 */
import { asObject, asObjects, asText, asTexts, type Fields } from '#base/json.ts'
import { type Result, err, ok } from '#base/result.ts'
import type { Evolved } from '../dialects.ts'
import type { MessageBodies } from '../messages/bodies.ts'
import type { SchedulerCallType } from '../messages/driverBodies.ts'
import type { FrameworkInfo } from '../messages/objects.ts'
import { uuidFromBytes } from './bytes.ts'
import { type Faults, idOf, numberOf, present, withoutNulls } from './reader.ts'
import { readResources } from './resources.ts'
import { killPolicyOf, readOperations } from './tasks.ts'

type CallName = SchedulerCallType | 'UPDATE_FRAMEWORK'

export type SchedulerCall = {
  [K in CallName]: { readonly type: K; readonly body: Evolved<MessageBodies[K]> }
}[CallName]

/** Calls that are accepted and answered but have no effect, because operations have no feedback here. */
const WITHOUT_EFFECT: ReadonlySet<string> = new Set(['ACKNOWLEDGE_OPERATION_STATUS', 'RECONCILE_OPERATIONS'])

const INVALID = 'Failed to validate scheduler::Call: '

function frameworkInfo(faults: Faults, given: unknown): FrameworkInfo {
  const fields = asObject(given) ?? {}
  const [user, name] = [asText(fields['user']), asText(fields['name'])]
  if (user === undefined || name === undefined)
    faults.push('Missing required fields: FrameworkInfo.user, FrameworkInfo.name')
  const capabilities = asObjects(fields['capabilities']).map(({ type }) => String(type))
  const isMulti = capabilities.includes('MULTI_ROLE')
  const labels = asObjects(asObject(fields['labels'])?.['labels']).map(({ key, value }) =>
    present({ key: String(key), value: asText(value) }),
  )
  return present({
    user: user ?? '',
    name: name ?? '',
    id: idOf(fields['id']),
    failoverTimeout: numberOf(fields['failover_timeout']) ?? 0,
    checkpoint: fields['checkpoint'] === true,
    roles: isMulti ? asTexts(fields['roles']) : [asText(fields['role']) ?? '*'],
    hostname: asText(fields['hostname']) ?? '',
    principal: asText(fields['principal']),
    capabilities,
    webuiUrl: asText(fields['webui_url']),
    labels: labels.length === 0 ? undefined : labels,
  })
}

const ids = (list: unknown) => asObjects(list).flatMap((one) => idOf(one) ?? [])

function uuidIn(faults: Faults, fields: Fields): string {
  const uuid = uuidFromBytes(asText(fields['uuid']) ?? '')
  if (uuid === null) faults.push(`${INVALID}Not a valid UUID`)
  return uuid ?? ''
}

const filters = (own: Fields) => present({ refuseSeconds: numberOf(asObject(own['filters'])?.['refuse_seconds']) })

const inverseAnswer = (own: Fields) => ({ inverseOfferIds: ids(own['inverse_offer_ids']), filters: filters(own) })

const taskOn = (fields: Fields) => present({ taskId: idOf(fields['task_id']) ?? '', agentId: idOf(fields['agent_id']) })

const subscription = (own: Fields, faults: Faults) => ({
  frameworkInfo: frameworkInfo(faults, own['framework_info']),
  suppressedRoles: asTexts(own['suppressed_roles']),
})

/** Reads a call's own member, such as `accept` of an ACCEPT. */
type ReadBody<K extends CallName> = (own: Fields, faults: Faults) => Omit<Evolved<MessageBodies[K]>, 'frameworkId'>

const BODIES: { readonly [K in CallName]: ReadBody<K> } = {
  SUBSCRIBE: subscription,
  UPDATE_FRAMEWORK: subscription,
  TEARDOWN: () => ({}),
  ACCEPT: (own, faults) => ({
    offerIds: ids(own['offer_ids']),
    operations: readOperations(faults, own['operations']),
    filters: filters(own),
  }),
  DECLINE: (own) => ({ offerIds: ids(own['offer_ids']), filters: filters(own) }),
  ACCEPT_INVERSE_OFFERS: inverseAnswer,
  DECLINE_INVERSE_OFFERS: inverseAnswer,
  REVIVE: (own) => ({ roles: asTexts(own['roles']) }),
  SUPPRESS: (own) => ({ roles: asTexts(own['roles']) }),
  KILL: (own) => present({ ...taskOn(own), killPolicy: killPolicyOf(own) }),
  SHUTDOWN: (own) => ({ executorId: idOf(own['executor_id']) ?? '', agentId: idOf(own['agent_id']) ?? '' }),
  ACKNOWLEDGE: (own, faults) => ({
    agentId: idOf(own['agent_id']) ?? '',
    taskId: idOf(own['task_id']) ?? '',
    uuid: uuidIn(faults, own),
  }),
  RECONCILE: (own) => ({ tasks: asObjects(own['tasks']).map(taskOn) }),
  MESSAGE: (own) => ({
    agentId: idOf(own['agent_id']) ?? '',
    executorId: idOf(own['executor_id']) ?? '',
    data: asText(own['data']) ?? '',
  }),
  REQUEST: (own, faults) => ({
    requests: asObjects(own['requests']).map((one) => ({ resources: readResources(faults, one['resources']) })),
  }),
}

export const CALL_TYPES: readonly string[] = [...Object.keys(BODIES), ...WITHOUT_EFFECT]

/** Calls that need no payload beside their `type`. */
const BARE: ReadonlySet<string> = new Set(['TEARDOWN', 'REVIVE', 'SUPPRESS'])

/**
 * Body of a call in the simulator's form, or null if the call has no effect here. The error is the text of the
 * master's 400 answer.
 */
export function readCall(json: unknown): Result<SchedulerCall | null, string> {
  const call = asObject(withoutNulls(json))
  if (!call) return err('Failed to convert JSON into Call protobuf: Expecting a JSON object')
  const type = asText(call['type'])
  if (type === undefined) return err(`${INVALID}Expecting 'type' to be present`)
  const frameworkId = idOf(call['framework_id'])
  if (type !== 'SUBSCRIBE' && frameworkId === undefined) return err(`${INVALID}Expecting 'framework_id' to be present`)
  const member = type.toLowerCase()
  const own = asObject(call[member])
  if (!own && !BARE.has(type)) return err(`${INVALID}Expecting '${member}' to be present`)
  if (WITHOUT_EFFECT.has(type)) return ok(null)
  if (!Object.hasOwn(BODIES, type))
    return err(`Failed to convert JSON into Call protobuf: Failed to parse enum value '${type}'`)
  const faults: Faults = []
  const name = type as CallName
  const body = { ...(name === 'SUBSCRIBE' ? {} : { frameworkId }), ...BODIES[name](own ?? {}, faults) }
  const [fault] = faults
  if (fault !== undefined) return err(fault)
  const claimedId = name === 'SUBSCRIBE' ? (body as MessageBodies['SUBSCRIBE']).frameworkInfo.id : frameworkId
  if ((claimedId ?? '') !== (frameworkId ?? ''))
    return err(`${INVALID}'framework_id' differs from 'subscribe.framework_info.id'`)
  return ok({ type: name, body } as SchedulerCall)
}
