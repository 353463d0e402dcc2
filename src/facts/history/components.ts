/**
 * Records the outages of components (the master, agents and schedulers) while `history.ts` reads a trace. It tracks
 * both the actual state (down, cut off) and what the master believes (disconnected, unreachable, removed), and appends
 * a step to the component's history whenever either changes. An agent that crashes, for example, gets steps with the
 * states [down], then [down, disconnected], then [down, unreachable]. `log` is the history being written; its `ordinal`
 * and `atMs` are the index and the time of the current trace record.
 */
import { getOrAdd, pushTo } from '#base/collections.ts'
import { crashes, killsHost } from '#model/actions/traits.ts'
import { baseComponentOf } from '#model/roles.ts'
import type { Appendable, HistoryLog } from './log.ts'
import type { Component, ComponentState, ComponentStep, UserAction } from './types.ts'

type MasterView = Exclude<ComponentState, 'down' | 'cutOff' | 'maintenance'> | null

/**
 * The master's view for each state of its state machines for agents and frameworks; null means healthy. Other machine
 * states are transitional, such as a pending registry write, and leave the view unchanged.
 */
const VIEW_BY_MACHINE_STATE: Readonly<Record<string, MasterView>> = {
  'registered.connected.active': null,
  'registered.connected.deactivated': 'deactivated',
  'registered.connected.draining': 'draining',
  'registered.connected.drained': 'draining',
  'registered.disconnected': 'disconnected',
  unreachable: 'unreachable',
  gone: 'removed',
  removed: 'removed',
  'connected.active': null,
  'connected.inactive': 'deactivated',
  disconnected: 'disconnected',
  completed: 'removed',
}

interface ComponentEntry {
  readonly component: Appendable<Component>
  /** Ids of its running processes; a scheduler may have two. */
  readonly processes: Set<string>
  /** Undefined while a process runs. */
  downReason: ComponentStep['down']
  /** Undefined while the link to the master works. */
  cutDirection: ComponentStep['cut']
  isInMaintenance: boolean
  /** The master's registrations of the component. Only the last one determines `masterView`. */
  readonly registrations: string[]
  masterView: MasterView
  /** Whether an operator has removed the agent with MARK_AGENT_GONE. */
  isMarkedGone: boolean
}

const NO_STATES: readonly ComponentState[] = []

/**
 * The names by which an action may refer to a component's end of its link to the master. A scheduler has four: its
 * process, a second process that may take over (`marathon~2`), and the Mesos driver of each.
 */
function linkEndpointsOf({ id, kind }: Component): readonly string[] {
  return kind === 'scheduler' ? [id, `driver:${id}`, `${id}~2`, `driver:${id}~2`] : [id]
}

/** If agent-1 returns without its Mesos id, the master registers it anew as `agent-1~S7`. This drops the suffix. */
export function componentOfRegistration(registration: string): string {
  return registration.replace(/~.*/, '')
}

/** Lists the states in the order of their declaration in `ComponentState`, where `removed` follows `maintenance`. */
function currentStates(entry: ComponentEntry): readonly ComponentState[] {
  const { downReason, cutDirection, masterView, isInMaintenance } = entry
  const states: ComponentState[] = []
  if (downReason) states.push('down')
  if (cutDirection) states.push('cutOff')
  if (masterView !== null && masterView !== 'removed') states.push(masterView)
  if (isInMaintenance) states.push('maintenance')
  if (masterView === 'removed') states.push(masterView)
  return states
}

export class ComponentWriter {
  private readonly log: HistoryLog
  private readonly onStep: (component: Component, step: ComponentStep) => void
  private readonly entries = new Map<string, ComponentEntry>()

  constructor(log: HistoryLog, onStep: (component: Component, step: ComponentStep) => void) {
    this.log = log
    this.onStep = onStep
  }

  /** Undefined for a component that has had no outage so far. */
  component(id: string): Component | undefined {
    const component = this.entries.get(id)?.component
    return component?.steps.length ? component : undefined
  }

  statesOf(id: string): readonly ComponentState[] {
    return this.entries.get(id)?.component.steps.at(-1)?.states ?? NO_STATES
  }

  isPoweredOff(agent: string): boolean {
    return this.entries.get(agent)?.downReason === 'powerOff'
  }

  hasSeveralProcesses(scheduler: string): boolean {
    return (this.entries.get(scheduler)?.processes.size ?? 0) > 1
  }

  hasOutage(id: string): boolean {
    return this.statesOf(id).length > 0
  }

  /** Whether a component is down now, or was still down a millisecond ago. */
  wasDownUntilNow(id: string): boolean {
    const steps = this.entries.get(id)?.component.steps ?? []
    const stepBeforeNow = steps.findLast(({ atMs }) => atMs < this.log.atMs)
    return steps.at(-1)?.down !== undefined || stepBeforeNow?.down !== undefined
  }

  private ensureEntry(id: string, kind: Component['kind']): ComponentEntry {
    return getOrAdd(this.entries, id, () => ({
      component: { id, kind, steps: [] },
      processes: new Set<string>(),
      downReason: undefined,
      cutDirection: undefined,
      isInMaintenance: false,
      registrations: [],
      masterView: null,
      isMarkedGone: false,
    }))
  }

