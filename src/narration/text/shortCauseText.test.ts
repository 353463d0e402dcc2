import { wordsFor } from '#content/locales/allLanguages.ts'
import { expect, it } from 'vitest'
import { Phrases } from './phrases.ts'
import { shortCauseText } from './shortCauseText.ts'

it.each([
  ['avoided', 'bcs', 'bcs avoids node-1 for three minutes after losing it, and no other agent fits'],
  ['maintenance', 'marathon', 'Marathon avoids node-1 because of its maintenance, and no other agent fits'],
  ['unreachable', 'marathon', 'node-1 is unavailable, and it fits on no available agent'],
])('calls an agent unavailable only if it is not offered: %s', (standing, framework, text) => {
  const cause = { why: 'AgentsUnavailable', facts: { agent: 'node-1', standing, framework } }
  expect(shortCauseText(new Phrases(wordsFor('en', 'chapters')), cause, { framework })).toBe(text)
})
