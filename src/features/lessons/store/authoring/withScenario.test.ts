import { marathonRun } from '#views/compare/compare.fixture.ts'
import { withDcosTimeouts } from '#model/settings/dcosTimeouts.ts'
import { expect, it } from 'vitest'
import { withScenario } from './withScenario.ts'

it('drops the generated headline of a result that an edit may have changed', () => {
  const { document, trace } = marathonRun()
  const own = { title: 'Mine', moment: { atMs: 9000 }, showsResult: true }
  const lesson = { scenario: document, parts: [{ ...own, title: 'Down for 86 s', generated: ['title'] }, own] }
  const titlesAfter = (edited) => withScenario(lesson, edited, trace).parts.map(({ title }) => title)
  expect(titlesAfter(withDcosTimeouts(document))).toEqual([undefined, 'Mine'])
  const actions = [...(document.actions ?? []), { atMs: 20_000, do: 'crashMaster' }]
  expect(titlesAfter({ ...document, actions })).toEqual(['Down for 86 s', 'Mine'])
})
