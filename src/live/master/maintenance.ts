/**
 * Maintenance over HTTP. A machine is an agent, found by its host name. Source: master/http.cpp,
 * _getMaintenanceSchedule, _getMaintenanceStatus, _startMaintenance, _stopMaintenance; master/maintenance.cpp.
 */
import { getOrAdd } from '#base/collections.ts'
import { asObject, asObjects, asText, type Fields } from '#base/json.ts'
import { err, ok, type Result } from '#base/result.ts'
import { EPOCH_MS } from '#base/units.ts'
import { unavailabilityJson } from '#model/scheduler/events.ts'
import { omitUndefined } from '#model/scheduler/reader.ts'
import type { MasterView } from '#sim/components/master/answers/view.ts'
import { unavailability } from '#sim/components/master/schedule.ts'
import type { Reply } from '../http.ts'
import type { ActionRequest } from '../session.ts'
import { textReply } from '../v1.ts'
import { type Master, performAll } from './perform.ts'

function machineId({ hostname, served }: MasterView, agent: string): object {
  return omitUndefined({ hostname: hostname(agent), ip: served?.ip })
}

/** The message `Schedule`. Machines with the same unavailability share a window. */
export function maintenanceSchedule(view: MasterView): object {
  const windows = new Map<string, { machine_ids: object[]; unavailability: object }>()
  for (const [agent, machine] of view.data.maintenanceByHost) {
    const key = `${machine.startMs} ${machine.durationMs}`
    const window = getOrAdd(windows, key, () => ({
      machine_ids: [],
      unavailability: unavailabilityJson(unavailability(machine)),
    }))
    window.machine_ids.push(machineId(view, agent))
  }
  return windows.size === 0 ? {} : { windows: [...windows.values()] }
}

/** The message `ClusterStatus`, without the frameworks' answers to inverse offers. */
export function maintenanceStatus(view: MasterView): object {
  const machineIdsInMode = (wanted: string) =>
    [...view.data.maintenanceByHost].filter(([, { mode }]) => mode === wanted).map(([agent]) => machineId(view, agent))
  const [draining, down] = [machineIdsInMode('DRAINING'), machineIdsInMode('DOWN')]
  return {
    ...(draining.length === 0 ? {} : { draining_machines: draining.map((id) => ({ id })) }),
    ...(down.length === 0 ? {} : { down_machines: down }),
  }
}

/** Names of the agents on a list of machines. Adds them to `seen`, and fails if one is already there. */
function agentsOn(view: MasterView, ids: unknown, seen: Set<string>): Result<readonly string[], string> {
  const { data, scenario } = view
  const names = [
    ...new Set([...scenario.agents.map(({ id }) => id), ...data.agentNames.values(), ...data.maintenanceByHost.keys()]),
  ]
  const agents: string[] = []
  if (asObjects(ids).length === 0) return err('List of machines is empty')
  for (const id of asObjects(ids)) {
    const hostname = asText(id['hostname'])?.toLowerCase()
    const found = names.filter((name) => view.hostname(name).toLowerCase() === hostname)
    if (found.length === 0)
      return err(`Machine '${JSON.stringify(id)}' does not have the hostname of a simulated agent`)
    if (found.some((name) => seen.has(name)))
      return err(`Machine '${JSON.stringify(id)}' appears more than once in the schedule`)
    for (const name of found) seen.add(name)
    agents.push(...found)
  }
  return ok(agents)
}

/** Milliseconds of a `TimeInfo` or `DurationInfo`; protobuf's JSON may write the 64-bit number as a string. */
function msIn(info: unknown): number {
  return Math.round(Number(asObject(info)?.['nanoseconds']) / 1e6)
}

function windowTimes({ start, duration }: Fields): Result<{ startMs: number; durationMs: number | null }, string> {
  const [startMs, durationMs] = [msIn(start) - EPOCH_MS, duration === undefined ? null : msIn(duration)]
  if (Number.isNaN(startMs) || Number.isNaN(durationMs))
    return err("Unavailability needs 'start' and 'duration' in nanoseconds")
  return (durationMs ?? 0) < 0 ? err("Unavailability 'duration' is negative") : ok({ startMs, durationMs })
}

/** Replaces the whole schedule. */
export function updateSchedule(master: Master, schedule: unknown): Reply {
  const { maintenanceByHost: machines } = master.view.data
  const fields = asObject(schedule)
  const { windows = [] } = fields ?? {}
  if (!fields || !Array.isArray(windows)) return textReply(400, "Expecting a schedule with a list of 'windows'")
  const seen = new Set<string>()
  const requests: ActionRequest[] = []
  for (const window of asObjects(windows)) {
    const agents = agentsOn(master.view, window['machine_ids'], seen)
    if (!agents.ok) return textReply(400, agents.error)
    const times = windowTimes(asObject(window['unavailability']) ?? {})
    if (!times.ok) return textReply(400, times.error)
    const { startMs, durationMs } = times.value
    for (const agent of agents.value) {
      if (machines.get(agent)?.startMs === startMs && machines.get(agent)?.durationMs === durationMs) continue
      requests.push({ do: 'scheduleMaintenance', agent, startMs, ...(durationMs === null ? {} : { durationMs }) })
    }
  }
  for (const agent of machines.keys()) if (!seen.has(agent)) requests.push({ do: 'cancelMaintenance', agent })
  return performAll(master, requests)
}

export function changeMachines(master: Master, action: 'startMaintenance' | 'stopMaintenance', ids: unknown): Reply {
  const agents = agentsOn(master.view, ids, new Set())
  if (!agents.ok) return textReply(400, agents.error)
  const requests = agents.value.map((agent) => ({ do: action, agent }))
  return performAll(master, requests)
}
