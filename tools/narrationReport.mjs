// Judges Vitest's JSON report of the generated runs. seeds.fixture.ts and blame.test.ts fill in each test's `meta`.
import path from 'node:path'

export const MIN_RESULTS = 500
const MAX_WRONG_PERCENT = 1

const firstLine = (text = '') => text.split('\n')[0]

/** Each result that a test has judged is a case. Any other test is a single one. */
function casesOf({ status, meta, fullName, failureMessages }) {
  const problem = status === 'failed' ? firstLine(failureMessages[0]) : null
  const cases = meta.results ?? [{ problem, document: meta.document }]
  return cases.map((one) => ({ ...one, fullName, command: meta.command, isResult: 'results' in meta }))
}

/** Only a failed assertion counts toward the rate. An exception, a timeout or a file that did not finish is an error. */
function errorsOf({ name, status, message, assertionResults }) {
  const failed = assertionResults.filter((test) => test.status === 'failed')
  const isUnfinished = assertionResults.some((test) => test.status === 'pending')
  if (isUnfinished || message || (status === 'failed' && failed.length === 0))
    return [`${path.basename(name)} did not finish. ${firstLine(message)}`]
  return failed.flatMap(({ fullName, failureMessages: [first], meta }) =>
    meta.isAssertion ? [] : `${fullName}: ${firstLine(first)}`,
  )
}

function rateOf(name, cases) {
  const count = cases.filter(({ problem }) => problem).length
  return {
    text: `Wrong ${name}: ${count} of ${cases.length} (${((100 * count) / (cases.length || 1)).toFixed(2)}%)`,
    errors:
      100 * count > MAX_WRONG_PERCENT * cases.length ? [`Over ${MAX_WRONG_PERCENT}% of the ${name} are wrong.`] : [],
  }
}

export function narrationReport({ testResults }, exitCode) {
  const tests = testResults.flatMap((file) => file.assertionResults)
  const cases = tests.filter(({ meta }) => meta.command).flatMap(casesOf)
  const results = cases.filter(({ isResult }) => isResult)
  // The results have a rate of their own, which the other cases cannot dilute.
  const rates = [rateOf('results', results), rateOf('cases of all kinds', cases)]
  const errors = [...testResults.flatMap(errorsOf), ...rates.flatMap((rate) => rate.errors)]
  if (results.length < MIN_RESULTS) errors.push(`Fewer than ${MIN_RESULTS} results were checked.`)
  if (exitCode !== 0 && tests.every(({ status }) => status !== 'failed'))
    errors.push('Vitest failed outside of a test.')

  const wrong = cases.filter(({ problem }) => problem).map((one, k) => ({ ...one, file: `case-${k + 1}.json` }))
  const paragraphs = [
    ...wrong.map(({ fullName, problem, command, document, file }) =>
      [`### ${fullName}${document ? ` (${file})` : ''}`, '```', problem, '', command, '```'].join('\n'),
    ),
    ...rates.map(({ text }) => text),
    `Results without a claim that the judge recognizes: ${results.filter(({ hasNoClaim }) => hasNoClaim).length}. They can fail only by an omission.`,
    ...errors.map((error) => `FAILED: ${error}`),
  ]
  return {
    text: `${paragraphs.join('\n\n')}\n`,
    scenarios: wrong.flatMap(({ file, document }) => (document ? [[file, document]] : [])),
    hasPassed: errors.length === 0,
  }
}
