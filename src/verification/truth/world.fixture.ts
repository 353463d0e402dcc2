/**
 * The simulator's own state, as the claims about a wait need it. Whether an instance fits is asked of the scheduler's own
 * matching code. Nothing here reads the trace.
 */
import { makeRng } from '#base/rng.ts'
import type { Offer } from '#model/messages/objects.ts'
import { undedicatedResources, withoutLabels } from '#model/reservations.ts'
import { formatResources, type Resources, resourcesOf, scalarMilli, subtractResources } from '#model/resources.ts'
import { addedAgent } from '#model/scenario/action.ts'
import type { Action, AgentSpec } from '#model/scenario/types.ts'
import type { NoMatch } from '#model/trace/series.ts'
import { type BatchData, batchSize } from '#sim/components/batch/data.ts'
import { firstFit } from '#sim/components/batch/fit.ts'
import { unmetConstraint } from '#sim/components/bcs/scheduler/constraints.ts'
import { type BcsData, type Offer as BcsOffer, taskgroupsOfApp } from '#sim/components/bcs/scheduler/data.ts'
import { fits } from '#sim/components/bcs/scheduler/fit.ts'
import { LOST_AGENT_MS } from '#sim/components/bcs/scheduler/pool.ts'
import { isFinalStatus } from '#sim/components/bcs/scheduler/status.ts'
import { isScheduled } from '#sim/components/marathon/conditions.ts'
import { instancesOf, type MarathonApi, type MarathonData } from '#sim/components/marathon/data.ts'
import { placementOf, type OfferRound, tryFit } from '#sim/components/marathon/fit.ts'
import { isResident, decideResidentOffer } from '#sim/components/marathon/resident.ts'
import type { AgentRecord, MasterData } from '#sim/components/master/data.ts'
import { SECOND_SUFFIX } from '#sim/components/schedulerInstances.ts'
import type { WorldView } from '#sim/kernel/definition.ts'
import { findEntries } from '#sim/kernel/queue.ts'
import type { Run } from '#sim/kernel/run.ts'
import type { Timer } from '#sim/kernel/world.ts'
import type { Workload } from '#facts/history/types.ts'

/** The directions of links on which the kernel drops messages. */
export const cutsOf = (run: Run): ReadonlySet<string> => run['sim'].world.faults.cuts

/** Whether the process of a task lives; that of BCS has three such states. */
export function isAlive(view: WorldView, task = ''): boolean {
  return (
    view.stateOf(`task:${task}`) === 'running' ||
    /^(?:running|launching|foreground)$/.test(view.stateOf(`process:${task}`) ?? '')
  )
}

/** The process of a scheduler. After a takeover, that is the second instance. */
export const schedulerIn = (view: WorldView, framework: string): string =>
  view.stateOf(framework) === null && view.stateOf(framework + SECOND_SUFFIX) !== null
    ? framework + SECOND_SUFFIX
    : framework

export class World {
  readonly view: WorldView
  readonly cuts: ReadonlySet<string>
  readonly workload: Pick<Workload, 'id' | 'framework' | 'kind'>
  /** The time of the question; `view.now` is that of the last event. */
  readonly now: number
  private readonly run: Run

  constructor(run: Run, workload: World['workload'], now: number) {
    this.run = run
    this.view = run.view()
    this.cuts = cutsOf(run)
    this.workload = workload
    this.now = now
  }

  /** The scenario's agents, with those that actions add. */
  get specs(): readonly AgentSpec[] {
    const { agents, actions } = this.view.scenario
    return [...agents, ...actions.flatMap((action) => (action.do === 'addAgent' ? [addedAgent(action)] : []))]
  }

  specOf(agent = ''): AgentSpec | undefined {
    return this.specs.find(({ id }) => id === agent)
  }

  /** When a host that has no power lost it. */
  powerOffMs(agent: string): number | undefined {
    const actions = this.view.scenario.actions.filter(({ atMs }) => atMs <= this.now)
    const isAbout = (name: string) => (action: Action) => action.do === name && action['agent'] === agent
    const sinceRestart = actions.slice(actions.findLastIndex(isAbout('restartAgent')) + 1)
    return this.run['sim'].world.poweredOff.has(agent) ? sinceRestart.find(isAbout('powerOff'))?.atMs : undefined
  }

