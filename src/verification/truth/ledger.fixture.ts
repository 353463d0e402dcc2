/** Runs a scenario event by event, and notes the simulator's own state of each task.  */
import { getOrAdd, pushTo } from '#base/collections.ts'
import type { TaskStatus } from '#model/messages/objects.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { TraceStore } from '#model/trace/store.ts'
import type { BcsData } from '#sim/components/bcs/scheduler/data.ts'
import type { MarathonData } from '#sim/components/marathon/data.ts'
import type { MasterData } from '#sim/components/master/data.ts'
import type { WorldView } from '#sim/kernel/definition.ts'
import { startRun } from '#sim/simulate.ts'
import { isAlive, schedulerIn } from './world.fixture.ts'

export interface TaskState {
  readonly atMs: number
  readonly isAlive: boolean
  /** The process would fail a health check, whether or not one has noticed. */
  readonly isSick: boolean
  /** The state in the master's last record of the task. */
  readonly master: string
  /** The master has crashed, or dropped the record, since. */
  readonly isForgotten: boolean
  /** The master has received a kill, or the agent has stored the order to drain. */
  readonly isKilled: boolean
  readonly isAgentAway: boolean
  /** Why the master does not have the task's agent. */
  readonly agent: 'maintenance' | 'unreachable' | 'shutdown' | null
  /** The reason in the master's record. */
  readonly reason: string | null
  /** Whether the last result of a health check that the master or Marathon has is a failure. */
  readonly isUnhealthy: boolean
  /** Marathon's last record of the instance; null for other schedulers. */
  readonly marathon: {
    readonly appId: string
    readonly configVersion: unknown
    readonly isNewest: boolean
    readonly isWanted: boolean
    readonly hasChecks: boolean
    readonly isHealthy: boolean
    readonly isUnhealthy: boolean
  } | null
}

export interface Ledger {
  readonly scenario: Scenario
  readonly endMs: number
  /** By the task's id. A state holds until the next. */
  readonly tasks: ReadonlyMap<string, readonly TaskState[]>
  /** The instances that Marathon or BCS wants, by app. */
  readonly wanted: ReadonlyMap<string, readonly { readonly atMs: number; readonly count: number }[]>
  /** The statuses that were sent for each task. */
  readonly statuses: ReadonlyMap<string, readonly TaskStatus[]>
}

function masterRecords(view: WorldView) {
  const master = view.stateOf('master') === 'leading' ? (view.dataOf('master') as MasterData) : null
  const frameworks = [...(master?.frameworks.values() ?? []), ...(master?.completedFrameworks.values() ?? [])]
  const recordOf = (id: string) => {
    for (const { tasks, unreachable, completed } of frameworks) {
      const record = tasks.get(id) ?? unreachable.get(id) ?? completed.get(id)
      if (record) return record
    }
    return undefined
  }
  return { master, recordOf, ids: frameworks.flatMap(({ tasks }) => [...tasks.keys()]) }
}

/** `newestVersions` outlasts the call, because a deleted app has no definition, but its instances still have a version. */
function marathonRecords(view: WorldView, marathon: MarathonData | null, newestVersions: Map<string, unknown>) {
  for (const [id, { configVersion }] of marathon?.store.apps ?? []) newestVersions.set(id, configVersion)
  const records = new Map<string, NonNullable<TaskState['marathon']>>()
  for (const { task, spec, goal, healthy } of marathon?.store.instances.values() ?? []) {
    const isNewest = spec.configVersion === newestVersions.get(spec.app.id)
    const hasChecks = spec.app.healthChecks.length + spec.app.readinessChecks.length > 0
    // Marathon may kill the task of an instance that it keeps, as on request.
    const isWanted = goal === 'Running' && view.stateOf(`${schedulerIn(view, 'marathon')}/kill:${task?.id}`) === null
    if (task)
      records.set(task.id, {
        appId: spec.app.id,
        configVersion: spec.configVersion,
        isNewest,
        isWanted,
        hasChecks,
        isHealthy: healthy === true && spec.app.readinessChecks.length === 0,
        isUnhealthy: healthy === false,
      })
  }
  return records
}

