/**
 * Compares a simulated run with a recording of a real cluster (README.md has its form): the messages must have the
 * same senders and receivers, the same causal order, the same states and reasons, and the same times where timers
 * determine them.
 *
 * Two runs of a real cluster are not identical either, so these differences are allowed:
 * - the ids of frameworks, agents and tasks (`names.ts`);
 * - the order of messages that only latencies determine (`topics.ts`);
 * - small latencies, and random waits within their bounds (`times.ts`);
 * - the phase of the allocator's periodic runs (`offerTimes.ts`);
 * - messages that race with the exit of a scheduler or executor, and all messages after the recording's end.
 */
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { withoutLastAcknowledgement, withoutLateShutdowns } from './lastCall.ts'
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
    // The recording's ids are translated to the simulation's. The simulation keeps its own.
    const realNames = pairAllNames(real.index, sim.index, pairing)
    // If both logs have equally many schedulers, each log tells a scheduler that took over from its predecessor.
    const simNames = { ...UNTRANSLATED_NAMES, distinguishesSchedulers: realNames.distinguishesSchedulers }
    const sides = { trace, scenario, real: { ...real, names: realNames }, sim: { ...sim, names: simNames } }
    const { pairs, differences: unmatched } = matchLogs(sides)
    return unmatched.concat(firstOffersDifference(sides), timeDifferences(sides, pairs), offerDifferences(sides, pairs))
  })
  return [...differences].sort((a, b) => a.at - b.at).map(({ text }) => text)
}

/**
 * Searches for the pairing of real and simulated ids that gives the fewest differences. By default, equal agents are
 * paired in order of registration, and tasks by name or order of launch. But it is random which agent gets a task, and
 * which task ends first. So we try two alternatives, and keep each one that helps:
 * - `agentsByTasks` pairs the agents that run the same tasks;
 * - `pairedByEnd` lists the frameworks whose tasks are paired in the order in which they ended.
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

/** Removes the messages that race with an exit, fills in missing framework ids, and indexes the log's ids. */
function prepareLog(raw: EventLog, recordingEndMs: number) {
  const log = withExecutorFrameworks(withoutLateShutdowns(withoutLastAcknowledgement(raw, recordingEndMs)))
  return { log, index: indexNames(log) }
}

/**
 * Seeds with which a caller should simulate again if it finds differences. Chance decides, for example, which of two
 * schedulers connects first and gets the offers. A true difference occurs with every seed.
 */
export const OTHER_SEEDS = [1, 2, 3, 4, 5, 6, 7, 8]

/** End of a recording in ms since its start; null if it cannot be parsed. */
export function recordingEnd(recording: string): number | null {
  const read = recordedLog(recording)
  return read.ok ? read.value.endMs : null
}
