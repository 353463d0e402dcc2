import { wordsFor } from '#content/locales/allLanguages.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { expect, it } from 'vitest'
import { findDraftProblems } from './problems.ts'

function problemsOf(part) {
  const lesson = { version: 1, kind: 'lesson', title: 'A', scenario: FIRST_APP, parts: [{ text: 'One' }, part] }
  return findDraftProblems(wordsFor('en', 'lessonEditor'), lesson).map(({ text }) => text)
}

it.each([
  [{ text: 'At {tiem}' }, '{tiem}', '{time}'],
  [{ title: { en: '{time}', zh: '{runing:/web}' } }, '{runing:/web}', '{running:/web}'],
  [{ question: { text: 'Where?', answers: [{ text: '{Agent}' }, { text: 'Nowhere' }] } }, '{Agent}', '{agent}'],
])('reports the mistyped placeholder in %j', (part, typed, meant) => {
  expect(problemsOf(part)).toEqual([`Part 2: ${typed} is not a placeholder. Did you mean ${meant}?`])
})

it('accepts placeholders, and other words in braces', () => {
  expect(problemsOf({ text: '{task} and {tasks:dev} at {time}: GET /v2/apps/{id} gives {"app":1}' })).toEqual([])
})
