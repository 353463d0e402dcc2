import { describe, expect, it } from 'vitest'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()
const [CHECK, RUN] = ['app --check --dcos', 'run --format summary']
const app = (id, rest) => ({ id, cmd: 'sleep 900', cpus: 0.1, mem: 32, ...rest })

async function answer(command, document) {
  Object.assign(shell, { out: '', problems: [] })
  const text = typeof document === 'string' ? document : JSON.stringify(document, null, 1)
  const code = await shell.run(...command.split(' '), shell.file('input.json', text))
  return { code, out: shell.out, notes: shell.problems.join('\n') }
}

describe('the instance limits', () => {
  const LIMIT = 'at most 100000 instances'
  const pod = {
    id: '/p',
    scaling: { kind: 'fixed', instances: 1e6 },
    containers: [{ name: 'a', resources: { cpus: 1, mem: 32 } }],
  }
  const scenario = (marathon, actions = []) => ({
    version: 1,
    agents: [{ id: 'a' }],
    frameworks: [{ id: 'marathon', kind: 'marathon', ...marathon }],
    actions,
    untilMs: 30_000,
  })

  it.each([
    [pod, LIMIT],
    [{ id: '/g', apps: [app('p', { instances: 1e9 })] }, LIMIT],
    [{ id: '/g', apps: ['a', 'b', 'c'].map((id) => app(id, { instances: 1e5 })) }, 'at most 250000 instances'],
  ])('refuse a file: %#', async (document, limit) => {
    expect(await answer(CHECK, document)).toMatchObject({ code: 1, out: expect.stringContaining(limit) })
    expect(await answer(RUN, document)).toMatchObject({ code: 0, out: expect.stringContaining(limit) })
  })

  it.each([
    { method: 'PATCH', path: '/v2/apps/g/web', body: { instances: 5e6 } },
    { method: 'PUT', path: '/v2/apps', list: [{ id: '/g/web', instances: 5e6 }] },
    { method: 'PUT', path: '/v2/groups/g', body: { scaleBy: 2e6 } },
  ])('refuse $method $path, and keep the app', async (request) => {
    const document = scenario({ apps: [app('/g/web', { instances: 2 })] }, [
      { atMs: 20_000, do: 'request', framework: 'marathon', ...request },
    ])
    expect((await answer(RUN, document)).out).toContain(LIMIT)
    expect(JSON.parse((await answer('explain --app /g/web', document)).out).instances.wanted).toBe(2)
  })

  it.each([{ pods: [pod] }, { apps: [app('/a', { instances: 1e9 })] }])(
    'apply to the initial store: %#',
    async (store) => {
      expect(await answer(RUN, scenario(store))).toMatchObject({ code: 0, notes: expect.stringContaining(LIMIT) })
    },
  )

  it('make a scenario with a plain app invalid', async () => {
    expect(await answer(RUN, app('/a', { instances: 100_001 }))).toMatchObject({
      code: 2,
      notes: expect.stringContaining(LIMIT),
    })
  })
})

it.each([CHECK, RUN, 'import'])('%s refuses 3,000 nested groups', async (command) => {
  const deep = '{"id":"g","groups":['.repeat(3000) + ']}'.repeat(3000)
  for (const text of [deep, `Here is my group:\n${deep}`])
    expect(await answer(command, text)).toMatchObject({
      code: 2,
      notes: expect.stringContaining('the document is nested deeper than 64 levels'),
    })
})

it('names the app of each error and warning in a file of one line', async () => {
  const apps = ['/shop/db', '/shop/cache'].map((id) => app(id, { instances: -1, contraints: [] }))
  const { out, notes } = await answer(CHECK, JSON.stringify({ id: '/shop', apps }))
  for (const { id } of apps) {
    expect(out).toContain(`input.json:1: ${id}: `)
    expect(notes).toContain(`input.json:1: warning: ${id}: /contraints`)
  }
})

it('asks for the whole response if a list of agents lies beside an app', async () => {
  const agents = [{ id: 'm-S0', hostname: '192.0.2.11', resources: { cpus: 2 }, used_resources: { cpus: 1 } }]
  expect(await shell.run('import', shell.file('nodes.json', agents), shell.file('web.json', app('/web')))).toBe(0)
  expect(shell.problems.join()).toMatch(/Not used: nodes.json.* Import the whole response/)
})

it.each(['run', 'explain'])('%s says that several files go into one folder', async (command) => {
  const files = ['a.json', 'b.json'].map((name) => shell.file(name, app('/web')))
  expect(await shell.run(command, ...files, ...(command === 'explain' ? ['--app', '/web'] : []))).toBe(2)
  expect(shell.problems.join()).toContain('b.json: one word too many; to read several files, put them in one folder')
})

