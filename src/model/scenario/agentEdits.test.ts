import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { encodeLink } from '../link/encode.ts'
import { deflate } from '../link/platform.fixture.ts'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { readParameters, variantOf } from '#features/sweep/model/parameters.ts'
import { scenarioWarnings } from '../warnings/scenario.ts'
import { attributesText, findAgent, resourceValues, withAgent, withAttributes, withResource } from './agentEdits.ts'
import { actionsWithoutSubject, withoutOrphans } from './orphans.ts'
import { parseScenario } from './parse.ts'
import { printScenario } from './print.ts'
import { documentIndexes, withEntryMoved, withoutEntry } from './timedEntries.ts'

const framework = 'marathon'
const DOCUMENT = {
  version: 1,
  agents: [
    { id: 'node', count: 4, resources: 'cpus:4;mem:4096' },
    { id: 'old', tasks: [{ id: 't', framework: 'jobs' }] },
  ],
  frameworks: [
    { id: framework, kind: 'marathon' },
    { id: 'jobs', kind: 'batch', role: 'dev' },
  ],
  network: { links: [{ between: ['node-2', 'master'], latencyMs: 9 }] },
  actions: [
    { atMs: 3000, do: 'submitApp', framework, app: { id: 'web' } },
    { atMs: 1000, do: 'addAgent', agent: { id: 'late', count: 3 } },
    { atMs: 4000, do: 'scaleApp', framework, app: '/web', instances: 2 },
    { atMs: 5000, do: 'powerOff', agent: 'node-2' },
    { atMs: 6000, do: 'cutLink', between: ['master', 'late-2'] },
    { atMs: 7000, do: 'setWeight', role: 'dev', weight: 2 },
  ],
}

function idsOf(document) {
  const { agents, actions } = parseScenario(document).value
  return [...agents, ...actions.flatMap((action) => (action.do === 'addAgent' ? action.agent : []))].map(({ id }) => id)
}

it('changes or removes one agent, and the others keep their names, order and sizes', { tags: 'long' }, async () => {
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(3)), { maxLength: 7 })
  const cpusOf = (document) =>
    idsOf(document).map((id) => [id, resourceValues(findAgent(document, id).agent).get('cpus')])
  await fc.assert(
    fc.property(edits, (steps) => {
      let document = DOCUMENT
      const expected = new Map(cpusOf(document))
      for (const [n, cpus] of steps) {
        const id = [...expected.keys()][n % expected.size]
        const agent = cpus === 0 ? null : withResource(findAgent(document, id).agent, 'cpus', String(cpus))
        document = withoutOrphans(withAgent(document, id, agent)).document
        if (agent) expected.set(id, String(cpus))
        else expected.delete(id)
        expect(cpusOf(document)).toEqual([...expected])
      }
    }),
    { seed: 1 },
  )
})

it.each(['node-2', 'old', 'late-3'])('restores the document when a value of %s is set back', (id) => {
  const set = (document, change) => withAgent(document, id, change(findAgent(document, id).agent))
  const cpus = resourceValues(findAgent(DOCUMENT, id).agent).get('cpus')
  const resized = set(DOCUMENT, (agent) => withResource(agent, 'cpus', '9'))
  const labelled = set(resized, (agent) => withAttributes(agent, 'rack:a'))
  const shrunk = set(labelled, (agent) => withResource(agent, 'cpus', cpus))
  expect(findAgent(shrunk, id).agent.attributes).toEqual({ rack: 'a' })
  expect(printScenario(set(shrunk, (agent) => withAttributes(agent, '')))).toBe(printScenario(DOCUMENT))
})

it('frees the names of the last agents of a group', () => {
  const document = { version: 1, agents: [{ id: 'node', count: 4 }], frameworks: [] }
  const without = (...ids) => ids.reduce((edited, id) => withAgent(edited, id, null), document).agents
  expect(without('node-3')).toEqual([{ id: 'node', count: 4, overrides: { 3: null } }])
  expect(without('node-3', 'node-4')).toEqual([{ id: 'node', count: 2 }])
})

it('adds at most 200 characters to a link for one of 10,000 agents', async () => {
  const agents = [{ id: 'agent', count: 10_000, resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }]
  const document = { version: 1, agents, frameworks: [{ id: framework, kind: 'marathon' }] }
  const lengthOf = async (one) => (await encodeLink({ document: one, base: null }, deflate)).value.length
  const resized = withResource(findAgent(document, 'agent-17').agent, 'cpus', '5')
  for (const agent of [resized, null])
    expect(await lengthOf(withAgent(document, 'agent-17', agent))).toBeLessThan((await lengthOf(document)) + 200)
})