export function runWithLedger(scenario: Scenario): { readonly trace: TraceStore; readonly ledger: Ledger } {
  const run = startRun(scenario)
  const tasks = new Map<string, TaskState[]>()
  const agents = new Map<string, string>()
  const wanted = new Map<string, { atMs: number; count: number }[]>()
  const newestVersions = new Map<string, unknown>()
  const note = (view: WorldView): void => {
    const { master, recordOf, ids } = masterRecords(view)
    const marathon = view.dataOf(schedulerIn(view, 'marathon')) as MarathonData | null
    const bcs = view.dataOf(schedulerIn(view, 'bcs')) as BcsData | null
    const instances = marathonRecords(view, marathon, newestVersions)
    const cuts = run['sim'].world.faults.cuts
    const isDraining = (agent: string): boolean => Boolean(run['sim'].world.disks.get(agent)?.['agent']?.draining)
    for (const id of ids) getOrAdd(tasks, id, () => [])
    for (const [id, states] of tasks) {
      const [last, record] = [states.at(-1), recordOf(id)]
      if (record) agents.set(id, master?.agentNames.get(record.slaveId) ?? '')
      const agent = agents.get(id) ?? ''
      const hasKill = record && master?.agents.get(record.slaveId)?.killed.get(record.frameworkId)?.has(id)
      const now = {
        atMs: last?.atMs ?? -1,
        isAlive: isAlive(view, id),
        isSick: view.contextOf(`task:${id}`)?.healthy === false,
        master: record?.state ?? last?.master ?? '',
        isForgotten: !record,
        isKilled: isDraining(agent) || (record ? hasKill === true : last?.isKilled === true),
        isAgentAway: view.stateOf(agent) === null || cuts.has(`${agent}>master`) || cuts.has(`master>${agent}`),
        agent: master ? outageOf(master, agent) : null,
        reason: record ? record.reason : (last?.reason ?? null),
        isUnhealthy: record?.statuses.at(-1)?.healthy === false || instances.get(id)?.isUnhealthy === true,
        marathon: instances.get(id) ?? (marathon ? writtenOff(marathon, last) : last?.marathon) ?? null,
      }
      if (!isSame(now, last)) states.push({ ...now, atMs: view.now })
    }

    for (const id of [...(marathon?.store.apps.keys() ?? []), ...(bcs?.store.apps.keys() ?? [])])
      getOrAdd(wanted, id, () => [])
    for (const [id, counts] of wanted) {
      // The id of an app is a path.
      const count = id.startsWith('/')
        ? marathon && (marathon.store.apps.get(id)?.app.instances ?? 0)
        : bcs && wantedByBcs(bcs, id)
      if (count !== null && counts.at(-1)?.count !== count) counts.push({ atMs: view.now, count })
    }
  }
  while (run.advance({ events: 1 })) note(run.view())
  const trace = new TraceStore()
  trace.append(run.takeChunk())
  return {
    trace,
    ledger: { scenario, endMs: trace.at[trace.count - 1] as number, tasks, wanted, statuses: sentStatuses(trace) },
  }
}

/** The last record of an instance that Marathon has dropped since. A later update makes its version an old one. */
function writtenOff({ store }: MarathonData, last?: TaskState): TaskState['marathon'] {
  if (!last?.marathon) return null
  const { appId, configVersion, isNewest } = last.marathon
  const app = store.apps.get(appId)
  return { ...last.marathon, isWanted: false, isNewest: app ? app.configVersion === configVersion : isNewest }
}

function wantedByBcs({ store }: BcsData, id: string): number {
  const app = store.apps.get(id)
  return app && !app.stopping ? app.spec.instance : 0
}

function outageOf(master: MasterData, agent: string): TaskState['agent'] {
  if (master.maintenanceByHost.get(agent)?.mode === 'DOWN') return 'maintenance'
  if (master.agentsByName.has(agent)) return null
  return [...master.unreachable.values()].some(({ name }) => name === agent) ? 'unreachable' : 'shutdown'
}

/** No component keeps the message of an update for good, so we take the updates from the network and the agents' queues. */
function sentStatuses(trace: TraceStore): ReadonlyMap<string, readonly TaskStatus[]> {
  const statuses = new Map<string, TaskStatus[]>()
  for (let record = 0; record < trace.count; record += 1) {
    if (trace.typeOf(record) !== 'sent' || !/^(?:TASK_|StatusUpdateMessage|UPDATE|update$)/.test(trace.nameAt(record)))
      continue
    const body = trace.body(record) as { update?: { status: TaskStatus }; status?: TaskStatus }
    const status = body.update?.status ?? body.status
    if (status) pushTo(statuses, status.taskId, status)
  }
  return statuses
}

function isSame<T>(a: T, b: T | undefined): boolean {
  if (a === b) return true
  if (!a || !b || typeof a !== 'object') return false
  for (const key in a) if (!isSame(a[key], b[key])) return false
  return true
}

/** The states that held at some point of a millisecond. */
export function statesAt<State extends { atMs: number }>(states: readonly State[], ms: number): readonly State[] {
  return states.filter(({ atMs }, k) => atMs <= ms && (states[k + 1]?.atMs ?? Infinity) >= ms)
}

/** The state at the end of a millisecond. */
export function stateAfter<State extends { atMs: number }>(states: readonly State[], ms: number): State | undefined {
  return states.findLast(({ atMs }) => atMs <= ms)
}
