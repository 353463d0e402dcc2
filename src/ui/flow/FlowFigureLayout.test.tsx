// @vitest-environment happy-dom
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { expect, it } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { flowFigureAt } from './flowFigure.ts'
import { FlowFigureLayout } from './FlowFigureLayout.tsx'

it('draws a pull without the password in its image', { tags: 'long' }, async () => {
  const app = { id: '/web', container: { type: 'DOCKER', docker: { image: 'ann:pw@hub/web' } } }
  const scenario = parseScenario({
    version: 1,
    untilMs: 20_000,
    agents: [{ id: 'agent', resources: 'cpus:4;mem:4096;ports:[31000-31099]', imagePullMs: [5000, 5000] }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 1500, do: 'submitApp', framework: 'marathon', app }],
  }).value
  const { trace } = simulate(scenario)
  const now = { trace, scenario, ordinal: trace.count - 1, at: trace.at[trace.count - 1] }
  await renderInApp(<FlowFigureLayout figure={flowFigureAt(now, WORDS, { minPx: Infinity })} width={1200} />)
  expect(document.querySelector('[data-tag=download] text').textContent.trim()).toBe('…@hub/web')
})
