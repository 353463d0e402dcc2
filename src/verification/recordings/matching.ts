/**
 * Pairs the messages of a recording with those of a simulated run, and lists the messages without a counterpart.
 * Messages are compared by strand: those from one actor to another about one subject, such as a task (`topics.ts`).
 * Two strands are aligned like the lines of a diff, by `signature`, such as `StatusUpdateMessage TASK_RUNNING`.
 */
import { median } from '#base/collections.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { align } from './align.ts'
import { ALLOCATION_TIMER, rootCauseOf } from './causes.ts'
import type { ComparedLog } from './names.ts'
import type { LoggedEvent } from './eventLog.ts'
import { strandsOf, type StrandItem } from './topics.ts'

/** `real`: the recording of a real cluster. `sim`: the simulated run ("ours"), with its trace and scenario. */
export interface Sides {
  readonly trace: TraceStore
  readonly scenario: Scenario
  readonly real: ComparedLog
  readonly sim: ComparedLog
}

export interface Difference {
  /** Time in the recording, or in the simulated run if the recording lacks the message. */
  readonly at: number
  readonly text: string
}

export interface Pair {
  readonly real: StrandItem
  readonly sim: StrandItem
}

/** Simulated messages within this time before the recording's end may have occurred after it in the real cluster. */
const END_MARGIN_MS = 500

/** Messages that a recorder may omit as noise. */
const NOISE: ReadonlySet<string> = new Set(['HEARTBEAT'])

/** Messages that always follow an admitted agent or a launch. */
const AFTER_ADMISSION: ReadonlySet<string> = new Set(['PingSlaveMessage', 'PongSlaveMessage', 'UpdateSlaveMessage'])
const AFTER_LAUNCH: ReadonlySet<string> = new Set([
  'RunTaskMessage',
  'RunTaskGroupMessage',
  'RegisterExecutorMessage',
  'ACKNOWLEDGE',
])

export function matchLogs(sides: Sides) {
  const { real, sim } = sides
  const strands = comparableStrands(real, sim)
  const pairs = strands.flatMap(({ realItems, simItems }) => pairStrands(realItems, simItems))
  const paired = new Set(pairs.flatMap((pair) => [pair.real, pair.sim]))
  const isUnpaired = (item: StrandItem): boolean => !paired.has(item)
  // If the simulation runs ahead of the recording, the recording's end corresponds to an earlier simulated time.
  const simDelayMs = median(pairs.map((pair) => pair.sim.event.at - pair.real.event.at)) || 0
  const recordingEndInSimMs = real.log.endMs + Math.min(0, simDelayMs)
  const differences = strands.flatMap(({ realItems, simItems }) => {
    // Leaves out the simulated messages at the end of a strand that are later than the recording's end.
    const lastBeforeEnd = simItems.findLastIndex(
      (item) => paired.has(item) || !mayFallAfter(recordingEndInSimMs, item, sides),
    )
    const beforeEnd = simItems.slice(0, lastBeforeEnd + 1)
    return strandDifferences(realItems.filter(isUnpaired), beforeEnd.filter(isUnpaired))
  })
  return { pairs, differences: [...differences, ...receptionDifferences(pairs, real.log.endMs, sim.log.endMs)] }
}

/**
 * Whether the recorder left out some kinds of messages. We tell by a launch or an admission without any of the messages
 * that always follow it. Only the recorded kinds are then compared.
 */
export function isShortened(items: readonly LoggedEvent[]): boolean {
  const has = (names: ReadonlySet<string>): boolean => items.some(({ name }) => names.has(name))
  const launched = items.some(({ launches }) => launches.length > 0)
  const admitted = items.some(({ name }) => name === 'SlaveRegisteredMessage')
  return (launched && !has(AFTER_LAUNCH)) || (admitted && !has(AFTER_ADMISSION))
}

export function secondsLabel(ms: number): string {
  return `${(ms / 1000).toFixed(3)} s`
}

