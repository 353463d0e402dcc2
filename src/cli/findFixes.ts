/**
 * The CLI command `explain` says why an app waits or fails, and searches for fixes by simulating candidate changes to
 * the scenario. In a large cluster that is slow, so this file prints the cause at once, reports the progress on
 * standard error, and lets Ctrl+C end the search early. `Remedies` is the result: the fixes, and counts of the changes.
 */
import type { Explanation, Subject } from '#model/explanation.ts'
import type { Remedies } from '#model/fixes.ts'
import type { WrittenText } from '#model/import/writtenValues.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withFixes } from '#analysis/why/explainWithFixes.ts'
import { searchFixes } from '#analysis/why/fixes.ts'
import type { ExplainedRun } from '#analysis/why/forks.ts'

/**
 * Runs a search until it ends or `signal` aborts it; the untried changes then count as skipped. The search yields its
 * result so far between two changes. While it simulates, it yields nothing, only so that it can be interrupted.
 */
export async function searchUntil(
  search: Generator<Remedies | void, Remedies>,
  signal: AbortSignal,
  report: (line: string) => void,
): Promise<Remedies> {
  let resultSoFar: Remedies = { fixes: [], launchesAnywayAtMs: null, changesTried: 0 }
  while (!signal.aborted) {
    const { done, value } = search.next()
    if (done === true) return value
    resultSoFar = value ?? resultSoFar
    const { changesTried, changesPlanned = 0 } = resultSoFar
    if (value && changesTried < changesPlanned) report(`trying change ${changesTried + 1} of ${changesPlanned}`)
    // Returns to the event loop, so that Node can handle Ctrl+C.
    await new Promise((resolve) => setImmediate(resolve))
  }
  const { changesPlanned = 0, ...found } = resultSoFar
  // At least 1, so that the result shows as incomplete even if nothing had been planned yet.
  return { ...found, changesSkipped: Math.max(1, changesPlanned - found.changesTried) }
}

function causeLine({ why, failures }: Explanation): string {
  const failed = failures ? [`${failures.count} failed, the last as ${failures.state}`] : []
  return `cause: ${[...(why === null ? [] : [why]), ...failed].join('; ')}. Ctrl+C ends the search for fixes`
}

/** Adds fixes to an explanation. Changes are tried on copies of the simulation, paused at the explained moment. */
export async function searchWithProgress(
  document: ScenarioDocument,
  { replay: pausedReplay, moment, explanation }: ExplainedRun<Subject>,
  writtenText?: WrittenText,
) {
  const report = (line: string): void => void process.stderr.write(`${line}\n`)
  if (explanation.waiting || explanation.failures) report(causeLine(explanation))
  const cancel = new AbortController()
  const abort = (): void => cancel.abort()
  process.once('SIGINT', abort)
  try {
    const search = searchFixes(document, moment, explanation, { paused: pausedReplay, writtenText })
    return withFixes(explanation, await searchUntil(search, cancel.signal, report))
  } finally {
    process.off('SIGINT', abort)
  }
}
