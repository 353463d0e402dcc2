/**
 * Runs the search for fixes of `explain` in a large cluster. Prints the cause and the progress to standard error;
 * Ctrl+C ends the search early.
 */
import type { Explanation, Subject } from '#model/explanation.ts'
import type { Remedies } from '#model/fixes.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withFixes } from '#analysis/why/explainWithFixes.ts'
import { searchFixes } from '#analysis/why/fixes.ts'
import type { Paused } from '#analysis/why/forks.ts'

/** Runs a search until it ends or `signal` aborts it. The changes that were left then count as skipped. */
export async function searchUntil(
  steps: Generator<Remedies | void, Remedies>,
  signal: AbortSignal,
  report: (line: string) => void,
): Promise<Remedies> {
  let latest: Remedies = { fixes: [], launchesAnywayAtMs: null, changesTried: 0 }
  while (!signal.aborted) {
    const { done, value } = steps.next()
    if (done === true) return value
    latest = value ?? latest
    const { changesTried, changesPlanned = 0 } = latest
    if (value && changesTried < changesPlanned) report(`trying change ${changesTried + 1} of ${changesPlanned}`)
    // Lets the signal's handler run.
    await new Promise((resolve) => setImmediate(resolve))
  }
  const { changesPlanned = 0, ...found } = latest
  // At least 1, so that the result shows as incomplete even if nothing had been planned yet.
  return { ...found, changesSkipped: Math.max(1, changesPlanned - found.changesTried) }
}

function causeLine({ why, failures }: Explanation): string {
  const failed = failures ? [`${failures.count} failed, the last as ${failures.state}`] : []
  return `cause: ${[...(why === null ? [] : [why]), ...failed].join('; ')}. Ctrl+C ends the search for fixes`
}

export async function searchWithProgress(document: ScenarioDocument, { replay, moment, explanation }: Paused<Subject>) {
  const report = (line: string): void => void process.stderr.write(`${line}\n`)
  if (explanation.waiting || explanation.failures) report(causeLine(explanation))
  const cancel = new AbortController()
  const abort = (): void => cancel.abort()
  process.once('SIGINT', abort)
  try {
    const steps = searchFixes(document, moment, explanation, { paused: replay })
    return withFixes(explanation, await searchUntil(steps, cancel.signal, report))
  } finally {
    process.off('SIGINT', abort)
  }
}
