/**
 * Parses calls of the scheduler API, version 1, from JSON. Source: include/mesos/v1/scheduler/scheduler.proto, Call;
 * master/validation.cpp, scheduler::call::validate. `Evolved<T>` is `T` with the field names of version 1.
 */
import { asObject, asObjects, asText, asTexts, type Fields } from '#base/json.ts'
import { type Result, err, ok } from '#base/result.ts'
import type { Evolved } from '../dialects.ts'
import type { MessageBodies } from '../messages/bodies.ts'
import type { SchedulerCallType } from '../messages/driverBodies.ts'
import type { FrameworkInfo } from '../messages/objects.ts'
import { uuidFromBytes } from './bytes.ts'
import { type ParseErrors, unwrapId, numberOf, omitUndefined, withoutNulls } from './reader.ts'
import { readResources } from './resources.ts'
import { killPolicyOf, readOperations } from './tasks.ts'

type CallName = SchedulerCallType | 'UPDATE_FRAMEWORK'

export type SchedulerCall = {
  [K in CallName]: { readonly type: K; readonly body: Evolved<MessageBodies[K]> }
}[CallName]

/** Calls that are accepted and answered but have no effect, because operation feedback is not simulated. */
const WITHOUT_EFFECT: ReadonlySet<string> = new Set(['ACKNOWLEDGE_OPERATION_STATUS', 'RECONCILE_OPERATIONS'])

const INVALID = 'Failed to validate scheduler::Call: '

/** Calls that need no payload beside their `type`. */
const WITHOUT_PAYLOAD: ReadonlySet<string> = new Set(['TEARDOWN', 'REVIVE', 'SUPPRESS'])

/**
 * Body of a call in the simulator's form, or null if the call has no effect here. The error is the text of the
 * master's 400 answer.
 */
export function readCall(json: unknown): Result<SchedulerCall | null, string> {
  const call = asObject(withoutNulls(json))
  if (!call) return err('Failed to convert JSON into Call protobuf: Expecting a JSON object')
  const type = asText(call['type'])
  if (type === undefined) return err(`${INVALID}Expecting 'type' to be present`)
  const frameworkId = unwrapId(call['framework_id'])
  if (type !== 'SUBSCRIBE' && frameworkId === undefined) return err(`${INVALID}Expecting 'framework_id' to be present`)
  const payloadKey = type.toLowerCase()
  const payload = asObject(call[payloadKey])
  if (!payload && !WITHOUT_PAYLOAD.has(type)) return err(`${INVALID}Expecting '${payloadKey}' to be present`)
  if (WITHOUT_EFFECT.has(type)) return ok(null)
  if (!Object.hasOwn(BODY_READERS, type))
    return err(`Failed to convert JSON into Call protobuf: Failed to parse enum value '${type}'`)
  const errors: ParseErrors = []
  const body = BODY_READERS[type as CallName](payload ?? {}, errors)
  const [firstError] = errors
  if (firstError !== undefined) return err(firstError)
  if (type !== 'SUBSCRIBE') return ok({ type, body: { frameworkId, ...body } } as SchedulerCall)
  const { frameworkInfo } = body as MessageBodies['SUBSCRIBE']
  if ((frameworkInfo.id ?? '') !== (frameworkId ?? ''))
    return err(`${INVALID}'framework_id' differs from 'subscribe.framework_info.id'`)
  return ok({ type, body } as SchedulerCall)
}

function readFrameworkInfo(errors: ParseErrors, given: unknown): FrameworkInfo {
  const fields = asObject(given) ?? {}
  const [user, name] = [asText(fields['user']), asText(fields['name'])]
  if (user === undefined || name === undefined)
    errors.push('Missing required fields: FrameworkInfo.user, FrameworkInfo.name')
  const capabilities = asObjects(fields['capabilities']).map(({ type }) => String(type))
  const isMultiRole = capabilities.includes('MULTI_ROLE')
  const labels = asObjects(asObject(fields['labels'])?.['labels']).map(({ key, value }) =>
    omitUndefined({ key: String(key), value: asText(value) }),
  )
  return omitUndefined({
    user: user ?? '',
    name: name ?? '',
    id: unwrapId(fields['id']),
    failoverTimeout: numberOf(fields['failover_timeout']) ?? 0,
    checkpoint: fields['checkpoint'] === true,
    roles: isMultiRole ? asTexts(fields['roles']) : [asText(fields['role']) ?? '*'],
    hostname: asText(fields['hostname']) ?? '',
    principal: asText(fields['principal']),
    capabilities,
    webuiUrl: asText(fields['webui_url']),
    labels: labels.length === 0 ? undefined : labels,
  })
}

