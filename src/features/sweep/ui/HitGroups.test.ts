import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { readParameters, variantOf } from '#features/sweep/model/parameters.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { expect, it } from 'vitest'
import { shrinkStatusText, variedValuesText } from './HitGroups.tsx'

it('counts each agent of a group in a minimized scenario', () => {
  const document = { agents: [{ id: 'agent', count: 4 }, { id: 'edge' }], frameworks: [], untilMs: 1000 }
  expect(shrinkStatusText(WORDS, { state: 'done', document })).toContain('Agents: 5,')
})

it('names the values that a match was run with', () => {
  const vary = 'latencyMs=10..900,agents=2..2'
  const { network } = variantOf(PLAYGROUND, 7, readParameters(vary, PLAYGROUND).value)
  expect(variedValuesText(WORDS, { document: PLAYGROUND, vary }, 7)).toBe(
    `maximum latency, ms: ${network.latencyMs[1]} · number of agents: 2`,
  )
})
