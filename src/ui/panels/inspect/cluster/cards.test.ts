import { wordsFor } from '#content/locales/allLanguages.ts'
import { EXAMPLES } from '#content/scenarios/examples.ts'
import { declinesIn } from '#narration/cluster/declines.ts'
import { declineReasonFinder } from '#narration/refusals/declineReason.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { range } from 'd3'
import { expect, it } from 'vitest'
import { cardsScene, fitCards } from './cards.ts'
import { stripScene } from './strip.ts'
import { clusterModel } from './model.ts'
import { tilesScene } from './tiles.ts'

function runOf(agents, app, ...actions) {
  const { value: scenario } = parseScenario({
    version: 1,
    agents: agents.map((agent) => ({ resources: 'cpus:16;mem:8192;disk:1000;ports:[31000-32000]', ...agent })),
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [
      { atMs: 10_000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep 999', ...app } },
      ...actions,
    ],
    untilMs: actions.length > 0 ? 130_000 : 20_000,
  })
  return { scenario, trace: simulate(scenario).trace }
}

function sceneAt(run, at, { subject = null, layout = cardsScene, ...context } = {}) {
  const model = clusterModel({ ...run, ordinal: run.trace.ordinalAt(at), at }, subject)
  const highlight = { owner: null, task: null, agent: null }
  return layout({ ...model, words: wordsFor('en', 'cluster'), color: () => '', highlight, width: 290, ...context })
}

const sceneOf = (agents, app, room) => sceneAt(runOf(agents, app), 20_000, { room })
const sentDeclines = ({ trace }) =>
  range(trace.count).filter((i) => trace.typeOf(i) === 'sent' && trace.nameAt(i) === 'DECLINE')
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

it.each([
  [2.5, 3],
  [16, 16],
  [17, 1],
])('draws %d CPUs as %i cells', (cpus, cells) => {
  const { boxes } = sceneOf([{ id: 'agent', resources: `cpus:${cpus};mem:1024` }], { cpus: 1 }, 310)
  expect(boxes.filter(({ key }) => key.includes('cpus track'))).toHaveLength(cells)
})

const POWER_OFF = { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }
const ONE_PER_HOST = { cpus: 10, disk: 400, instances: 4, constraints: [['hostname', 'UNIQUE']] }

it('keeps the size of four cards through a launch, a fault and a selection', () => {
  const run = runOf([{ id: 'agent', count: 4 }], ONE_PER_HOST, POWER_OFF)
  const highlight = { owner: null, task: null, agent: 'agent-1' }
  for (const at of [5000, 10_500, 15_000, 30_000, 130_000]) {
    const { boxes, height } = sceneAt(run, at, { room: 310, highlight })
    expect(boxes.filter(({ variant }) => variant === 'card').map((card) => card.height)).toEqual([64, 64, 64, 64])
    expect(height).toBeLessThanOrEqual(310)
  }
})

// Three agents lack CPUs and break the constraint. The caption blames CPUs only if more of them would help somewhere.
it.each([
  ['InsufficientCpus', '4 CPUs short', [{ id: 'small', resources: 'cpus:1;mem:8192;disk:1000;ports:[31000-32000]' }]],
  ['UnfulfilledConstraint', 'one per host', []],
])('names the caption’s cause on the agents and in the declines: %s', (reason, note, others) => {
  const run = runOf([{ id: 'agent', count: 4 }, ...others], ONE_PER_HOST, POWER_OFF)
  expect(textsOf(sceneAt(run, 130_000)).filter((text) => text.includes(note))).toHaveLength(3)
  const ordinal = sentDeclines(run).findLast((i) => declinesIn(run.trace, [i]).has('agent-2'))
  const reasonOf = declineReasonFinder({ ...run, ordinal, at: run.trace.at[ordinal] }, 'marathon')
  expect(reasonOf({ id: run.trace.body(ordinal).offerIds[0], resources: '' }).reason).toBe(reason)
})

it('does not blame a constraint for an agent that another app has just filled', () => {
  const submit = (atMs, app) => ({ atMs, do: 'submitApp', framework: 'marathon', app: { cmd: 'sleep 999', ...app } })
  const agents = [
    { id: 'a', resources: 'cpus:1;mem:1024' },
    { id: 'b', resources: 'cpus:2;mem:1024' },
    { id: 'c', resources: 'cpus:1;mem:1024' },
  ]
  const web = { cpus: 2, portDefinitions: [], constraints: [['hostname', 'IS', 'c']] }
  const run = runOf(agents, web, submit(20_000, { id: '/api', cpus: 2, portDefinitions: [] }))
  const ordinal = sentDeclines(run).find((i) => run.trace.at[i] > 20_000 && declinesIn(run.trace, [i]).has('a'))
  const reasonOf = declineReasonFinder({ ...run, ordinal, at: run.trace.at[ordinal] }, 'marathon', { id: '/web' })
  expect(reasonOf({ id: run.trace.body(ordinal).offerIds[0], resources: '' }).reason).toBe('InsufficientCpus')
})

it('leaves space for an agent that an action adds', () => {
  const add = { atMs: 30_000, do: 'addAgent', agent: { id: 'late', resources: 'cpus:4;mem:1024' } }
  const run = runOf([{ id: 'agent', count: 3 }], { cpus: 20 }, add)
  expect(sceneAt(run, 40_000, { room: 310 }).height).toBeLessThanOrEqual(310)
})

it('has no note about a waiting app while another app is the subject', () => {
  const scene = sceneAt(runOf([{ id: 'agent' }], { cpus: 20 }), 20_000, {
    subject: { framework: 'marathon', app: '/api' },
  })
  expect(textsOf(scene)).not.toContain('4 CPUs short')
})

it('mentions a harmless decline only while it is being shown', () => {
  const run = runOf([{ id: 'agent', count: 2 }], { cpus: 1 })
  const declines = declinesIn(run.trace, sentDeclines(run).slice(-1))
  expect(textsOf(sceneAt(run, 12_000))).not.toContain('declined by Marathon')
  expect(textsOf(sceneAt(run, 12_000, { declines }))).toContain('declined by Marathon')
})

it('mentions a decline while its filter keeps a task waiting', () => {
  const { value: scenario } = parseScenario(EXAMPLES.find(({ id }) => id === 'declined-offers').document)
  const run = { scenario, trace: simulate(scenario).trace }
  expect(textsOf(sceneAt(run, 5000))).not.toContain('declined by reports')
  expect(textsOf(sceneAt(run, 20_000))).toContain('declined by reports')
})

it('does not call the filtered rest of an accepted offer declined', () => {
  const tasks = [{ id: 'build', count: 9, cpus: 1, mem: 64, runMs: null, perOffer: 1 }]
  const { value: scenario } = parseScenario({
    version: 1,
    agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'builds', kind: 'batch', refuseMs: 20_000, tasks }],
    untilMs: 15_000,
  })
  const texts = textsOf(sceneAt({ scenario, trace: simulate(scenario).trace }, 10_000))
  expect(texts).toContainEqual(expect.stringContaining('rest returned'))
  expect(texts).not.toContainEqual(expect.stringContaining('declined'))
})

