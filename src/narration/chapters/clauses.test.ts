/** Summaries in which a count or a further clause easily contradicts the run. */
import { readFileSync } from 'node:fs'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { expect, it } from 'vitest'
import { summaryOverviewOf } from '../contest/summaryOverview.ts'
import { read } from './chapters.fixture.ts'
import { summaryLines } from './summary.ts'

function summaryOf(name: string): string {
  const document = JSON.parse(readFileSync(new URL(`__cases__/statements/${name}.json`, import.meta.url), 'utf8'))
  const { trace, scenario, end } = read(document)
  const overview = summaryOverviewOf(trace, scenario, wordsFor('en', 'chapters'))
  return summaryLines(overview, end, ' ').join('\n').replaceAll('\u00a0', ' ')
}

it.each([
  ['scale-down', '(2 serving instead of 1)', /running: 1 instance/],
  ['failure-count', '/web keeps failing: health check failed (4 failures)', /its executor ended/],
  [
    'replaced',
    '1 old and 1 new) [30.0–70.0 s]\n          One of them is on agent-1, but Marathon does not know that it is serving.',
    /1 of 1/,
  ],
  ['restart-count', 'Marathon restarts. Marathon is connected again.\n', /instances of \/web are running/],
  ['queue-offer', 'builds is waiting: no agent has 1 CPU free', /offer has not come yet/],
  ['one-failed', '/web is running: 3 instances on agent-1', /earlier instance/],
  ['early-contact', 'which is out of contact (1 of 1 serving)', /since 40 s/],
  ['sameput', 'The definition is unchanged, so Marathon restarts nothing and pulls no image.', /kept serving/],
  ['lostmapping', 'replaces the whole container, so the app loses the mapping of host port 31080.', /kept serving/],
])('%s', { tags: 'long' }, (name, right, wrong) => {
  const text = summaryOf(name)
  expect(text).toContain(right)
  expect(text).not.toMatch(wrong)
})
