/** Implements `Api`, through which a component sends messages and starts timers. `definition.ts` has its docs. */
import { assert } from '#base/assert.ts'
import { getOrAdd } from '#base/collections.ts'
import { nextUuid, type RngState } from '#base/rng.ts'
import type { SimTime } from '#base/units.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { BulkApi, type MachineHandle } from './bulk.ts'
import type { AllocationEntry, Api, TimerOptions, Focus, ProcessPlan, SimEvent, TaskEntry } from './definition.ts'
import { armTimer, cancelTimer, stepInstance } from './machines.ts'
import { sendMessage } from './network.ts'
import { addLink, endProcess, removeInstance, removeLink, hangUp, restartProcess, startProcess } from './processes.ts'
import { dataOf, instanceOf, type Sim } from './sim.ts'
import { spawnMachine } from './spawn.ts'
import { API, type Instance } from './world.ts'
import { directionKey } from './links.ts'

/** One instance per state machine, with methods instead of closures: they are called a million times a second. */
class MachineApi implements Api<object> {
  private readonly sim: Sim
  private readonly self: Instance
  private bulkApi: BulkApi | null = null

  constructor(sim: Sim, self: Instance) {
    this.sim = sim
    this.self = self
  }

  get id(): string {
    return this.self.id
  }

  get scenario(): Scenario {
    return this.sim.scenario
  }

  get rng(): RngState {
    return this.self.rng
  }

  get recordsSeries(): boolean {
    return this.sim.recordsSeries
  }

  get focus(): Focus | null {
    return this.sim.focus
  }

  get now(): SimTime {
    return this.sim.world.now
  }

  get data(): object {
    return dataOf(this.self)
  }

  get context(): object {
    return this.self.state.context
  }

  get disk(): Record<string, unknown> {
    return getOrAdd(this.sim.world.disks, this.self.process, () => ({}))
  }

  get bulk(): BulkApi {
    return (this.bulkApi ??= new BulkApi(this.sim, this.self))
  }

  send(to: string, name: string, body: unknown): void {
    sendMessage(this.sim, this.self.ownerInstance ?? this.self, to, name, body)
  }

  /** Looks up a machine, and asserts that it runs in the same simulated process as this one. */
  private machineInProcess(id: string): Instance | undefined {
    const other = instanceOf(this.sim, id)
    if (!other) return undefined
    if (other.process !== this.self.process) assert(false, `${this.id} reaches ${id} only by message`)
    return other
  }

  sendEvent(id: string, event: SimEvent): boolean {
    const other = this.machineInProcess(id)
    return other ? stepInstance(this.sim, other, event) : false
  }

  spawn(kind: string, id: string, input: unknown, state?: string): void {
    const slash = id.indexOf('/')
    const owner = slash < 0 ? id : id.slice(0, slash) // `master` owns `master/agent:a1`.
    spawnMachine(this.sim, { kind, id, input, ...(state === undefined ? {} : { state }) }, this.self.process, owner)
  }

  removeMachine(id: string): void {
    const other = this.machineInProcess(id)
    if (other) removeInstance(this.sim, other)
  }

  hasMachine(id: string): boolean {
    return this.machineInProcess(id) !== undefined
  }

  machine(id: string): MachineHandle | null {
    return this.machineInProcess(id) ?? null
  }

  stateOf(id: string): string | null {
    return this.machineInProcess(id)?.state.value ?? null
  }

  contextOf(id: string): object | null {
    return this.machineInProcess(id)?.state.context ?? null
  }

  startTimer(name: string, delayMs: number, event: SimEvent = { type: name }, options?: TimerOptions): void {
    armTimer(this.sim, this.self, name, delayMs, event, options?.isBackground ?? false)
  }

  cancelTimer(name: string): void {
    cancelTimer(this.sim, this.self.timers?.get(name))
  }

  timerDueAt(name: string): SimTime | null {
    return this.self.timers?.get(name)?.at ?? null
  }

  intern(text: string): number {
    return this.sim.recorder.intern(text)
  }

  uuid(): string {
    return nextUuid(this.rng)
  }

  link(to: string): void {
    addLink(this.sim.world, this.self.owner, to)
  }

  linkStream(to: string): void {
    this.link(to)
    this.sim.world.streamLinks.add(directionKey(to, this.self.owner))
  }

  unlink(to: string): void {
    removeLink(this.sim.world, this.self.owner, to)
  }

  hangUp(watcher: string): void {
    hangUp(this.sim, this.self.owner, watcher)
  }

  isUp(id: string): boolean {
    return instanceOf(this.sim, id) !== undefined
  }

  startProcess(plan: ProcessPlan): void {
    startProcess(this.sim, plan)
  }

  endProcess(process: string): void {
    endProcess(this.sim, process)
  }

  restartProcess(plan: ProcessPlan, delayMs: number): void {
    restartProcess(this.sim, plan, delayMs)
  }

  /** All trace records share the columns `from`, `to`, `name` and `link`, whose meaning depends on the type. */
  recordTask({ framework, task, agent, state, seenBy, reason }: TaskEntry): void {
    const { world, recorder, cause } = this.sim
    const link = recorder.intern(agent)
    const body = { seenBy, reason }
    recorder.add({ at: world.now, type: 'task', from: framework, to: task, name: state, link, cause, body })
  }

  recordAllocation({ run, trigger, json }: AllocationEntry): void {
    const { world, recorder, cause } = this.sim
    recorder.add({ at: world.now, type: 'allocation', name: trigger, link: run, cause, json })
  }

  recordPoint(series: string | number, value: number, body?: unknown): void {
    if (!this.recordsSeries) return
    const { recorder, world } = this.sim
    recorder.point(world.now, typeof series === 'string' ? recorder.intern(series) : series, value, body)
  }

  recordJsonPoint(series: string, value: number, json: string): void {
    if (!this.recordsSeries) return
    const { recorder, world } = this.sim
    recorder.point(world.now, recorder.intern(series), value, undefined, json)
  }
}

/** The machine's `Api`, made at its first use. A machine belongs to one run, so the object can stay with it. */
export function apiOf(sim: Sim, self: Instance): Api<object> {
  return (self[API] ??= new MachineApi(sim, self))
}
