/**
 * Compares a history with the simulator's own state: the data of the master and of the schedulers, the processes and
 * the network. Nothing here reads the trace, from which the history is derived.
 */
import { isTerminal } from '#model/taskState.ts'
import type { BatchData } from '#sim/components/batch/data.ts'
import type { MarathonData } from '#sim/components/marathon/data.ts'
import type { InstanceRecord } from '#sim/components/marathon/store.ts'
import type { MasterData, TaskRecord } from '#sim/components/master/data.ts'
import type { WorldView } from '#sim/kernel/definition.ts'
import type { ComponentState, History, Task, TaskStep, Workload } from '#facts/history/types.ts'
import { isAlive as lives, schedulerIn } from './world.fixture.ts'

/** Collects what is false, as sentences. */
type Expect = (holds: boolean, claim: string) => void

const stepOf = ({ steps }: Task): TaskStep => steps.at(-1) as TaskStep
const statesOf = (history: History, id: string): readonly ComponentState[] =>
  history.component(id)?.steps.at(-1)?.states ?? []

const STATES: Readonly<Record<string, readonly string[]>> = {
  TASK_STAGING: ['launching', 'stopping'],
  TASK_STARTING: ['launching', 'stopping'],
  TASK_RUNNING: ['checking', 'running', 'unhealthy', 'stopping'],
  TASK_KILLING: ['stopping'],
  TASK_UNREACHABLE: ['unreachable'],
}

function checkRecord(master: MasterData, record: TaskRecord, task: Task, expect: Expect): void {
  const { state } = stepOf(task)
  const claim = `${task.id} is ${state}; the master has ${record.state}`
  expect((STATES[record.state] ?? ['ended']).includes(state), claim)
  expect(task.agent === master.agentNames.get(record.slaveId), `${task.id} is on ${task.agent}`)
  const agent = master.agents.get(record.slaveId)
  const isKilled = agent?.killed.get(record.frameworkId)?.has(record.taskId) === true
  if (isKilled && !isTerminal(record.state)) expect(state === 'stopping', `${claim} and its kill`)
  const healthy = record.statuses.findLast((status) => status.healthy !== undefined)?.healthy
  if (state === 'running') expect(healthy !== false, `${claim} and a failed check`)
}

function checkMaster(view: WorldView, history: History, expect: Expect): void {
  const master = view.stateOf('master') === 'leading' ? (view.dataOf('master') as MasterData) : null
  expect(statesOf(history, 'master').includes('down') === !master, 'the master is down')
  if (!master) return
  const known = new Set<Task>()
  for (const { name, tasks, unreachable } of master.frameworks.values()) {
    for (const record of [...tasks.values(), ...unreachable.values()]) {
      const task = history.task(record.taskId, name)
      expect(task !== undefined, `${record.taskId} is missing`)
      if (task) checkRecord(master, record, task, expect)
      if (task) known.add(task)
    }
  }
  // A new master does not know the tasks of an agent that has not returned.
  for (const task of history.workloads.flatMap(({ tasks }) => tasks)) {
    const { state } = stepOf(task)
    if (state !== 'ended' && master.agentsByName.has(task.agent) && view.stateOf(`task:${task.id}`) === 'running')
      expect(known.has(task), `${task.id} is ${state}; the master does not have it`)
  }
  for (const { id } of view.scenario.agents) {
    const states = statesOf(history, id)
    const slaveId = master.agentsByName.get(id)?.id
    if (slaveId === undefined) continue
    expect(!states.includes('unreachable') && !states.includes('removed'), `${id} is ${states.join()}, but registered`)
    if (states.includes('draining')) expect(master.draining.has(slaveId), `${id} is draining`)
  }
  for (const slaveId of master.unreachable.keys()) {
    const id = master.agentNames.get(slaveId) ?? ''
    if (!master.agentsByName.has(id)) expect(statesOf(history, id).length > 0, `${id} is well, but marked unreachable`)
  }
}

function checkFacts(view: WorldView, cuts: ReadonlySet<string>, history: History, expect: Expect): void {
  const isCut = (id: string): boolean => cuts.has(`${id}>master`) || cuts.has(`master>${id}`)
  for (const { id, startAtMs } of [...view.scenario.agents, ...view.scenario.frameworks]) {
    const states = statesOf(history, id)
    expect(states.includes('cutOff') === isCut(id), `${id} is ${states.join()}; cut: ${isCut(id)}`)
    const isRunning = view.stateOf(schedulerIn(view, id)) !== null
    if (states.includes('down')) expect(!isRunning, `${id} is down`)
    else if (startAtMs < view.now && !/^(?:batch|jobs)/.test(id)) expect(isRunning, `${id} runs`)
  }
  for (const task of history.workloads.flatMap(({ tasks }) => tasks)) {
    const { state, discrepancy } = stepOf(task)
    const isAlive = lives(view, task.id)
    const isAway = isCut(task.agent) || view.stateOf(task.agent) === null
    const claim = `${task.id} is ${state}, ${discrepancy}; alive: ${isAlive}, its agent is away: ${isAway}`
    if (state === 'unreachable') expect((discrepancy === 'stillRunning') === isAlive, claim)
    else if (state !== 'ended' && isAway) expect((discrepancy === 'cutOff') === isAlive, claim)
    if (discrepancy === 'stillRunning') expect(isAlive, claim)
    if (discrepancy === 'dead') expect(!isAlive, claim)
    if (discrepancy === 'cutOff') expect(isAway && isAlive, claim)
    const isMissed = task.steps.at(-2)?.discrepancy === 'dead'
    if (state === 'running' && (isAway || isMissed) && !isAlive) expect(discrepancy === 'dead', claim)
  }
}