const unwrapIds = (list: unknown) => asObjects(list).flatMap((item) => unwrapId(item) ?? [])

function readUuid(errors: ParseErrors, fields: Fields): string {
  const uuid = uuidFromBytes(asText(fields['uuid']) ?? '')
  if (uuid === null) errors.push(`${INVALID}Not a valid UUID`)
  return uuid ?? ''
}

const readFilters = (payload: Fields) =>
  omitUndefined({ refuseSeconds: numberOf(asObject(payload['filters'])?.['refuse_seconds']) })

const readInverseOfferAnswer = (payload: Fields) => ({
  inverseOfferIds: unwrapIds(payload['inverse_offer_ids']),
  filters: readFilters(payload),
})

const taskAndAgentIds = (fields: Fields) =>
  omitUndefined({ taskId: unwrapId(fields['task_id']) ?? '', agentId: unwrapId(fields['agent_id']) })

const readSubscription = (payload: Fields, errors: ParseErrors) => ({
  frameworkInfo: readFrameworkInfo(errors, payload['framework_info']),
  suppressedRoles: asTexts(payload['suppressed_roles']),
})

/** Reads the payload of a call, such as `accept` of an ACCEPT. */
type ReadBody<K extends CallName> = (
  payload: Fields,
  errors: ParseErrors,
) => Omit<Evolved<MessageBodies[K]>, 'frameworkId'>

const BODY_READERS: { readonly [K in CallName]: ReadBody<K> } = {
  SUBSCRIBE: readSubscription,
  UPDATE_FRAMEWORK: readSubscription,
  TEARDOWN: () => ({}),
  ACCEPT: (payload, errors) => ({
    offerIds: unwrapIds(payload['offer_ids']),
    operations: readOperations(errors, payload['operations']),
    filters: readFilters(payload),
  }),
  DECLINE: (payload) => ({ offerIds: unwrapIds(payload['offer_ids']), filters: readFilters(payload) }),
  ACCEPT_INVERSE_OFFERS: readInverseOfferAnswer,
  DECLINE_INVERSE_OFFERS: readInverseOfferAnswer,
  REVIVE: (payload) => ({ roles: asTexts(payload['roles']) }),
  SUPPRESS: (payload) => ({ roles: asTexts(payload['roles']) }),
  KILL: (payload) => omitUndefined({ ...taskAndAgentIds(payload), killPolicy: killPolicyOf(payload) }),
  SHUTDOWN: (payload) => ({
    executorId: unwrapId(payload['executor_id']) ?? '',
    agentId: unwrapId(payload['agent_id']) ?? '',
  }),
  ACKNOWLEDGE: (payload, errors) => ({
    agentId: unwrapId(payload['agent_id']) ?? '',
    taskId: unwrapId(payload['task_id']) ?? '',
    uuid: readUuid(errors, payload),
  }),
  RECONCILE: (payload) => ({ tasks: asObjects(payload['tasks']).map(taskAndAgentIds) }),
  MESSAGE: (payload) => ({
    agentId: unwrapId(payload['agent_id']) ?? '',
    executorId: unwrapId(payload['executor_id']) ?? '',
    data: asText(payload['data']) ?? '',
  }),
  REQUEST: (payload, errors) => ({
    requests: asObjects(payload['requests']).map((item) => ({ resources: readResources(errors, item['resources']) })),
  }),
}

export const CALL_TYPES: readonly string[] = [...Object.keys(BODY_READERS), ...WITHOUT_EFFECT]
