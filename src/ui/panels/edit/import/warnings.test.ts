import { loadDictionary } from '#content/locales/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { CHALLENGES } from '#features/lessons/content/gallery/lessons.ts'
import { expect, it } from 'vitest'
import { warningsIn } from './warnings.ts'

const WORDS = makeWords('en', await loadDictionary('en'))

it('hides the warnings of the untouched challenge, but not those that the learner causes', () => {
  const scenario = structuredClone(CHALLENGES.find(({ id }) => id === 'sick-watchman').scenario)
  delete scenario.actions[0].app.healthChecks[0].portIndex
  const count = (document, challenge) => warningsIn(document, WORDS, '', challenge).details.length
  expect([count(scenario), count(scenario, scenario)]).toEqual([1, 0])
  const [submit] = scenario.actions
  const copy = { ...submit, atMs: 1000, app: { ...submit.app, id: '/copy' } }
  expect(count({ ...scenario, actions: [copy, ...scenario.actions] }, scenario)).toBe(1)
})
