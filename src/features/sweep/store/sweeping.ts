/**
 * The page's counterpart of `mesoscope sweep`: runs a scenario with each seed in `from`..`to` on several workers.
 * A hit is a run that satisfies the predicate; hits with the same sequence of events share a key, `likeness`.
 */
import { MAX_SEEDS_ASKED, type HitFound, type TrialsAnswer } from '#features/sweep/model/answers.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withDefaultEnd } from '#model/scenario/edit.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { QuestionWorkers } from '#store/simulator/questionWorkers.ts'

export interface Sweep {
  readonly document: ScenarioDocument
  /** As the command's `--find` (the predicate) and `--vary` (the scenario's values that change with the seed). */
  readonly find: string
  readonly vary: string
  readonly from: number
  readonly to: number
}

/** The hits with one `likeness`: the one with the lowest seed, and how many there are. */
export interface HitGroup {
  readonly hit: HitFound
  readonly runs: number
}

/** Counts of runs, of which each seed has one. */
export interface SweepFindings {
  readonly tried: number
  readonly total: number
  readonly hits: number
  /** `impossible`: the varied values make no valid scenario. `failed`: the run crashed each worker that tried it. */
  readonly impossible: number
  readonly failed: number
  /** The names in the predicate that no run has had so far. Absent before the first answer. */
  readonly unseen?: readonly string[]
  /** Ascending by seed. */
  readonly hitGroups: readonly HitGroup[]
}

/** Upper limit: more workers would only compete for memory bandwidth. */
const MAX_WORKERS = 8

/** One worker for each core except one, which is left to the page. */
export function workerCountFor(hardwareConcurrency: number | undefined): number {
  return Math.max(1, Math.min(MAX_WORKERS, (hardwareConcurrency ?? 2) - 1))
}

/** Seeds in one request: few enough that every worker gets several requests and stopping wastes little work. */
function batchSize(total: number, workerCount: number): number {
  const [maxSize, batchesPerWorker] = [16, 8]
  return Math.max(1, Math.min(maxSize, MAX_SEEDS_ASKED, Math.floor(total / (workerCount * batchesPerWorker))))
}

function withAnswer(findings: SweepFindings, { tried, impossible, hits, unseen }: TrialsAnswer): SweepFindings {
  const hitGroups = new Map(findings.hitGroups.map((group) => [group.hit.likeness, group]))
  for (const hit of hits) {
    const group = hitGroups.get(hit.likeness)
    const representative = group && group.hit.seed < hit.seed ? group.hit : hit
    hitGroups.set(hit.likeness, { hit: representative, runs: (group?.runs ?? 0) + 1 })
  }
  return {
    ...findings,
    tried: findings.tried + tried,
    impossible: findings.impossible + impossible,
    hits: findings.hits + hits.length,
    unseen: findings.unseen?.filter((name) => unseen.includes(name)) ?? unseen,
    hitGroups: [...hitGroups.values()].sort((a, b) => a.hit.seed - b.hit.seed),
  }
}

/** Runs all seeds, with `workerCount` requests at a time. Calls `onProgress` after each. */
export async function sweep(
  { document, find, vary, from, to }: Sweep,
  workers: QuestionWorkers,
  workerCount: number,
  onProgress: (findings: SweepFindings) => void,
  signal: AbortSignal,
): Promise<void> {
  const text = printScenario(withDefaultEnd(document))
  const total = to - from + 1
  const size = batchSize(total, workerCount)
  let findings: SweepFindings = { tried: 0, total, hits: 0, impossible: 0, failed: 0, hitGroups: [] }
  let nextSeed = from
  const runBatches = async (): Promise<void> => {
    while (nextSeed <= to && !signal.aborted) {
      const seeds = Array.from({ length: Math.min(size, to - nextSeed + 1) }, (_, offset) => nextSeed + offset)
      nextSeed += seeds.length
      await runBatch(seeds)
    }
  }
  /** If a batch of seeds crashes its workers, each seed is tried alone, so that only the crashing run is lost. */
  const runBatch = async (seeds: readonly number[]): Promise<void> => {
    const reply = await workers.ask({ kind: 'trials', text, find, vary, seeds }, { signal })
    if (signal.aborted) return
    if (!reply.ok && seeds.length > 1) {
      for (const seed of seeds) await runBatch([seed])
      return
    }
    findings = reply.ok
      ? withAnswer(findings, reply.answer)
      : { ...findings, tried: findings.tried + 1, failed: findings.failed + 1 }
    onProgress(findings)
  }
  await Promise.all(Array.from({ length: workerCount }, runBatches))
}

/** Returns the smallest version of a seed's scenario that is still a hit, or the reason why it cannot be shrunk. */
export function shrink({ document, find, vary }: Sweep, seed: number, workers: QuestionWorkers, signal: AbortSignal) {
  return workers.ask({ kind: 'shrink', text: printScenario(withDefaultEnd(document)), find, vary, seed }, { signal })
}
