import { WORDS } from '#store/playback/watching.fixture.ts'
import { expect, it } from 'vitest'
import { shrinkStatusText } from './HitGroups.tsx'

it('counts each agent of a group in a minimized scenario', () => {
  const document = { agents: [{ id: 'agent', count: 4 }, { id: 'edge' }], frameworks: [], untilMs: 1000 }
  expect(shrinkStatusText(WORDS, { state: 'done', document })).toContain('Agents: 5,')
})