it('says that a task is stopping only once its agent has the kill', () => {
  const stop = { atMs: 21_000, do: 'scaleApp', framework: 'marathon', app: '/web', instances: 0 }
  const labelsAt = (run, at) => sceneAt(run, at).boxes.flatMap(({ label }) => label ?? [])
  const cut = { atMs: 20_000, do: 'cutLink', between: ['master', 'agent'] }
  expect(labelsAt(runOf([{ id: 'agent' }], { cpus: 16 }, cut, stop), 30_000)).toEqual(['/web, kill pending'])
  const run = runOf([{ id: 'agent' }], { cpus: 16 }, stop)
  const kill = range(run.trace.count).findLast((i) => run.trace.nameAt(i) === 'KillTaskMessage')
  expect(labelsAt(run, run.trace.at[kill])).toEqual(['/web, stopping'])
})

it('uses lines for as long as they fit, and then tiles with one scale', () => {
  const run = runOf(
    [
      { id: 'big', count: 11 },
      { id: 'small', resources: 'cpus:8;mem:8192' },
    ],
    { cpus: 1 },
  )
  expect([316, 500].map((room) => fitCards(run.scenario, room).maxCards >= 12)).toEqual([false, true])
  const { boxes } = sceneAt(run, 20_000, { room: 316, layout: tilesScene })
  const widthOf = (id: string) => boxes.find(({ key }) => key === `tile ${id} cpus track`).width
  expect(widthOf('small') / widthOf('big-1')).toBeCloseTo(0.5, 1)
})

it('gives a third resource its own line in a tall card', () => {
  const { labels } = sceneOf([{ id: 'a' }], { disk: 900 }, 316)
  const [mem, disk] = ['mem', 'disk'].map((name) => labels.find(({ key }) => key === `agent a ${name}`))
  expect([disk.x - mem.x, disk.y - mem.y]).toEqual([0, 17])
})

it.each([cardsScene, stripScene])('%o outlines the memory that does not fit', (layout) => {
  const run = runOf([{ id: 'agent' }], { cpus: 1, mem: 6144, instances: 2 })
  const { boxes } = sceneAt(run, 20_000, { layout })
  const [request, ...others] = boxes.filter(({ variant }) => variant === 'request')
  const inSameBar = (variant) => boxes.find((box) => box.variant === variant && Math.abs(box.y - request.y) < 2)
  const track = inSameBar('track')
  expect(others).toEqual([])
  expect(request.x + request.width).toBeCloseTo(track.x + track.width)
  expect(request.width / track.width).toBeCloseTo(0.75, 1)
  expect(inSameBar('solid').width / track.width).toBeCloseTo(0.75, 1)
})

it.each([
  [['hostname', 'UNIQUE'], 'Already runs /web (only one per host)'],
  [['hostname', 'MAX_PER', '2'], 'Already runs /web (only 2 per host)'],
  [['rack', 'UNIQUE'], '/web already runs in rack a (only one per rack)'],
  [['rack', 'GROUP_BY', '2'], '/web: must be spread by rack'],
  [['row', 'UNIQUE'], 'Has no row, which /web’s constraint needs'],
  [['rack', 'IS', 'b'], 'Does not meet /web’s constraint rack:IS:b'],
])('says why %j rules an agent out', (constraint, text) => {
  const run = runOf([{ id: 'agent', attributes: { rack: 'a' } }], { instances: 4, constraints: [constraint] })
  expect(textsOf(sceneAt(run, 20_000, { width: 600 }))).toContain(text)
})
