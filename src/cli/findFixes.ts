/**
 * The search of `explain` in a large cluster: the cause and the progress go to standard error, and Ctrl+C ends it.
 */
import type { Explanation, Remedies, Subject } from '#model/questions.ts'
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
  let known: Remedies = { fixes: [], launchesAnywayAtMs: null, changesTried: 0 }
  while (!signal.aborted) {
    const { done, value } = steps.next()
    if (done === true) return value
    known = value ?? known
    const { changesTried, changesPlanned = 0 } = known
    if (value && changesTried < changesPlanned) report(`trying change ${changesTried + 1} of ${changesPlanned}`)
    // Lets the signal's handler run.
    await new Promise((resolve) => setImmediate(resolve))
  }
  const { changesPlanned = 0, ...found } = known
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
