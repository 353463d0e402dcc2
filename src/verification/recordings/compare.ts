/**
 * Compares a simulated run with a recording of a real cluster (README.md has its form): the messages must have the
 * same senders and receivers, the same causal order, the same states and reasons, and the same times where timers
 * determine them.
 * Allowed differences: names (`names.ts`), the order of messages that only latencies determine (`topics.ts`),
 * latencies up to `LATENCY_MS`, random waits within their bounds, messages that arrive just before the receiver's
 * end (`lastCall.ts`), the phase of periodic allocations, and all messages after the recording's end.
 */
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { withoutLastCall, withoutLateShutdowns } from './lastCall.ts'
import { matchLogs, type Difference } from './matching.ts'
import { indexNames, withExecutorFrameworks } from './nameIndex.ts'
import { type Pairing, UNTRANSLATED_NAMES, pairAllNames } from './names.ts'
import { recordedLog } from './recorded.ts'
import { simulatedLog } from './simulated.ts'
import type { EventLog } from './eventLog.ts'
import { timeDifferences } from './times.ts'
import { firstOffersDifference } from './firstOffers.ts'
import { offerDifferences } from './offerTimes.ts'

/** Differences as text, sorted by time; empty if the run matches. */
export function compareRecording(trace: TraceStore, scenario: Scenario, recording: string): readonly string[] {
  const read = recordedLog(recording)
  if (!read.ok) return [read.error]
  const real = prepareLog(read.value, read.value.endMs)
  const sim = prepareLog(simulatedLog(trace, scenario), read.value.endMs)
  const differences = fewestDifferences([...real.index.tasksByFramework.keys()], (pairing) => {
    // The recording's ids are translated to the simulation's. Both sides must treat a scheduler's failover alike.
    const realNames = pairAllNames(real.index, sim.index, pairing)
    const simNames = { ...UNTRANSLATED_NAMES, distinguishesSchedulers: realNames.distinguishesSchedulers }
    const sides = { trace, scenario, real: { ...real, names: realNames }, sim: { ...sim, names: simNames } }
    const { pairs, differences: unmatched } = matchLogs(sides)
    return unmatched.concat(firstOffersDifference(sides), timeDifferences(sides, pairs), offerDifferences(sides, pairs))
  })
  return [...differences].sort((a, b) => a.at - b.at).map(({ text }) => text)
}

/**
 * It is random which of several equal tasks ends first, and which of several equal agents gets it. So this also tries
 * to pair agents by their tasks, and each framework's tasks by the order of their ends. A change is kept if it helps.
 */
function fewestDifferences(
  frameworks: readonly string[],
  differencesBy: (pairing: Pairing) => readonly Difference[],
): readonly Difference[] {
  let pairing: Pairing = { pairedByEnd: new Set(), agentsByTasks: false }
  let fewest = differencesBy(pairing)
  const keepIfBetter = (change: Partial<Pairing>): void => {
    if (fewest.length === 0) return
    const other = { ...pairing, ...change }
    const differences = differencesBy(other)
    if (differences.length < fewest.length) [fewest, pairing] = [differences, other]
  }
  keepIfBetter({ agentsByTasks: true })
  for (const framework of frameworks) keepIfBetter({ pairedByEnd: new Set([...pairing.pairedByEnd, framework]) })
  return fewest
}

/** Removes the racy messages from a log, and lists the names in it. */
function prepareLog(raw: EventLog, recordingEndMs: number) {
  const log = withExecutorFrameworks(withoutLateShutdowns(withoutLastCall(raw, recordingEndMs)))
  return { log, index: indexNames(log) }
}

/**
 * Seeds to try if a scenario's own random draws lead to differences. The real cluster also drew random delays, and
 * the order in which two v1 schedulers connect determines their offers. A real difference occurs with every seed.
 */
export const OTHER_SEEDS = [1, 2, 3, 4, 5, 6, 7, 8]

/** End of a recording in ms since its start; null if it cannot be parsed. */
export function recordingEnd(recording: string): number | null {
  const read = recordedLog(recording)
  return read.ok ? read.value.endMs : null
}
