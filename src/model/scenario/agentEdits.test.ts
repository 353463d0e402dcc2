import fc from 'fast-check'
import { expect, it } from 'vitest'
import { attributesText, findAgent, resourceValues, withAgent, withAttributes, withResource } from './agentEdits.ts'
import { actionsWithoutSubject, withoutOrphans } from './orphans.ts'
import { parseScenario } from './parse.ts'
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

it('changes or removes one agent, and the others keep their names, order and sizes', () => {
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(3)), { maxLength: 7 })
  const cpusOf = (document) =>
    idsOf(document).map((id) => [id, resourceValues(findAgent(document, id).agent).get('cpus')])
  fc.assert(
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

it('keeps reservations, mounts and the absence of ports', () => {
  const agent = { id: 'a', resources: 'cpus:1;cpus(prod):2;disk[MOUNT:/a]:5;ports:[]' }
  expect(withResource(agent, 'cpus', '3').resources).toBe('cpus:3;cpus(prod):2;disk[MOUNT:/a]:5;ports:[]')
})

it('reads attributes, and reads back what it prints', () => {
  const read = (text) => withAttributes({ id: 'a' }, text)
  expect(read(' rack : b, url:a:80; set:{x,y};').attributes).toEqual({ rack: 'b', url: 'a:80', set: '{x,y}' })
  expect(['', 'rack', 'rack:', ':a', 'a:1;a:2'].map(read)).toEqual([{ id: 'a' }, null, null, null, null])
  const texts = fc.string({ unit: fc.constantFrom('a', 'b:c', ':', ';', ',', ' ') }).filter(read)
  fc.assert(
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