it('reads any `overrides` like the agents written one by one', async () => {
  const own = fc.record({ resources: fc.constant('cpus:8'), attributes: fc.constant({ a: 'b' }) }, { requiredKeys: [] })
  const overrides = fc.dictionary(fc.constantFrom('1', '2', '3', '7'), fc.option(own))
  const group = { resources: 'cpus:2', attributes: { rack: 'r' } }
  const agentsOf = (agents) => parseScenario(printScenario({ version: 1, agents, frameworks: [] })).value.agents
  await fc.assert(
    fc.property(overrides, (given) => {
      const singles = [1, 2, 3].flatMap((n) => (given[n] === null ? [] : { id: `n-${n}`, ...group, ...given[n] }))
      expect(agentsOf([{ id: 'n', count: 3, ...group, overrides: given }])).toEqual(agentsOf(singles))
    }),
    { seed: 1 },
  )
})

it.each([
  [{ 'n-1': {} }, '/agents/0/overrides/n-1', /number of an agent/],
  [{ 0: {} }, '/agents/0/overrides/0', /number of an agent/],
  [{ 1: { id: 'x' } }, '/agents/0/overrides/1/id', /no such key/],
  [{ 1: { resources: 'cpus:1' } }, '/agents/0/overrides/1/resources', /reserv/],
  [{ 2: null }, '/actions/0/agent', /n-2/],
])('refuses the overrides %j', (overrides, path, message) => {
  const agents = [{ id: 'n', count: 2, resources: 'cpus:4', reserved: 'cpus(a):2', overrides }]
  const actions = [{ atMs: 1, do: 'powerOff', agent: 'n-2' }]
  expect(parseScenario({ version: 1, agents, frameworks: [], actions }).error).toMatchObject([
    { path, message: expect.stringMatching(message) },
  ])
})

it('keeps `overrides` in a sweep, in a shared link without its secrets, and warns of one without an agent', () => {
  const overrides = {
    1: null,
    3: { resources: 'cpus:1', attributes: { rack: 'b', url: 'https://ann:s3cret@example.com/' } },
    9: {},
  }
  const document = { version: 1, agents: [{ id: 'n', count: 4, overrides }], frameworks: [] }
  expect(parseScenario(document).error).toBeUndefined()
  const varied = (n) => idsOf(variantOf(document, 1, readParameters(`agents=${n}..${n}`, document).value))
  expect([varied(2), varied(4)]).toEqual([
    ['n-2', 'n-3'],
    ['n-2', 'n-3', 'n-4', 'n-5'],
  ])
  const shared = redactForSharing(document).document
  expect(JSON.stringify(shared)).not.toContain('s3cret')
  expect(shared.agents[0].overrides).toMatchObject({ 1: null, 3: { attributes: { rack: 'b' } } })
  expect(scenarioWarnings(document, parseScenario(document).value, 1000)).toMatchObject([
    { path: '/agents/0/overrides/9' },
  ])
})

it('keeps reservations, mounts and the absence of ports', () => {
  const agent = { id: 'a', resources: 'cpus:1;cpus(prod):2;disk[MOUNT:/a]:5;ports:[]' }
  expect(withResource(agent, 'cpus', '3').resources).toBe('cpus:3;cpus(prod):2;disk[MOUNT:/a]:5;ports:[]')
})

it('reads attributes, and reads back what it prints', async () => {
  const read = (text) => withAttributes({ id: 'a' }, text)
  expect(read(' rack : b, url:a:80; set:{x,y};').attributes).toEqual({ rack: 'b', url: 'a:80', set: '{x,y}' })
  expect(read('rack:a zone: b row : c d').attributes).toEqual({ rack: 'a', zone: 'b', row: 'c d' })
  expect(['', 'rack', 'rack:', ':a', 'a:1;a:2'].map(read)).toEqual([{ id: 'a' }, null, null, null, null])
  const texts = fc.string({ unit: fc.constantFrom('a', 'b:c', ':', ';', ',', ' ') }).filter(read)
  await fc.assert(
    fc.property(texts, (text) => void expect(read(attributesText(read(text)))).toEqual(read(text))),
    { seed: 1 },
  )
})

it.each([
  ['an agent', withAgent(DOCUMENT, 'node-2', null), ['powerOff', 'node-2 – master'], []],
  ['an addition', withoutEntry(DOCUMENT, { list: 'actions', index: 1 }), ['cutLink'], []],
  ['Marathon', withoutEntry(DOCUMENT, { list: 'frameworks', index: 0 }), ['submitApp', 'scaleApp'], []],
  ['a batch framework', withoutEntry(DOCUMENT, { list: 'frameworks', index: 1 }), ['t'], ['setWeight']],
  ['a submission', withoutEntry(DOCUMENT, { list: 'actions', index: 0 }), [], ['scaleApp']],
  ['the time of a submission', withEntryMoved(DOCUMENT, { list: 'actions', index: 0 }, 9000), [], ['scaleApp']],
])('names what depended on %s', (_, changed, removed, kept) => {
  const { document, actions, others } = withoutOrphans(changed)
  expect(parseScenario(document).ok).toBe(true)
  expect([...actions.map((action) => action.do), ...others]).toEqual(removed)
  expect(actionsWithoutSubject(DOCUMENT, document).map((action) => action.do)).toEqual(kept)
})

it('finds the entry of each action of the run', () => {
  expect(documentIndexes(DOCUMENT)).toEqual([1, 1, 1, 0, 2, 3, 4, 5])
})
