import { marathonRun } from '#views/compare/compare.fixture.ts'
import { readPasted } from '#model/import/files.ts'
import { Notes } from '#model/import/note.ts'
import { expect, it } from 'vitest'
import { prepareSubmissions } from './submitting.ts'

const run = marathonRun()
const session = { branches: { b0: run }, current: 'b0', cursor: { ordinal: run.ordinal, at: run.at } }
const app = (id: string, cpus = 1) => ({ id, cmd: 'sleep 600', cpus, mem: 64 })

async function importGroup(group: object) {
  const { files } = await readPasted('group.json', JSON.stringify({ id: '/', groups: [], ...group }))
  return prepareSubmissions(session, 'marathon', files)
}

it('updates an existing app of a group that has a refused app', async () => {
  const { accepted, refused } = await importGroup({ apps: [app('/web', 2), app('/new'), app('/bad', -1)] })
  expect(refused.map(({ id }) => id)).toEqual(['/bad'])
  expect(accepted).toMatchObject([
    { ids: ['/web'], isUpdate: true },
    { ids: ['/new'], isUpdate: false },
  ])
})

it.each([
  [{}, [{ key: 'keysKept', params: { count: 1, names: '/db (env, constraints)' } }]],
  [{ env: {}, constraints: [] }, []],
])('names the settings that a repeated import with %j leaves in place', async (keys, expected) => {
  const first = { ...app('/db'), env: { DEBUG: '1' }, constraints: [['rack', 'IS', 'a']] }
  const b0 = marathonRun([{ atMs: 5000, do: 'submitApp', framework: 'marathon', app: first }])
  const { files } = await readPasted('db.json', JSON.stringify({ ...app('/db'), ...keys }))
  const notes = new Notes()
  prepareSubmissions({ branches: { b0 }, current: 'b0', cursor: b0 }, 'marathon', files, notes)
  expect(notes.all()).toEqual(expected)
})

it('reports a refused pod with a relative id once', async () => {
  const { refused } = await importGroup({
    apps: [app('new')],
    pods: [{ id: 'pod', containers: [{ name: 'a', resources: { cpus: -1, mem: 64 } }] }],
  })
  expect(refused.map(({ id }) => id)).toEqual(['/pod'])
})

it('submits only the last version of an app in a post, and none of its fragments', async () => {
  const snippets = [{ apps: [] }, app('/new'), { instances: 4 }, app('/new', 7)]
  const { files } = await readPasted('post', snippets.map((one) => `And then\n${JSON.stringify(one)}`).join('\n'))
  expect(prepareSubmissions(session, 'marathon', files)).toMatchObject({
    accepted: [{ request: { app: { cpus: 7 } } }],
    refused: [],
  })
})

const pod = (cpus: number) => ({ id: '/new', containers: [{ name: 'a', resources: { cpus, mem: 64 } }] })

it.each([
  ['an app', (cpus) => app('/new', cpus)],
  ['a pod', pod],
  ['a group', (cpus) => ({ id: '/shop', apps: [app('new', cpus)] })],
])('judges only the last version of %s', async (_, define) => {
  const counts = async (...cpus: number[]) => {
    const { files } = await readPasted('post', cpus.map((n) => `And then\n${JSON.stringify(define(n))}`).join('\n'))
    const { accepted, refused } = prepareSubmissions(session, 'marathon', files)
    return { accepted: accepted.length, refused: refused.length }
  }
  expect(await counts(1, -1)).toEqual({ accepted: 0, refused: 1 })
  expect(await counts(-1, 1)).toEqual({ accepted: 1, refused: 0 })
})

it.each([
  [{ id: '/shop', apps: [app('/cache')] }, "not child of '/shop'"],
  [{ id: '/shop', dependencies: '/db', apps: [app('web')] }, 'error.expected.jsarray'],
  [{ apps: [{ ...app('/web'), instances: 1e6 }] }, 'at most 100000 instances'],
  [{ pods: [{ ...pod(1), scaling: { kind: 'fixed', instances: 1e6 } }] }, 'at most 100000 instances'],
])('refuses what the run would refuse: %#', async (group, message) => {
  expect(await importGroup(group)).toMatchObject({
    accepted: [],
    refused: [{ problems: [{ message: expect.stringContaining(message) }] }],
  })
})

it('opens a refused app of a list with the digits of its file', async () => {
  const yaml = '- id: /a\n  cmd: run\n- id: /b\n  cmd: run\n  env:\n    PYTHON: 3.10\n    UMASK: 0755\n'
  const { files } = await readPasted('apps.yaml', yaml)
  const [refused] = prepareSubmissions(session, 'marathon', files).refused
  expect(refused?.problems.map(({ advice }) => advice?.params['value'])).toEqual(['"3.10"', '"0755"'])
  expect(refused?.text).toMatch(/"PYTHON": 3\.10,\s+"UMASK": "0755"/)
})

it('does not copy the dependencies of a group into its apps when the group is imported again', async () => {
  const groups = [
    { id: 'back', apps: [app('db')] },
    { id: 'front', dependencies: ['/shop/back'], apps: [app('ui')] },
  ]
  const group = { id: '/shop', groups }
  const b0 = marathonRun([{ atMs: 5000, do: 'submitGroup', framework: 'marathon', group }])
  const { files } = await readPasted('shop.json', JSON.stringify(group))
  const notes = new Notes()
  const { accepted } = prepareSubmissions({ branches: { b0 }, current: 'b0', cursor: b0 }, 'marathon', files, notes)
  expect(accepted.map(({ request }) => request.app)).toEqual([app('/shop/back/db'), app('/shop/front/ui')])
  expect(notes.all()).toEqual([{ key: 'groupDependencies', params: { count: 1, names: '/shop/front' } }])
})
