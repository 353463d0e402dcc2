/** Read-only access to a run: its scenario, its history, and the records of its trace, by their index (`ordinal`). */
import { baseComponentOf, type Role, roleOf } from '#model/roles.ts'
import type { AgentSpec, FrameworkSpec, Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { stepAt } from '../../history/steps.ts'
import type { ComponentState, History } from '../../history/types.ts'
import { LAUNCH_STEP } from '../launchStep.ts'
import type { Moment } from './types.ts'

export class RunReader {
  readonly trace: TraceStore
  readonly history: History
  scenario: Scenario
  readonly agents: ReadonlyMap<string, AgentSpec>
  readonly frameworks: ReadonlyMap<string, FrameworkSpec>

  constructor(trace: TraceStore, scenario: Scenario, history: History) {
    this.trace = trace
    this.history = history
    this.scenario = scenario
    this.agents = new Map(scenario.agents.map((spec) => [spec.id, spec]))
    this.frameworks = new Map(scenario.frameworks.map((spec) => [spec.id, spec]))
  }

  /** Takes a scenario with further actions, as a live session has; false if its cluster differs. */
  adoptScenario(scenario: Scenario): boolean {
    const clusterOf = ({ agents, frameworks }: Scenario): string => JSON.stringify([agents.length, frameworks])
    if (scenario !== this.scenario && clusterOf(scenario) !== clusterOf(this.scenario)) return false
    this.scenario = scenario
    return true
  }

  /** The simulated time of a record, in ms. */
  timeOf(ordinal: number): number {
    return this.trace.at[ordinal] as number
  }

  momentOfRecord(ordinal: number): Moment {
    return { ordinal, atMs: this.timeOf(ordinal) }
  }

  /** A time, together with the last record up to it. */
  momentAtTime(atMs: number): Moment {
    return { ordinal: this.trace.ordinalAt(atMs), atMs }
  }

  senderOf(ordinal: number): string {
    return this.trace.fromAt(ordinal)
  }

  receiverOf(ordinal: number): string {
    return this.trace.toAt(ordinal)
  }

  /** The framework whose scheduler or driver sends a message. */
  sendingFramework(ordinal: number): string {
    return baseComponentOf(this.senderOf(ordinal))
  }

  receivingFramework(ordinal: number): string {
    return baseComponentOf(this.receiverOf(ordinal))
  }

  /** For the record of a message's arrival or loss, the record at which the message was sent. */
  sentOrdinalOf(ordinal: number): number {
    return this.trace.link[ordinal] as number
  }

  /** Returns the delay of the timer that a record arms, or of the message that it sends (NaN if that is dropped). */
  delayMs(ordinal: number): number {
    return (this.trace.due[ordinal] as number) - this.timeOf(ordinal)
  }

  /** Returns the record at which a message arrives or is lost; Infinity if the trace has neither yet. */
  arrivalOrLoss(sent: number): number {
    const end = this.trace.fate[sent] ?? -1
    return end < 0 ? Infinity : end
  }

  deliveryAt(sent: number, cursor = this.trace.count): 'sent' | 'arrived' | 'lost' {
    const end = this.arrivalOrLoss(sent)
    if (end > cursor) return 'sent'
    return this.trace.typeOf(end) === 'lost' ? 'lost' : 'arrived'
  }

  /** Whether the master has forwarded the status update with these messages to the scheduler. */
  isSentToScheduler(messages: readonly number[], cursor: number): boolean {
    return messages.some((sent) => sent <= cursor && this.trace.stepOf(sent) === LAUNCH_STEP.updateToScheduler)
  }

  role(component: string): Role {
    return roleOf(component, (id) => !this.frameworks.has(baseComponentOf(id)))
  }

  isAgentInState(agent: string, state: ComponentState, ordinal: number): boolean {
    return stepAt(this.history.component(agent)?.steps ?? [], ordinal)?.states.includes(state) ?? false
  }
}