describe('a group', () => {
  it('is refused with the line and the correction of an app that is not its child', async () => {
    const group = { id: '/shop', groups: [{ id: '/shop/data', apps: [app('/shop/cache')] }] }
    expect(await answer(CHECK, group)).toMatchObject({
      code: 1,
      out: expect.stringContaining(
        `input.json:8: /id: Identifier is not child of '/shop/data'; write "/shop/data/cache"`,
      ),
    })
    expect((await answer(RUN, group)).notes).toContain('Marathon refuses the app /shop/cache')
  })

  it.each([
    [true, { id: '/shop', apps: [app('data/cache')] }],
    [true, { id: '/shop', dependencies: '/db', apps: [app('web')] }],
    [true, { id: '/shop', groups: [{ id: 'Not_Valid' }] }],
    [
      true,
      {
        id: '/s',
        groups: ['ab', 'ba'].map(([id, other]) => ({ id, dependencies: [`../${other}`], apps: [app('x')] })),
      },
    ],
    [false, { id: '/', apps: [app('/a/b')], groups: [{ id: 'c', apps: [app('d')] }] }],
  ])('gets the same verdict from the check and the run: %#', async (isRefused, group) => {
    expect((await answer(CHECK, group)).code).toBe(Number(isRefused))
    expect((await answer(RUN, group)).out.includes('Marathon rejects')).toBe(isRefused)
  })

  const inRoles = (...acceptedResourceRoles) => app('web', { acceptedResourceRoles })

  it.each([
    [{ groups: [{ id: '/db', apps: [app('web')] }] }, '4: /groups(0): Group has to be child of groups with parent id'],
    [
      { groups: [{ id: 'db', enforceRole: true, apps: [app('web')] }] },
      '6: /groups(0)/enforceRole: enforceRole can only be set for top-level groups, and /prod/db is not top-level',
    ],
    [{ scaleBy: 2, apps: [app('web')] }, '3: /scaleBy: not allowed in conjunction with other properties.'],
    [
      { groups: [{ id: 'web' }], apps: [app('web')] },
      '4: /groups(0): Groups and Applications may not have the same identifier.',
    ],
    [{ groups: [{ apps: [app('web')] }] }, '4: Marathon fails on a subgroup without an id'],
    [
      { enforceRole: false, apps: [inRoles('*', 'prod')] },
      '10: /acceptedResourceRoles: acceptedResourceRoles can only contain * and slave_public; the app gets the role',
    ],
    [
      { enforceRole: true, apps: [inRoles('slave_public')] },
      '10: /acceptedResourceRoles: acceptedResourceRoles can only contain * and prod',
    ],
  ])('is refused by the check and the run: %#', async (rest, error) => {
    const group = { id: '/prod', ...rest }
    expect(await answer(CHECK, group)).toMatchObject({ code: 1, out: expect.stringContaining(`input.json:${error}`) })
    expect((await answer(RUN, group)).out).toContain('Marathon rejects')
  })

  it('with enforceRole true may accept its own role, also without DC/OS', async () => {
    const group = { id: '/prod', enforceRole: true, apps: [inRoles('*', 'prod')] }
    expect(await answer('app --check', group)).toMatchObject({ code: 0, notes: '' })
    expect(await answer(RUN, group)).toMatchObject({ out: expect.stringContaining('/prod/web is running'), notes: '' })
  })

  it.each([
    { id: '/prod', apps: [app('web', { role: 'prod' })] },
    { id: '/prod', groups: [{ id: 'eu', apps: [app('web', { role: 'prod' })] }] },
    { id: '/prod/eu', apps: [app('web', { role: 'prod' })] },
  ])('without enforceRole has its own role only on DC/OS: %#', async (group) => {
    const refusal = expect.stringContaining('/role: got prod, expected one of: [*]')
    expect(await answer('app --check', group)).toMatchObject({ code: 1, out: refusal })
    expect((await answer(CHECK, group)).code).toBe(0)
    expect((await answer('app --check', app('/prod/web', { role: 'prod' }))).code).toBe(0)
  })

  it('from a saved response of plain Marathon may mix both roles', async () => {
    const apps = [app('web', { role: 'prod' }), app('db', { role: '*' })]
    const group = { id: '/prod', version: '2020-01-01T00:00:00.000Z', enforceRole: false, apps }
    expect(await answer('app --check', group)).toMatchObject({ code: 0, out: '' })
  })

  it('gets a warning about its pods', async () => {
    const containers = [{ name: 'main', resources: { cpus: 0.1, mem: 32 }, exec: { command: { shell: 'serve' } } }]
    const group = { id: '/prod', apps: [app('web')], pods: [{ id: '/prod/cache', containers }] }
    expect((await answer(CHECK, group)).notes).toContain('warning: /pods: Marathon ignores the pods in a group')
    expect((await answer(CHECK, { ...group, pods: [] })).notes).toBe('')
  })

  it('from a saved response runs with the roles of its apps, but the check warns of its version', async () => {
    const version = '2020-01-01T00:00:00.000Z'
    const prod = { id: '/prod', version, enforceRole: false, apps: [app('/prod/web', { role: 'prod', version })] }
    const root = { id: '/', version, groups: [prod] }
    const { code, notes } = await answer(CHECK, root)
    expect([code, notes.match(/\d+: warning: .*?: Marathon refuses/g)]).toEqual([
      0,
      ['3: warning: /version: Marathon refuses'],
    ])
    expect((await answer(RUN, root)).out).toContain('/prod/web is running')
  })

  it.each([CHECK, RUN])('with enforceRole false gets no warning from %s', async (command) => {
    const apps = [app('lb', { acceptedResourceRoles: ['slave_public'] })]
    const group = { id: '/prod', apps, groups: [{ id: 'eu', apps }] }
    expect((await answer(command, group)).notes).toContain('DC/OS 2.1 and later refuse this')
    expect((await answer(command, { ...group, enforceRole: false })).notes).toBe('')
  })
})