  /** Whether the process of a task, or of a container of its pod, was ended by its host's present loss of power. */
  diedInPowerLoss(agent: string, task: string): boolean {
    const tasks = this.instances.find((one) => one.task?.id === task)?.task?.containers?.map(({ id }) => id) ?? [task]
    const died = this.run['sim'].world.poweredOff.get(agent) ?? []
    return tasks.some((id) => died.includes(`task:${id}`) || died.includes(`process:${id}`))
  }

  restartMsOf(framework: string): number | undefined {
    const { restarts } = this.run['sim'].world
    return restarts.get(framework + SECOND_SUFFIX) ?? restarts.get(framework)
  }

  /** Whether a framework's scheduler runs, and the master has not removed it. */
  isSubscribed(framework: string): boolean {
    return (
      this.view.stateOf(schedulerIn(this.view, framework)) !== null &&
      [...this.master.frameworks.values()].some(({ name }) => name === framework)
    )
  }

  private get timers() {
    const live = findEntries(
      this.run['sim'].world.queue,
      (entry): entry is Timer => entry.kind === 'timer' && entry.live,
    )
    return live.map(({ at, nameId }) => ({ at, name: this.run.strings[nameId] ?? '' }))
  }

  /** The names of the timers that will fire at a time. */
  timersDueAt(atMs: number): readonly string[] {
    return this.timers.flatMap(({ at, name }) => (at === atMs ? name : []))
  }

  timerDueMs(name: string): number | undefined {
    return this.timers.find((timer) => timer.name === name)?.at
  }

  get master(): MasterData {
    return this.view.dataOf('master') as MasterData
  }

  get scheduler(): string {
    return schedulerIn(this.view, this.workload.framework)
  }

  /** The scheduler's data, if it is of this kind and runs. */
  get marathon(): MarathonData | null {
    return this.workload.kind === 'app' || this.workload.kind === 'pod'
      ? (this.view.dataOf(this.scheduler) as MarathonData | null)
      : null
  }

  get bcs(): BcsData | null {
    return this.workload.kind === 'process' ? (this.view.dataOf(this.scheduler) as BcsData | null) : null
  }

  get batch(): BatchData | null {
    return this.workload.kind === 'job' ? (this.view.dataOf(this.scheduler) as BatchData | null) : null
  }

  /** The master's newest record of the framework. */
  get registration() {
    return [...(this.master?.frameworks.values() ?? [])].findLast(({ name }) => name === this.workload.framework)
  }

  get role(): string {
    return this.view.scenario.frameworks.find(({ id }) => id === this.workload.framework)?.roles[0] ?? '*'
  }

  get instances() {
    return this.marathon ? instancesOf(this.marathon, this.workload.id) : []
  }

  get groups() {
    return this.bcs ? taskgroupsOfApp(this.bcs, this.workload.id) : []
  }

  /** Marathon's instances that wait for an offer: those without a reservation if any, and of these the newest definition's. */
  get waiting() {
    const version = this.marathon?.store.apps.get(this.workload.id)?.configVersion
    const scheduled = this.instances.filter(isScheduled)
    const unbound = scheduled.filter(({ reservation }) => reservation === null)
    const all = unbound.length > 0 ? unbound : scheduled
    const newest = all.filter(({ spec }) => spec.configVersion === version)
    return (newest.length > 0 ? newest : all).slice(0, Math.max(1, unbound.length))
  }

  get agents(): readonly AgentRecord[] {
    return [...(this.master?.agentsByName.values() ?? [])]
  }

  isCut(id: string): boolean {
    return this.cuts.has(`${id}>master`) || this.cuts.has(`master>${id}`)
  }

  /** The state of the master's machine of an agent. */
  masterState(agent: string): string {
    return this.view.stateOf(`master/agent:${this.master?.agentsByName.get(agent)?.key}`) ?? ''
  }

  isReachable(agent = ''): boolean {
    return (
      this.masterState(agent).startsWith('registered.connected') &&
      this.view.stateOf(agent) !== null &&
      !this.isCut(agent)
    )
  }

  /** The agent's maintenance window in virtual ms. */
  windowOf(agent: string): readonly [number, number] | null {
    const machine = this.master.maintenanceByHost.get(agent)
    return machine ? [machine.startMs, machine.startMs + (machine.durationMs ?? Infinity)] : null
  }

  /** Whether the scheduler stays away from an agent that it is offered. */
  avoids(agent: string): boolean {
    if (this.bcs) return this.now - (this.bcs.lostAt.get(agent) ?? -Infinity) < LOST_AGENT_MS
    const [startMs = Infinity, endMs = 0] = this.windowOf(agent) ?? []
    return (
      this.marathon !== null &&
      this.now > startMs - this.marathon.spec.flags.drainingSeconds * 1000 &&
      this.now <= endMs
    )
  }

