import { wordsFor } from '#content/locales/allLanguages.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { cardsScene } from './cards.ts'
import { clusterModel } from './model.ts'

function sceneOf(agents, app, room) {
  const { value: scenario } = parseScenario({
    version: 1,
    agents: agents.map((agent) => ({ resources: 'cpus:16;mem:8192;ports:[31000-32000]', ...agent })),
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 10_000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep 99', ...app } }],
    untilMs: 20_000,
  })
  const { trace } = simulate(scenario)
  const model = clusterModel({ trace, scenario, ordinal: trace.count - 1, at: 20_000 }, null)
  const highlight = { owner: null, task: null, agent: null }
  return cardsScene({ ...model, words: wordsFor('en', 'cluster'), color: () => '', highlight, width: 290, room })
}

const textsOf = ({ labels }) => labels.map(({ text }) => text)

it.each([1, 3, 4, 6, 8])('fits %i agents and an app that waits into a laptop’s column', (count) => {
  const scene = sceneOf([{ id: 'agent', count }], { cpus: 20 }, 255)
  expect(scene.height).toBeLessThanOrEqual(255)
  expect(textsOf(scene).filter((text) => text.startsWith('4 CPUs short'))).toHaveLength(count)
})

it('keeps small instances apart, so that they can be counted', () => {
  const { boxes } = sceneOf([{ id: 'agent' }], { cpus: 0.1, mem: 32, instances: 5 }, 255)
  const blocks = boxes.filter(({ target, ariaLabel }) => target?.kind === 'task' && ariaLabel)
  expect(blocks).toHaveLength(5)
  for (const [n, block] of blocks.slice(1).entries()) {
    expect(block.width).toBeGreaterThan(4)
    expect(block.x - blocks[n].x - blocks[n].width).toBeGreaterThan(1)
  }
})

it('groups the agents by zone and rack', () => {
  const agents = [
    { id: 'plain' },
    { id: 'b1', attributes: { rack: 'b' } },
    { id: 'z1', attributes: { rack_id: '7' }, domain: { region: 'eu', zone: 'west' } },
    { id: 'b2', attributes: { rack: 'b', track: 'fast' } },
  ]
  const { labels } = sceneOf(agents, { cpus: 1 }, Infinity)
  const texts = textsOf({ labels: labels.filter(({ tone }) => tone === 'title' || tone === 'strong') })
  expect(texts).toEqual(['Rack b', 'b1', 'b2', 'Zone west, Rack 7', 'z1', 'No rack or zone', 'plain'])
})

it.each([3, 6])('gives the size of each of %i agents in racks', (count) => {
  const agents = Array.from({ length: count }, (_, n) => ({ id: `agent-${n}`, attributes: { rack: `r${n % 3}` } }))
  expect(textsOf(sceneOf(agents, { cpus: 1 }, 255)).filter((text) => text.startsWith('16 CPUs'))).toHaveLength(count)
})
