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

  it.each([CHECK, RUN])('with enforceRole false gets no warning from %s', async (command) => {
    const apps = [app('lb', { acceptedResourceRoles: ['slave_public'] })]
    const group = { id: '/prod', apps, groups: [{ id: 'eu', apps }] }
    expect((await answer(command, group)).notes).toContain('DC/OS 2.1 and later refuse this')
    expect((await answer(command, { ...group, enforceRole: false })).notes).toBe('')
  })
})