  onProcessUp(process: string, kind: Component['kind']): void {
    const entry = this.ensureEntry(kind === 'scheduler' ? baseComponentOf(process) : process, kind)
    entry.processes.add(process)
    entry.downReason = undefined
    this.recordStepIfChanged(entry)
  }

  onProcessDown(process: string, kind: Component['kind'], reason: NonNullable<ComponentStep['down']>): void {
    const entry = this.ensureEntry(kind === 'scheduler' ? baseComponentOf(process) : process, kind)
    entry.processes.delete(process)
    if (entry.processes.size === 0) entry.downReason = reason
    this.recordStepIfChanged(entry)
  }

  /** The master's state machine for one registration of an agent or a framework enters a state. */
  onMasterViewChange(registration: string, kind: Component['kind'], machineState: string): void {
    const entry = this.ensureEntry(componentOfRegistration(registration), kind)
    if (registration !== entry.registrations.at(-1)) {
      // A replaced registration lingers until it times out. It counts again only if the component reconnects with it.
      const isReplaced = entry.registrations.includes(registration)
      const isConnected = machineState.startsWith('registered.connected.') || machineState.startsWith('connected.')
      if (isReplaced && !isConnected) return
      entry.registrations.push(registration)
    }
    const masterView = VIEW_BY_MACHINE_STATE[machineState]
    if (masterView === undefined) return
    entry.masterView = masterView
    entry.isMarkedGone = machineState === 'gone'
    this.recordStepIfChanged(entry)
  }

  onAction(userAction: UserAction): void {
    const { action } = userAction
    this.recordMaintenanceSchedule(userAction)
    if (action.do === 'cutLink' || action.do === 'healLink') this.onLinkChange(userAction, ...action.between)
    if (action.do === 'cutOneWay') this.onLinkChange(userAction, action.from, action.to)
    // A scheduler that waits for its restart has no process whose exit would show the crash, so we record it here.
    if (crashes(action, 'scheduler') && this.entries.get(String(action['framework']))?.downReason === 'restarting')
      this.onProcessDown(String(action['framework']), 'scheduler', 'crash')
    if (killsHost(action)) this.onProcessDown(String(action['agent']), 'agent', 'powerOff')
    if (action.do === 'startMaintenance' || action.do === 'stopMaintenance') {
      const entry = this.ensureEntry(action.agent, 'agent')
      entry.isInMaintenance = action.do === 'startMaintenance'
      this.recordStepIfChanged(entry)
    }
  }

  private onLinkChange(userAction: UserAction, from: string, to: string): void {
    const { log } = this
    log.links.add(userAction)
    // The outage belongs to the end that is not the master. `baseComponentOf` maps `driver:marathon~2` to `marathon`.
    const id = baseComponentOf(from === 'master' ? to : from)
    const kind = log.componentKind(id)
    if (kind !== 'agent' && kind !== 'scheduler') return
    const entry = this.ensureEntry(id, kind)
    entry.cutDirection = log.links.directionAt(linkEndpointsOf(entry.component), log.ordinal)
    this.recordStepIfChanged(entry)
  }

  /**
   * Writes `log.maintenance`, a separate history that explains why apps cannot use an agent. The component's state
   * `maintenance` lasts only from the start to the stop. This history also has the window that is announced before, and
   * its `isDown` lasts beyond the stop, until the agent is restarted.
   */
  private recordMaintenanceSchedule({ action, ordinal, atMs }: UserAction): void {
    if (!('agent' in action) || typeof action.agent !== 'string') return
    const { agent } = action
    const previous = this.log.maintenance.get(agent)?.at(-1) ?? { window: null, isDown: false }
    const appendStep = (change: Partial<typeof previous>): void =>
      pushTo(this.log.maintenance, agent, { ...previous, ...change, ordinal, atMs })
    if (action.do === 'scheduleMaintenance')
      appendStep({ window: [action.startMs, action.startMs + (action.durationMs ?? Infinity)] })
    else if (action.do === 'startMaintenance') appendStep({ isDown: true })
    else if (action.do === 'cancelMaintenance' || action.do === 'stopMaintenance') appendStep({ window: null })
    // A restart brings the agent back only after the maintenance; until then the master shuts it down again.
    else if (action.do === 'restartAgent' && previous.window === null) appendStep({ isDown: false })
  }

  private recordStepIfChanged(entry: ComponentEntry): void {
    const { log } = this
    const { component, downReason, cutDirection, isMarkedGone } = entry
    const last = component.steps.at(-1)
    const states = currentStates(entry)
    const hasSameStates = states.join() === (last?.states ?? NO_STATES).join()
    if (hasSameStates && downReason === last?.down && cutDirection === last?.cut) return
    const step = {
      ordinal: log.ordinal,
      atMs: log.atMs,
      states,
      ...(downReason && { down: downReason }),
      ...(cutDirection && { cut: cutDirection }),
      ...(isMarkedGone && { isMarkedGone }),
    }
    if (!last) log.components.push(component)
    component.steps.push(step)
    log.events.push({ kind: 'component', step, component })
    this.onStep(component, step)
  }
}
