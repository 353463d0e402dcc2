// @module-tag long
import { BUILT_IN } from '#content/scenarios/index.ts'
import { runOf, WORDS } from '#views/diagram/diagram.fixture.ts'
import { drfOrderAfter, drfOrderForGrant } from '#facts/drf/order.ts'
import { continuedBelow, withChapterBelow } from '#views/moment/chapterPlaces.ts'
import { momentsOfNext } from '#views/moment/moment.fixture.ts'
import type { Moment } from '#views/moment/moment.ts'
import { frameworkName } from '#narration/text/names.ts'
import { expect, it } from 'vitest'
import { decidingShareText, type DrfWords, explainGrant } from '../panels/inspect/drf/drfText.ts'

const DRF_WORDS = WORDS.with('cluster').with('drf') as DrfWords
const VERDICT = /(\S+) (?:has the lower share|wins a tie) \((.+?) ([<=]) (.+?)\)/

/** Joins texts, and replaces their non-breaking spaces. */
const plain = (texts: readonly string[]): string => texts.join(' ').replaceAll(/\s/g, ' ')

/** Compares the caption with the tab "Fair shares". Returns whether the caption names a winner. */
function expectAgreement({ now: { trace, ordinal }, caption, chapter, row, decision }: Moment): boolean {
  const text = plain([caption.headline, ...caption.sentences])
  const decided = decision && drfOrderForGrant(trace, decision.allocation, decision.grant)
  const order = decided ?? drfOrderAfter(trace, ordinal)
  const cards = order?.entries.map((entry) => decidingShareText(DRF_WORDS, order, entry)) ?? []
  const explanation = decided ? plain(explainGrant(DRF_WORDS, decided)) : ''
  expect([text, chapter.label, chapter.result, row.label, explanation, ...cards].join()).not.toMatch(/NaN|undefined/)
  const [verdict, winner, first, sign, second] = VERDICT.exec(text) ?? []
  if (!verdict) return false
  expect(frameworkName(decided?.grant.framework ?? '').toLowerCase(), text).toBe(winner.toLowerCase())
  if (sign === '<')
    for (const figure of [first, second]) expect(explanation, text).toContain(figure.replace(/ ÷ 1$/, ''))
  else expect(explanation, text).not.toContain('lower')
  return true
}

it.each(BUILT_IN.map(({ id }) => id).filter((id) => id !== 'large'))('Next shows one moment at a time in %s', (id) => {
  const run = runOf(id)
  for (const view of [{ figure: 'overview' }, { depth: 2 }] as const) {
    let [lowestPlace, verdicts] = [0, 0]
    for (const moment of momentsOfNext(run, view)) {
      const { now, chapter, row } = moment
      if (moment.isStopOfOtherChapter) expect(chapter.id).toBe(moment.result.chapter.id)
      else expect(row.completeOrdinal, `the cursor is ahead of ${row.label}`).toBeGreaterThanOrEqual(now.ordinal)
      const chapters = run.diagram(view).chaptersAt(now.ordinal)
      const listed = withChapterBelow(chapters, chapter.id, continuedBelow(moment, moment.view))
      const place = listed.findIndex((other) => other.id === chapter.id)
      expect(place, `${chapter.id} at ${now.ordinal}`).toBeGreaterThanOrEqual(lowestPlace)
      lowestPlace = place
      if (expectAgreement(moment)) verdicts += 1
    }
    if (id === 'two-frameworks') expect(verdicts).toBeGreaterThanOrEqual(5)
  }
})
