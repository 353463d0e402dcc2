/**
 * Turns operator API calls on agents, frameworks and weights into actions of the simulation. Source: master/http.cpp,
 * _drainAgent, _deactivateAgent, _reactivateAgent, _markAgentGone, _teardown; master/weights_handler.cpp,
 * _updateWeights.
 */
import { asObjects, type Fields, isPlainObject } from '#base/json.ts'
import { unwrapId, omitUndefined } from '#model/scheduler/reader.ts'
import type { MasterView } from '#sim/components/master/answers/view.ts'
import { slaveIdByName } from '#sim/components/master/operator.ts'
import type { Reply } from '../http.ts'
import { textReply } from '../v1.ts'
import { type Master, performAll } from './perform.ts'

/** Parses a protobuf Duration to ms: `"90s"`, or its seconds and nanoseconds. */
function toMs(given: unknown): number | undefined {
  if (typeof given === 'string') return Math.round(Number.parseFloat(given) * 1000)
  if (!isPlainObject(given)) return undefined
  return Number(given['seconds'] ?? 0) * 1000 + Math.round(Number(given['nanos'] ?? given['nanoseconds'] ?? 0) / 1e6)
}

/** The scenario's name for an agent id. Undefined for an unknown id, or if the agent has a newer id by now. */
function agentNameOf({ data }: MasterView, id = ''): string | undefined {
  const name = data.agentNames.get(id)
  return name !== undefined && slaveIdByName(data, name) === id ? name : undefined
}

export function performOnAgent(master: Master, action: string, fields: Fields, options: Fields = {}): Reply {
  const agent = agentNameOf(master.view, unwrapId(fields['agent_id']))
  return agent === undefined ? textReply(400, 'Unknown agent') : performAll(master, [{ do: action, agent, ...options }])
}

export function drainAgent(master: Master, fields: Fields): Reply {
  const options = { maxGraceMs: toMs(fields['max_grace_period']), markGone: fields['mark_gone'] === true || undefined }
  return performOnAgent(master, 'drainAgent', fields, omitUndefined(options))
}

export function deactivateAgent(master: Master, fields: Fields): Reply {
  const id = unwrapId(fields['agent_id']) ?? ''
  const isDeactivated = master.view.data.deactivated.has(id) && agentNameOf(master.view, id) !== undefined
  return isDeactivated ? textReply(200) : performOnAgent(master, 'deactivateAgent', fields)
}

export function markAgentGone(master: Master, fields: Fields): Reply {
  const id = unwrapId(fields['agent_id']) ?? ''
  if (master.view.data.gone.has(id)) return textReply(200)
  if (agentNameOf(master.view, id) === undefined) return textReply(404, `Agent '${id}' not found`)
  return performOnAgent(master, 'markAgentGone', fields)
}

export function teardown(master: Master, frameworkId: string): Reply {
  const { session, view } = master
  const record = view.data.frameworks.get(frameworkId)
  if (!record) return textReply(400, 'No framework found with specified ID')
  const framework = session.externalFrameworks.scenarioIdByMesosId.get(frameworkId) ?? record.name
  return performAll(master, [{ do: 'teardown', framework, frameworkId }])
}

export function weightInfos({ data }: MasterView): readonly object[] {
  return [...data.weights].map(([role, weight]) => ({ weight, role }))
}

export function updateWeights(master: Master, infos: unknown): Reply {
  const requests = asObjects(infos).map(({ role, weight }) => ({ do: 'setWeight', role, weight }))
  return performAll(master, requests)
}
