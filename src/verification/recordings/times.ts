/**
 * Compares the times and the order of the messages that both a real cluster's recording (`real`) and the simulated run
 * (`sim`) contain. An ordinal is the index of a record in the simulated trace.
 *
 * Times count from a message's trigger: the nearest message in its chain of causes that both logs contain. A retry that
 * was recorded 10.2 s after the first attempt matches a simulated one after 10 s, whenever the first attempts happened.
 * A message without a trigger has a root cause, such as an agent's start, and counts from that root's first message.
 */
import { getOrAdd } from '#base/collections.ts'
import { BATCH_TIMER, causeOf, randomWaitMs, type Cause } from './causes.ts'
import { effectiveTime, type LoggedEvent } from './eventLog.ts'
import { findHeldBackUpdates } from './heldBack.ts'
import { type Difference, type Sides, secondsLabel, describeMessage, type Pair } from './matching.ts'
import { pairBrokenLinks } from './brokenLinks.ts'

/** Maximum extra delay of a message or a timer in the recorded cluster, a slow build on a busy machine. */
export const LATENCY_MS = 400
/** Timers that stand for the test's own script and not for Mesos, so that their times may differ. */
const SCRIPT_TIMERS: ReadonlySet<string> = new Set(['stopAt'])
const SCRIPT_TOLERANCE_MS = 1500

/** A message or a broken link that occurs in both logs. */
interface SharedEvent {
  readonly recorded: LoggedEvent
  readonly simOrdinal: number
  /** Names the event in the text of a difference. */
  readonly label: string
  /** What a message is about, such as a task; null for a broken link. */
  readonly topic: string | null
}

interface EventWithCause extends SharedEvent {
  readonly simMs: number
  /** The simulated chain of causes, back to the trigger or the root, with the `timers` that fired along it. */
  readonly cause: Cause
  readonly trigger: SharedEvent | undefined
  /** Maximum sum of the random delays since the cause. */
  readonly randomMs: number
}

export function timeDifferences(sides: Sides, pairs: readonly Pair[]): Difference[] {
  const messages = withCauses(sides, pairs)
  return [...waitDifferences(messages), ...orderDifferences(sides, messages)]
}

function sharedEventsByOrdinal(sides: Sides, pairs: readonly Pair[]): ReadonlyMap<number, SharedEvent> {
  const byOrdinal = new Map<number, SharedEvent>()
  const add = (event: SharedEvent) => getOrAdd(byOrdinal, event.simOrdinal, () => event)
  for (const { real, sim } of pairs)
    add({ recorded: real.event, simOrdinal: sim.event.position, label: describeMessage(real), topic: real.topic })
  for (const [recorded, sim] of pairBrokenLinks(sides.real, sides.sim)) {
    const label = `${recorded.to.role} notices the end of ${recorded.from.role} ${recorded.from.id}`
    add({ recorded, simOrdinal: sim.position, label, topic: null })
  }
  return byOrdinal
}

/** The shared events with their causes, in the order of the simulation. */
function withCauses(sides: Sides, pairs: readonly Pair[]): readonly EventWithCause[] {
  const { trace, scenario } = sides
  const byOrdinal = sharedEventsByOrdinal(sides, pairs)
  const isInBothLogs = (ordinal: number): boolean => byOrdinal.has(ordinal)
  const inOrder = [...byOrdinal.values()].sort((a, b) => a.simOrdinal - b.simOrdinal)
  return inOrder.map((event) => {
    const cause = causeOf(trace, event.simOrdinal, isInBothLogs)
    const trigger = cause.trigger === null ? undefined : byOrdinal.get(cause.trigger)
    const randomMs = cause.timers.reduce((sum, timer) => sum + randomWaitMs(timer, scenario), 0)
    return { ...event, simMs: trace.at[event.simOrdinal] as number, cause, trigger, randomMs }
  })
}

/** The event from which a message's time counts, with its time in each log. */
type WaitStart = Pick<EventWithCause, 'label' | 'simMs' | 'randomMs'> & { readonly realMs: number }

function waitDifference(message: EventWithCause, start: WaitStart): Difference | null {
  const { recorded, label, cause, trigger } = message
  const { at } = recorded
  const [realWaitMs, simWaitMs] = [at - start.realMs, message.simMs - start.simMs]
  if (trigger && realWaitMs < 0)
    return { at, text: `${label}: recorded at ${secondsLabel(at)}, before what leads to it (${start.label})` }
  const scriptMs = cause.timers.some((timer) => SCRIPT_TIMERS.has(timer)) ? SCRIPT_TOLERANCE_MS : 0
  const toleranceMs = LATENCY_MS + message.randomMs + start.randomMs + scriptMs
  if (Math.abs(realWaitMs - simWaitMs) <= toleranceMs) return null
  const timersText = cause.timers.length > 0 ? `by ${[...new Set(cause.timers)].join(', ')}: ` : ''
  const waits = `recorded ${secondsLabel(realWaitMs)} after ${start.label}, ours ${secondsLabel(simWaitMs)}`
  return { at, text: `${label}: ${timersText}${waits}` }
}

/** Leaves out the offers of periodic allocations, which offerTimes.ts compares. */
function waitDifferences(messages: readonly EventWithCause[]): readonly Difference[] {
  const firstByRoot = new Map<string, WaitStart>()
  return messages.flatMap((message) => {
    const { cause, trigger, recorded, label, simMs, randomMs } = message
    if (cause.root === BATCH_TIMER) return []
    const start = trigger
      ? { label: trigger.label, realMs: effectiveTime(trigger.recorded), simMs: cause.at, randomMs: 0 }
      : getOrAdd(firstByRoot, cause.root, () => ({ label, realMs: recorded.at, simMs, randomMs }))
    return waitDifference(message, start) ?? []
  })
}

/**
 * Differences in the order of the messages that one sender sends at once, about one topic and with one trigger, such as
 * forwarding an update before acknowledging it.
 */
function orderDifferences({ trace, real }: Sides, messages: readonly EventWithCause[]): readonly Difference[] {
  const lastOfGroup = new Map<string, EventWithCause>()
  const heldBack = findHeldBackUpdates(real.log)
  return messages.flatMap((message): readonly Difference[] => {
    const { recorded, label, topic, trigger, simOrdinal, simMs } = message
    if (!trigger || topic === null || heldBack.has(recorded.position)) return []
    const { at, receivedAt, to } = recorded
    // Of an HTTP event only the reception is recorded (`at` equals it), so its order holds only within its connection.
    const connection = at === receivedAt ? to.id : null
    const sender = trace.from[simOrdinal]
    const group = JSON.stringify([trigger.simOrdinal, sender, simMs, topic, connection])
    const before = lastOfGroup.get(group)
    lastOfGroup.set(group, message)
    if (!before || before.recorded.at <= at) return []
    return [{ at, text: `${label}: recorded at ${secondsLabel(at)}, before ${before.label}` }]
  })
}