/** The counts are sums that are kept up to date; here they are counted anew. */
function checkCounts({ id, kind, counts, tasks, versions }: Workload, expect: Expect): void {
  if (kind === 'pod') return
  const serving = tasks.filter((task) => stepOf(task).state === 'running')
  const last = counts.at(-1)
  expect(last?.serving === serving.length, `${id}: ${last?.serving} serve, not ${serving.length}`)
  const newest = serving.filter(({ version }) => version === versions.length)
  expect((last?.running ?? 0) <= newest.length, `${id}: ${last?.running} of the newest version run`)
}

function checkInstance({ store }: MarathonData, instance: InstanceRecord, task: Task, expect: Expect): void {
  const { spec, goal, condition, healthy } = instance
  const step = stepOf(task)
  const newest = store.apps.get(spec.app.id)
  const isNewest = task.version === task.workload.versions.length
  // An instance with a volume gets its next definition while it still has its last task.
  if (newest && !(instance.reservation && condition === 'Scheduled'))
    expect(isNewest === (spec.configVersion === newest.configVersion), `${task.id} has version ${task.version}`)
  expect(task.workload.id === spec.app.id, `${task.id} belongs to ${task.workload.id}`)
  if (step.state === 'ended') return
  if (goal !== 'Running') expect(step.stopping !== null, `${task.id} is not being stopped; its goal is ${goal}`)
  // An upgrade kills by the id of the instance, and one with a volume keeps its id when it gets the new version.
  // Source: TaskReplaceActor.scala, killNextOldInstance.
  const hadOldVersion = () =>
    task.workload.tasks.some((one) => one.instance === task.instance && one.version < task.version)
  if (step.stopping === 'upgrade' && !(instance.reservation && hadOldVersion()))
    expect(!isNewest, `${task.id} is stopped for an upgrade, but has the newest version`)
  if (step.stopping === 'destroy') expect(!newest || !isNewest, `${task.id} is destroyed, but its app exists`)
  const isOwnCheck = spec.app.healthChecks.some(({ protocol }) => protocol === 'HTTP')
  if (isOwnCheck && condition === 'Running' && step.state === 'running')
    expect(healthy === true, `${task.id} is healthy`)
}

function checkMarathon(data: MarathonData, history: History, expect: Expect): void {
  const { store, framework } = data
  for (const id of store.apps.keys()) expect(history.workload(id, framework) !== undefined, `${id} is missing`)
  for (const { id, counts, versions } of history.workloads.filter((one) => one.framework === framework)) {
    const { wanted, deploying, presence } = counts.at(-1) ?? {}
    const spec = store.apps.get(id)
    expect(wanted === (spec?.app.instances ?? 0), `${id} wants ${wanted}`)
    expect(deploying === store.locks.has(id), `${id} deploying: ${deploying}`)
    expect((presence === 'present') === (spec !== undefined), `${id} is ${presence}`)
    const definitions = new Set(store.versions.get(id)?.map(({ configVersion }) => configVersion))
    const since = versions.findLastIndex(({ cause }) => cause === 'created')
    if (spec) expect(versions.length - since === definitions.size, `${id} has ${versions.length} versions`)
  }
  for (const instance of store.instances.values()) {
    const task = instance.task && history.task(instance.task.id, framework)
    if (task) checkInstance(data, instance, task, expect)
  }
}

/** A scheduler learns of an end later than the master, so it may count more open tasks. */
function checkBatch({ store, framework }: BatchData, history: History, nowMs: number, expect: Expect): void {
  for (const { spec, next } of store.batches) {
    const wanted = history.workload(spec.id, framework)?.counts.at(-1)?.wanted
    if (spec.atMs > nowMs) expect(wanted === undefined, `${spec.id} is not due`)
    else if (spec.atMs < nowMs)
      expect(wanted !== undefined && wanted >= (spec.count ?? 1) - next, `${spec.id} wants ${wanted}`)
  }
}

/** `cuts`: the directions of links that the kernel drops messages on. */
export function falsehoods(view: WorldView, cuts: ReadonlySet<string>, history: History): readonly string[] {
  const found: string[] = []
  const expect: Expect = (holds, claim) => void (holds || found.push(`${view.now} ms: ${claim}`))
  checkMaster(view, history, expect)
  checkFacts(view, cuts, history, expect)
  for (const workload of history.workloads) checkCounts(workload, expect)
  const [marathon, batch] = [view.dataOf('marathon'), view.dataOf('batch')]
  if (marathon) checkMarathon(marathon as MarathonData, history, expect)
  if (batch) checkBatch(batch as BatchData, history, view.now, expect)
  return found
}
