import { expect, it } from 'vitest'
import { DICTIONARIES } from '#content/locales/dictionaries.ts'
import { makeWords } from '#content/locales/words.ts'
import { RUNNING_CLUSTER } from '#content/scenarios/running-cluster.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { clusterModel } from './model.ts'
import { agentCardNotes } from './notes.ts'

it('dates a pull by its start, which stays true while the clock runs ahead of the cursor', () => {
  const { trace, scenario } = overviewOfRun({ ...RUNNING_CLUSTER, untilMs: 26_000 })
  const words = makeWords('en', DICTIONARIES.en).with('cluster')
  const notesAt = (at: number) => {
    const model = clusterModel({ trace, scenario, at, ordinal: trace.ordinalAt(at) }, null)
    return agentCardNotes(words, model, model.agents[0]).map(({ text }) => text)
  }
  expect(notesAt(24_000)).toEqual([expect.stringMatching(/^Pulling postgres:16 since 2[23](\.\d)? s$/)])
  expect(notesAt(25_400)).toEqual(notesAt(24_000))
})
