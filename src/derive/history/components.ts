/**
 * Records the outages of components (the master, agents and schedulers) while `history.ts` reads a trace. It tracks
 * both the actual state (down, cut off) and what the master believes (disconnected, unreachable, removed), and appends
 * a step to the component's history whenever either changes.
 */
import { pushTo } from '#base/collections.ts'
import { baseComponentOf } from '#model/roles.ts'
import type { Appendable, HistoryLog } from './log.ts'
import type { Component, ComponentState, ComponentStep, UserAction } from './types.ts'

type MasterView = Exclude<ComponentState, 'down' | 'cutOff' | 'maintenance'> | null

/**
 * Maps the states of the master's state machines for agents and frameworks to its view; null means healthy. Other
 * states are transitional, such as a pending registry write, and leave the view unchanged.
 */
const MASTER_VIEW_BY_STATE: Readonly<Record<string, MasterView>> = {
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
  down: ComponentStep['down']
  cut: ComponentStep['cut']
  isInMaintenance: boolean
  /** The master's keys for the component. It gets a new one if it returns without its id; the last one counts. */
  readonly registrations: string[]
  view: MasterView
  isMarkedGone: boolean
}

const NO_STATES: readonly ComponentState[] = []

/** Names by which an action may refer to a component's end of its link to the master. `~2` is a second process. */
function linkEndpointsOf({ id, kind }: Component): readonly string[] {
  return kind === 'scheduler' ? [id, `driver:${id}`, `${id}~2`, `driver:${id}~2`] : [id]
}

export class ComponentWriter {
  private readonly log: HistoryLog
  private readonly entries = new Map<string, ComponentEntry>()

  constructor(log: HistoryLog) {
    this.log = log
  }

  /** Undefined for a component that has had no outage so far. */
  component(id: string): Component | undefined {
    const component = this.entries.get(id)?.component
    return component?.steps.length ? component : undefined
  }

  statesOf(id: string): readonly ComponentState[] {
    return this.entries.get(id)?.component.steps.at(-1)?.states ?? NO_STATES
  }

  /** Whether a component is down, or was restarted in this millisecond. */
  wasDownUntilNow(id: string): boolean {
    const steps = this.entries.get(id)?.component.steps ?? []
    const before = steps.findLast(({ atMs }) => atMs < this.log.atMs)
    return (steps.at(-1)?.down ?? before?.down) !== undefined
  }

  private entryOf(id: string, kind: Component['kind']): ComponentEntry {
    let entry = this.entries.get(id)
    if (!entry) {
      const component = { id, kind, steps: [] }
      const healthy = { down: undefined, cut: undefined, isInMaintenance: false, view: null, isMarkedGone: false }
      this.entries.set(id, (entry = { component, processes: new Set(), registrations: [], ...healthy }))
    }
    return entry
  }

  /** A process starts (`down` is undefined) or stops. Returns whether that changed the component's state. */
  onProcessChange(process: string, kind: Component['kind'], down: ComponentStep['down']): boolean {
    const entry = this.entryOf(kind === 'scheduler' ? baseComponentOf(process) : process, kind)
    if (down === undefined) entry.processes.add(process)
    else entry.processes.delete(process)
    entry.down = entry.processes.size > 0 ? undefined : down
    return this.recordStep(entry)
  }

  /** The master's view changes. `registration` is `ID`, or `ID~N` for a later one. Returns whether a step was added. */
  onMasterViewChange(registration: string, kind: Component['kind'], state: string): boolean {
    const entry = this.entryOf(registration.replace(/~.*/, ''), kind)
    const view = MASTER_VIEW_BY_STATE[state]
    const isConnected = state.includes('connected.')
    if (isConnected || !entry.registrations.includes(registration)) {
      if (entry.registrations.at(-1) !== registration) entry.registrations.push(registration)
    }
    if (view === undefined || entry.registrations.at(-1) !== registration) return false
    entry.view = view
    entry.isMarkedGone = state === 'gone'
    return this.recordStep(entry)
  }

  /** Returns the components that the action has changed. `kindOf` gives null for other ids, such as the client. */
  applyAction(step: UserAction, kindOf: (id: string) => Component['kind'] | null): readonly Component[] {
    const { action } = step
    this.addMaintenance(step)
    if (action.do === 'startMaintenance' || action.do === 'stopMaintenance') {
      const entry = this.entryOf(action.agent, 'agent')
      entry.isInMaintenance = action.do === 'startMaintenance'
      return this.recordStep(entry) ? [entry.component] : []
    }
    if (action.do !== 'cutLink' && action.do !== 'healLink' && action.do !== 'cutOneWay') return []
    this.log.links.add(step)
    const [from, to] = action.do === 'cutOneWay' ? [action.from, action.to] : action.between
    const id = baseComponentOf(from === 'master' ? to : from)
    const kind = kindOf(id)
    if (kind === null || kind === 'master') return []
    const entry = this.entryOf(id, kind)
    entry.cut = this.log.links.directionAt(linkEndpointsOf(entry.component), step.ordinal)
    return this.recordStep(entry) ? [entry.component] : []
  }

  private addMaintenance({ action, ordinal, atMs }: UserAction): void {
    if (!('agent' in action) || typeof action.agent !== 'string') return
    const { agent } = action
    const before = this.log.maintenance.get(agent)?.at(-1) ?? { window: null, isDown: false }
    const add = (change: Partial<typeof before>): void =>
      pushTo(this.log.maintenance, agent, { ...before, ...change, ordinal, atMs })
    if (action.do === 'scheduleMaintenance')
      add({ window: [action.startMs, action.startMs + (action.durationMs ?? Infinity)] })
    else if (action.do === 'startMaintenance') add({ isDown: true })
    else if (action.do === 'cancelMaintenance' || action.do === 'stopMaintenance') add({ window: null })
    // An agent on a machine in maintenance is shut down again.
    else if (action.do === 'restartAgent' && before.window === null) add({ isDown: false })
  }

  private recordStep({ component, down, cut, view, isInMaintenance, isMarkedGone }: ComponentEntry): boolean {
    const { log } = this
    const last = component.steps.at(-1)
    const states: ComponentState[] = []
    if (down) states.push('down')
    if (cut) states.push('cutOff')
    if (view !== null && view !== 'removed') states.push(view)
    if (isInMaintenance) states.push('maintenance')
    if (view === 'removed') states.push(view)
    if (states.join() === (last?.states.join() ?? '') && down === last?.down && cut === last?.cut) return false
    const step = {
      ordinal: log.ordinal,
      atMs: log.atMs,
      states,
      ...(down && { down }),
      ...(cut && { cut }),
      ...(isMarkedGone && { isMarkedGone }),
    }
    if (!last) log.components.push(component)
    component.steps.push(step)
    log.events.push({ kind: 'component', step, component })
    return true
  }
}