export function describeMessage({ strand, signature }: StrandItem): string {
  return `${strand}: ${signature}`
}

type Strand = readonly StrandItem[]

function pairStrands(real: Strand, sim: Strand): readonly Pair[] {
  const keysOf = (items: readonly StrandItem[]) => items.map(({ signature }) => signature)
  const indexes = align(keysOf(real), keysOf(sim))
  return indexes.map(([a, b]) => ({ real: real[a] as StrandItem, sim: sim[b] as StrandItem }))
}

/** One difference for each message without a counterpart; a real and a simulated one of the same name count as one. */
function strandDifferences(real: Strand, sim: Strand): readonly Difference[] {
  const unusedSimItems = new Set(sim)
  const differences = real.map((item): Difference => {
    const { at, name } = item.event
    const equal = [...unusedSimItems].find(({ signature }) => signature === item.signature)
    const counterpart = equal ?? [...unusedSimItems].find(({ event }) => event.name === name)
    const when = `recorded at ${secondsLabel(at)}`
    if (!counterpart) return { at, text: `${describeMessage(item)}: ${when}, missing in ours` }
    unusedSimItems.delete(counterpart)
    const simTime = secondsLabel(counterpart.event.at)
    if (equal) return { at, text: `${describeMessage(item)}: in another order (${when}, ours at ${simTime})` }
    return { at, text: `${describeMessage(item)}: ${when}, ours is ${counterpart.signature} at ${simTime}` }
  })
  const extra = [...unusedSimItems].map((item) => ({
    at: item.event.at,
    text: `${describeMessage(item)}: ours at ${secondsLabel(item.event.at)}, not recorded`,
  }))
  return [...differences, ...extra]
}

/** Paired messages that were received on only one side, unless they may still be under way at the end. */
function receptionDifferences(pairs: readonly Pair[], realEndMs: number, simEndMs: number): readonly Difference[] {
  return pairs.flatMap(({ real, sim }): readonly Difference[] => {
    const [recorded, simulated] = [real.event, sim.event]
    const isUnderWay = recorded.at > realEndMs - END_MARGIN_MS || simulated.at > simEndMs - END_MARGIN_MS
    if ((recorded.receivedAt === null) === (simulated.receivedAt === null) || isUnderWay) return []
    const what =
      recorded.receivedAt === null ? 'never received there, received in ours' : 'received there, lost in ours'
    return [{ at: recorded.at, text: `${describeMessage(real)}: recorded at ${secondsLabel(recorded.at)}: ${what}` }]
  })
}

/**
 * Whether a simulated message may fall after the recording's end. The real cluster's periodic
 * allocation (batch) may be up to an interval later, and so may all its effects.
 */
function mayFallAfter(endMs: number, { event }: StrandItem, { trace, scenario }: Sides): boolean {
  if (event.at > endMs - END_MARGIN_MS) return true
  const lastIntervalStartMs = endMs - scenario.master.allocationIntervalMs
  if (event.at <= lastIntervalStartMs) return false
  const cause = rootCauseOf(trace, event.position)
  return cause.root === ALLOCATION_TIMER && cause.at > lastIntervalStartMs
}

/** Each strand in both logs, without the kinds of messages that the recorder left out. */
function comparableStrands(real: ComparedLog, sim: ComparedLog) {
  const [recorded, simulated] = [strandsOf(real), strandsOf(sim)]
  const recordedKinds = new Set([...recorded.values()].flat().map(({ messageKind }) => messageKind))
  const shortened = isShortened(real.log.items)
  const isCompared = ({ messageKind, event }: StrandItem): boolean =>
    recordedKinds.has(messageKind) || (!shortened && !NOISE.has(event.name))
  return [...new Set([...recorded.keys(), ...simulated.keys()])].map((strand) => ({
    realItems: recorded.get(strand) ?? [],
    simItems: (simulated.get(strand) ?? []).filter(isCompared),
  }))
}
