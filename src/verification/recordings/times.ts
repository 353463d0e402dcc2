/**
 * Compares the times and the order of the events that both a real cluster's recording (`real`) and the simulated run
 * (`sim`) contain. An ordinal is the index of a record in the simulated trace.
 *
 * The two runs drift apart, so we compare waits instead of absolute times. To find where an event's wait starts, we
 * follow its chain of causes back through the simulation:
 * - Usually we reach another event of both logs, the trigger. An acknowledgement waits from the arrival of its update.
 * - Otherwise the chain ends at a root that was not recorded, such as an agent's start. The wait then starts at the
 *   first event with that root: a repeated registration waits from the first attempt.
 */
import { getOrAdd } from '#base/collections.ts'
import { ALLOCATION_TIMER, causeOf, maxRandomWaitMs, type Cause } from './causes.ts'
import { receivedOrSentAt, type LoggedEvent } from './eventLog.ts'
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
  /** Where the chain of causes ends (the ordinal of a `trigger`, or a `root`), when (`at`), and the `timers` in it. */
  readonly cause: Cause
  readonly trigger: SharedEvent | undefined
  /** The most that randomized timers in the chain, such as a backoff, can add to the wait. */
  readonly randomMs: number
}

export function timeDifferences(sides: Sides, pairs: readonly Pair[]): Difference[] {
  const events = withCauses(sides, pairs)
  return [...waitDifferences(events), ...orderDifferences(sides, events)]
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
    const randomMs = cause.timers.reduce((sum, timer) => sum + maxRandomWaitMs(timer, scenario), 0)
    return { ...event, simMs: trace.at[event.simOrdinal] as number, cause, trigger, randomMs }
  })
}

/** The event at which a wait starts, with its time in each log. */
type WaitStart = Pick<EventWithCause, 'label' | 'simMs' | 'randomMs'> & { readonly realMs: number }

function waitDifference(event: EventWithCause, start: WaitStart): Difference | null {
  const { recorded, label, cause, trigger } = event
  const { at } = recorded
  const [realWaitMs, simWaitMs] = [at - start.realMs, event.simMs - start.simMs]
  if (trigger && realWaitMs < 0)
    return { at, text: `${label}: recorded at ${secondsLabel(at)}, before what leads to it (${start.label})` }
  const scriptMs = cause.timers.some((timer) => SCRIPT_TIMERS.has(timer)) ? SCRIPT_TOLERANCE_MS : 0
  const toleranceMs = LATENCY_MS + event.randomMs + start.randomMs + scriptMs
  if (Math.abs(realWaitMs - simWaitMs) <= toleranceMs) return null
  const timersText = cause.timers.length > 0 ? `by ${[...new Set(cause.timers)].join(', ')}: ` : ''
  const waits = `recorded ${secondsLabel(realWaitMs)} after ${start.label}, ours ${secondsLabel(simWaitMs)}`
  return { at, text: `${label}: ${timersText}${waits}` }
}

function waitDifferences(events: readonly EventWithCause[]): readonly Difference[] {
  const firstByRoot = new Map<string, WaitStart>()
  const waitStartOf = ({ cause, trigger, recorded, label, simMs, randomMs }: EventWithCause): WaitStart => {
    if (!trigger) return getOrAdd(firstByRoot, cause.root, () => ({ label, realMs: recorded.at, simMs, randomMs }))
    return { label: trigger.label, realMs: receivedOrSentAt(trigger.recorded), simMs: cause.at, randomMs: 0 }
  }
  return events
    .filter(({ cause }) => cause.root !== ALLOCATION_TIMER) // offerTimes.ts compares periodic offers.
    .flatMap((event) => waitDifference(event, waitStartOf(event)) ?? [])
}

/**
 * Messages that one sender sends at the same moment, about one topic and with one trigger, form a group. The recording
 * must have each group in the simulated order: for example, an update is forwarded before it is acknowledged.
 */
function orderDifferences({ trace, real }: Sides, events: readonly EventWithCause[]): readonly Difference[] {
  const lastOfGroup = new Map<string, EventWithCause>()
  // A real agent holds an update back until the previous one is acknowledged, so its place depends on latencies.
  const heldBack = findHeldBackUpdates(real.log)
  return events.flatMap((event): readonly Difference[] => {
    const { recorded, label, topic, trigger, simOrdinal, simMs } = event
    if (!trigger || topic === null || heldBack.has(recorded.position)) return []
    const { at, receivedAt, to } = recorded
    // For HTTP, the recording has only the time of arrival. That tells the order of sending only for one receiver.
    const hasOnlyArrivalTime = at === receivedAt
    const sender = trace.from[simOrdinal]
    const group = JSON.stringify([trigger.simOrdinal, sender, simMs, topic, hasOnlyArrivalTime ? to.id : null])
    const previous = lastOfGroup.get(group)
    lastOfGroup.set(group, event)
    if (!previous || previous.recorded.at <= at) return []
    return [{ at, text: `${label}: recorded at ${secondsLabel(at)}, before ${previous.label}` }]
  })
}