  isUsable(agent = ''): boolean {
    const isListed = this.view.scenario.master.whitelist?.includes(agent) ?? true
    return this.isReachable(agent) && this.masterState(agent).endsWith('.active') && isListed && !this.avoids(agent)
  }

  /** What no task uses, in any role. */
  unusedOn({ total, used }: AgentRecord): Resources {
    return [...used.values()].reduce(subtractResources, total)
  }

  /** What the allocator could offer in the framework's role. */
  openOn(agent: AgentRecord): Resources {
    return this.unusedOn(agent).filter(({ role }) => role === '*' || role === this.role)
  }

  /** Thousandths of a resource that a new instance could take on an agent. */
  freeOn(agent: AgentRecord, resource: string): number {
    const app = this.waiting[0]?.spec.app
    const accepted = app && isResident(app) ? ['*'] : app?.acceptedResourceRoles
    const open = this.openOn(agent).filter(
      ({ role, labels, source }) => !labels?.includes('marathon_') && !source && (accepted?.includes(role) ?? true),
    )
    return scalarMilli(open, resource)
  }

  /** The scheduler's reasons against an offer of all that is free on an agent; null if it would use the offer. */
  reasonsOn(agent: AgentRecord): readonly NoMatch[] | null {
    const offered = this.openOn(agent)
    const { marathon, bcs, batch, workload, now } = this
    if (marathon) return this.marathonReasons(marathon, agent, offered)
    if (batch) {
      const job = batch.store.batches.filter((one) => one.spec.id === workload.id && one.next < batchSize(one.spec))
      return firstFit(job, formatResources(offered), now).length > 0 ? null : []
    }
    const spec = bcs?.store.apps.get(workload.id)?.spec
    if (!spec) return []
    const placeOf = (hostname: string) => ({
      hostname,
      attributes: this.view.scenario.agents.find(({ id }) => id === hostname)?.attributes ?? {},
    })
    const placed = this.groups.map(({ status, app, agent: host }) => ({
      ...placeOf(host),
      app,
      hasEnded: isFinalStatus(status),
      labels: {},
    }))
    const needed = unmetConstraint(spec, placeOf(agent.name), placed)
    if (needed !== null) return [{ reason: 'UnfulfilledConstraint', needed }]
    return fits(spec, { resources: formatResources(offered) } as BcsOffer) ? null : []
  }

  private marathonReasons(data: MarathonData, { name, id, domain, attributes }: AgentRecord, rest: Resources) {
    const [first] = this.waiting
    if (!first) return []
    const api = { data, scenario: this.view.scenario, now: this.now, rng: makeRng(1, 'ports') } as MarathonApi
    const round = {
      offer: {} as Offer,
      rest,
      placement: placementOf(api, { hostname: name, slaveId: id, domain, attributes } as Offer),
    } as OfferRound
    if (isResident(first.spec.app)) {
      const turn = decideResidentOffer(api, round, this.waiting)
      return turn.kind === 'none' ? turn.result.reasons : null
    }
    const result = tryFit(api, round, first, { offered: withoutLabels(undedicatedResources(rest)) })
    return result.fits ? null : result.reasons
  }

  fitsOn(agent = ''): boolean {
    const record = this.master.agentsByName.get(agent)
    return record !== undefined && this.reasonsOn(record) === null
  }

  get fitsNowhere(): boolean {
    return this.agents.every(({ name }) => !this.isUsable(name) || !this.fitsOn(name))
  }

  /** Thousandths of a resource that the frameworks of a role use or are offered. */
  consumedBy(role: string, resource: string): number {
    const hasRole = (name?: string): boolean =>
      this.view.scenario.frameworks.some(({ id, roles }) => id === name && roles.includes(role))
    const held = this.agents.flatMap(({ used, offer, furtherOffers }) => [
      ...[...used].flatMap(([id, resources]) => (hasRole(this.master.frameworks.get(id)?.name) ? resources : [])),
      ...[offer, ...(furtherOffers ?? [])].flatMap((one) => (one && hasRole(one.framework.name) ? one.resources : [])),
    ])
    return scalarMilli(held, resource)
  }

  /** Thousandths of a resource in a quota of a role. */
  quota(role = '', part: 'limits' | 'guarantees', resource = ''): number {
    return scalarMilli(resourcesOf(this.master.quotas.get(role)?.[part] ?? ''), resource)
  }
}
