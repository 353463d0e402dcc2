/** The master's operator API, version 1, in JSON. Source: master/http.cpp, api; master/validation.cpp, validate. */
import { asObject, asObjects, asText, type Fields, isObjectList, parseOrUndefined } from '#base/json.ts'
import { unwrapId, withoutNulls } from '#model/scheduler/reader.ts'
import { VERSION } from '#sim/components/master/answers/agents.ts'
import { flagsAnswer } from '#sim/components/master/answers/flags.ts'
import { metricsAnswer } from '#sim/components/master/answers/metrics.ts'
import {
  agentsResponse,
  frameworksResponse,
  masterResponse,
  rolesResponse,
} from '#sim/components/master/answers/operator.ts'
import { executorsResponse, tasksResponse } from '#sim/components/master/answers/operatorTasks.ts'
import { masterView, type MasterView } from '#sim/components/master/answers/view.ts'
import type { HttpRequest, Reply, Response } from '../http.ts'
import { serverInfoFor } from '../served.ts'
import type { Session } from '../session.ts'
import { acceptsJson, JSON_ONLY_MESSAGE, NOT_JSON, textReply, methodOrTypeRefusal } from '../v1.ts'
import {
  deactivateAgent,
  drainAgent,
  markAgentGone,
  performOnAgent,
  teardown,
  updateWeights,
  weightInfos,
} from './changes.ts'
import { changeMachines, maintenanceSchedule, maintenanceStatus, updateSchedule } from './maintenance.ts'
import type { Master } from './perform.ts'
import { quotaStatus, removeQuota, requestQuota, updateQuota } from './quota.ts'
import { changeReservation } from './reservations.ts'
import { type OperatorStreams, stateResponse } from './streams.ts'

const nameValuePairs = (all: Readonly<Record<string, unknown>>): readonly object[] =>
  Object.entries(all).map(([name, value]) => ({ name, value }))

const READS = new Map<string, (view: MasterView, session: Session) => object>([
  ['GET_HEALTH', () => ({ healthy: true })],
  ['GET_FLAGS', ({ scenario }) => ({ flags: nameValuePairs(flagsAnswer(scenario.master).flags) })],
  ['GET_VERSION', () => ({ version_info: VERSION })],
  ['GET_METRICS', (view, { now }) => ({ metrics: nameValuePairs(metricsAnswer(view, now)) })],
  ['GET_LOGGING_LEVEL', () => ({ level: 0 })],
  ['GET_STATE', stateResponse],
  ['GET_AGENTS', agentsResponse],
  ['GET_FRAMEWORKS', frameworksResponse],
  ['GET_EXECUTORS', executorsResponse],
  ['GET_TASKS', tasksResponse],
  ['GET_ROLES', rolesResponse],
  ['GET_WEIGHTS', (view) => ({ weight_infos: weightInfos(view) })],
  ['GET_MASTER', masterResponse],
  ['GET_QUOTA', (view) => ({ status: quotaStatus(view) })],
  ['GET_MAINTENANCE_SCHEDULE', (view) => ({ schedule: maintenanceSchedule(view) })],
  ['GET_MAINTENANCE_STATUS', (view) => ({ status: maintenanceStatus(view) })],
])

type Change = (master: Master, payload: Fields) => Reply

const reservation =
  (action: 'reserve' | 'unreserve'): Change =>
  (master, payload) =>
    changeReservation(master, action, unwrapId(payload['agent_id']) ?? '', {
      resources: payload['resources'],
      source: asObjects(payload['source'])[0],
    })

/** Calls that change the cluster. Each gets its own member of the call: `drain_agent` for DRAIN_AGENT. */
const CHANGES = new Map<string, Change>([
  ['DRAIN_AGENT', drainAgent],
  ['DEACTIVATE_AGENT', deactivateAgent],
  ['REACTIVATE_AGENT', (master, payload) => performOnAgent(master, 'reactivateAgent', payload)],
  ['MARK_AGENT_GONE', markAgentGone],
  ['TEARDOWN', (master, payload) => teardown(master, unwrapId(payload['framework_id']) ?? '')],
  ['UPDATE_WEIGHTS', (master, payload) => updateWeights(master, payload['weight_infos'])],
  ['UPDATE_QUOTA', updateQuota],
  ['SET_QUOTA', (master, payload) => requestQuota(master, payload['quota_request'])],
  ['REMOVE_QUOTA', (master, payload) => removeQuota(master, asText(payload['role']) ?? '')],
  ['UPDATE_MAINTENANCE_SCHEDULE', (master, payload) => updateSchedule(master, payload['schedule'])],
  ['START_MAINTENANCE', (master, payload) => changeMachines(master, 'startMaintenance', payload['machines'])],
  ['STOP_MAINTENANCE', (master, payload) => changeMachines(master, 'stopMaintenance', payload['machines'])],
  ['RESERVE_RESOURCES', reservation('reserve')],
  ['UNRESERVE_RESOURCES', reservation('unreserve')],
])

/** Calls of Mesos that the simulated master does not have. */
const NOT_SIMULATED: ReadonlySet<string> = new Set([
  'UNKNOWN',
  'SET_LOGGING_LEVEL',
  'LIST_FILES',
  'READ_FILE',
  'GET_OPERATIONS',
  'CREATE_VOLUMES',
  'DESTROY_VOLUMES',
  'GROW_VOLUME',
  'SHRINK_VOLUME',
])

const invalid = (why: string): Reply => textReply(400, `Failed to validate master::Call: ${why}`)

/** Refusal of a call that Mesos cannot parse or finds incomplete, or null. */
function validate(type: string, payload: Fields | undefined): Reply | null {
  if (NOT_SIMULATED.has(type)) return textReply(501, `The simulated master does not answer ${type}`)
  // Protobuf drops an unknown value of an enum.
  if (type !== 'SUBSCRIBE' && !READS.has(type) && !CHANGES.has(type)) return invalid("Expecting 'type' to be present")
  const member = type.toLowerCase()
  if (!payload && (CHANGES.has(type) || type === 'GET_METRICS')) return invalid(`Expecting '${member}' to be present`)
  const needsAgentId = /_(?:AGENT|AGENT_GONE|RESOURCES)$/.test(type)
  if (needsAgentId && unwrapId(payload?.['agent_id']) === undefined)
    return invalid(`Not initialized: ${member}.agent_id`)
  const lists = ['weight_infos', 'quota_configs'].filter((name) => payload?.[name] !== undefined)
  const wrong = lists.find((name) => !isObjectList(payload?.[name]))
  return wrong === undefined ? null : invalid(`Expecting '${wrong}' to be a list of objects`)
}

export function operatorApi(session: Session, streams: OperatorStreams, request: HttpRequest): Response {
  const serverInfo = serverInfoFor(request, session)
  const view = masterView(session.view(), serverInfo)
  if (!view) return textReply(503, 'Master has not finished recovery')
  const refusal = methodOrTypeRefusal(request)
  if (refusal) return refusal
  const json = parseOrUndefined(request.body)
  if (json === undefined) return NOT_JSON
  const call = asObject(withoutNulls(json)) ?? {}
  const type = asText(call['type']) ?? ''
  const payload = asObject(call[type.toLowerCase()])
  const error = validate(type, payload)
  if (error) return error
  if (!acceptsJson(request)) return textReply(406, JSON_ONLY_MESSAGE)
  const read = READS.get(type)
  if (read) return { status: 200, json: { type, [type.toLowerCase()]: read(view, session) } }
  return CHANGES.get(type)?.({ session, view }, payload ?? {}) ?? streams.stream(serverInfo) // Only SUBSCRIBE is left.
}
