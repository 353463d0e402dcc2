// @module-tag long
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { MARKER, SECRET_APP, SECRET_DOCKER_APP, SECRET_STATE } from '#model/secrets/secrets.fixture.ts'
import { archive } from '#model/import/zip.fixture.ts'
import { describe, expect, it } from 'vitest'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()
const APP = JSON.stringify({ id: '/web', cmd: 'sleep 60' })
const notes = () => shell.problems.join('\n')

async function printed(...words: string[]) {
  shell.out = ''
  expect(await shell.run(...words)).toBe(0)
  return shell.out
}
const imported = async (...words: string[]) => JSON.parse(await printed('import', ...words))

function zip(name, ...entries) {
  writeFileSync(path.join(shell.folder, name), archive(entries.map((entry) => ({ text: APP, method: 0, ...entry }))))
  return name
}

function framework(name: string, ...apps: string[]) {
  const tasks = apps.map((app, n) => ({
    id: `${app}.0000000${n}-1111-11e9-8888-0242ac110002`,
    slave_id: 'S0',
    state: 'TASK_RUNNING',
    resources: { cpus: 0.1, mem: 32 },
  }))
  return { id: `id-${name}`, name, tasks }
}
const state = (...frameworks) => shell.file('state.json', { ...SECRET_STATE, frameworks })
const saved = (name: string, ...ids: string[]) =>
  shell.file(name, { apps: ids.map((id) => ({ id, cmd: `./${name}` })) })
const commandsOf = ({ frameworks }) => frameworks.map(({ apps }) => apps?.map(({ id, cmd }) => `${id} ${cmd}`))

describe('many apps', () => {
  it('are all deployed, also if earlier deployments never end', async () => {
    const stuck = Array.from({ length: 110 }, (_, n) => ({ id: `/big${n}`, cmd: 'sleep 999', cpus: 64 }))
    const small = Array.from({ length: 110 }, (_, n) => ({ id: `/a${n}`, cmd: 'sleep 999', cpus: 0.01, mem: 8 }))
    const file = shell.file('apps.json', { apps: [...stuck, ...small] })
    expect((await imported(file)).actions.map((action) => action.do)).toEqual(Array(220).fill('submitApp'))
    const { tasks } = JSON.parse(await printed('state', file, '--at', '30')).frameworks[0]
    expect(tasks.filter((task) => task.state === 'TASK_RUNNING')).toHaveLength(110)
  })
})

it('thousands of apps are submitted within 20 s, to a Marathon with room for them', async () => {
  const apps = Array.from({ length: 3000 }, (_, n) => ({ id: `/a${n}`, cmd: 'sleep 999' }))
  const { actions, frameworks } = await imported(shell.file('apps.json', { apps }))
  expect([actions.length, actions.at(-1).atMs < 20_000]).toEqual([3000, true])
  expect(frameworks[0].flags).toMatchObject({ maxRunningDeployments: 3100, launchTokens: 3000 })
})

describe('saved apps', () => {
  it.each(['marathon-prod', 'scheduler-7'])('find their Marathon under the name %s', async (name) => {
    expect(commandsOf(await imported(state(framework(name, 'web')), saved('a', 'web', '/idle')))).toEqual([
      ['web ./a', '/idle ./a'],
    ])
  })

  it('go to the Marathon that runs the apps of their file', async () => {
    const dump = state(framework('marathon', 'web', 'lb'), framework('user', 'web', 'db'))
    const document = await imported(dump, saved('a', '/web', '/db', '/idle'), saved('b', '/web', '/lb'))
    expect(commandsOf(document)).toEqual([
      ['/web ./b', '/lb ./b'],
      ['/web ./a', '/db ./a', '/idle ./a'],
    ])
    expect(notes()).toContain('their Marathon was guessed: /idle (user)')
  })

  it('get the features that they need', async () => {
    const app = { id: '/web', cmd: './run', env: { A: { secret: 's' } }, secrets: { s: { source: 'a/b' } } }
    const { frameworks } = await imported(state(framework('marathon', 'web')), shell.file('a', app))
    expect(frameworks[0].flags.enableFeatures).toContain('secrets')
  })

  it('are named if they are left out', async () => {
    await imported(state(framework('spark')), saved('a', '/a', '/b', '/c', '/d', '/e'))
    expect(notes()).toContain('left out: /a, /b, /c, /d, /e')
    await imported(state(framework('marathon')), saved('a', '/Bad'), shell.file('torn.json', '{"id": '))
    expect(notes()).toMatch(/do not run: \/Bad \(\/id: /)
    expect(notes()).toMatch(/not valid JSON: torn\.json \(/)
  })
})

describe('a dump', () => {
  it('gives the same scenario with its numbers and booleans in quotes', async () => {
    const dump = { ...SECRET_STATE, slaves: [{ ...SECRET_STATE.slaves[0], deactivated: true }] }
    const quoted = JSON.stringify(dump, (_, value) => (typeof value === 'object' ? value : String(value)))
    expect(await imported(shell.file('quoted.json', quoted))).toEqual(await imported(shell.file('state.json', dump)))
  })

  it('names an agent whose amounts cannot be read', async () => {
    await imported(shell.file('state.json', { slaves: [{ id: 'S0', resources: { cpus: 'four', mem: 1 } }] }))
    expect(notes()).toContain('no readable amount of CPUs or memory: S0')
  })
})

describe('app --check', () => {
  it.each([
    [{ method: 12 }, /^a\.zip\/b\.json uses an unsupported compression method \(bzip2\)/],
    [{ crc: 1 }, /^a\.zip\/b\.json .* checksum/],
    [{ isEncrypted: true }, /^a\.zip\/b\.json .* password/],
  ])('fails for an entry with %j', async (entry, line) => {
    expect(await shell.run('app', '--check', zip('a.zip', { name: 'a.json' }, { name: 'b.json', ...entry }))).toBe(1)
    expect(shell.out).toMatch(line)
  })

  it('warns about keys that Marathon ignores, and names the key that was meant', async () => {
    const app = {
      id: '/web',
      cmd: './run',
      instance: 5,
      contraints: [],
      healthChecks: [{ pth: '/', portIndex: 0 }],
      env: { cmdd: '' },
    }
    expect(await printed('app', '--check', shell.file('a.json', JSON.stringify(app, null, 1)))).toBe('')
    expect(shell.problems).toEqual([
      'a.json:4: warning: /instance: Marathon ignores this key; did you mean "instances"?',
      'a.json:5: warning: /contraints: Marathon ignores this key; did you mean "constraints"?',
      'a.json:8: warning: /healthChecks/0/pth: Marathon ignores this key; did you mean "path"?',
    ])
  })

  it('warns about the keys of a group, and about the apps of a scenario', async () => {
    const app = { id: 'web', cmd: './run' }
    const group = { id: '/shop', apps: [app], pods: [], groups: [{ id: 'empty', dependences: [] }] }
    const frameworks = [{ id: 'marathon', kind: 'marathon', apps: [{ ...app, instance: 2 }] }]
    const scenario = { version: 1, agents: [{ id: 'a' }], frameworks }
    expect(await printed('app', '--check', shell.file('g.json', group), shell.file('s.json', scenario))).toBe('')
    expect(notes().match(/(?<=warning: )[^:]+/g)).toEqual(['/groups/0/dependences', '/frameworks/0/apps/0/instance'])
  })

  it('reports an error of a YAML app at its line', async () => {
    expect(await shell.run('app', '--check', shell.file('a.yaml', '# web\nid: /web\ncmd: ./run\n\ncpus: "1"\n'))).toBe(
      1,
    )
    expect(shell.out).toMatch(/^a\.yaml:5: \/cpus: /)
  })

  it('does not quote an app that lacks its id', async () => {
    expect(await shell.run('app', '--check', shell.file('a.json', { ...SECRET_APP, id: undefined }))).toBe(1)
    expect(shell.out + notes()).not.toContain(MARKER)
  })

  it('says that nothing was checked in a folder without apps', async () => {
    mkdirSync(path.join(shell.folder, 'apps'))
    shell.file(path.join('apps', 'README.md'), '# Apps')
    await printed('app', '--check', 'apps')
    expect(notes()).toMatch(/^Skipped.*README\.md\n.*nothing was checked$/)
  })
})

describe('secrets', () => {
  const files = () => [shell.file('state.json', SECRET_STATE), shell.file('apps.json', [SECRET_APP, SECRET_DOCKER_APP])]

  it('stay in the output by default; standard error names their places', async () => {
    expect(await printed('import', ...files())).toContain(`${MARKER}-env`)
    expect(notes()).toContain('/frameworks/0/apps/0/env/DB_PASSWORD (/billing)')
    expect(notes()).not.toContain(MARKER)
  })

  it('are in no output of --redact, packed or not', async () => {
    expect(await printed('import', '--redact', ...files())).not.toContain(MARKER)
    const link = await printed('link', '--redact', '--at', '100', 'apps.json')
    expect(await printed('import', link.trim())).toMatch(/"redacted-\d+": "redacted-\d+"/)
    expect(shell.out + notes()).not.toMatch(new RegExp(`${MARKER}|DB_PASSWORD`))
    expect(notes()).toContain('host names remain: node0.corp.example')
  })

  it('are not repeated when a document is given in place of its file', async () => {
    expect(await shell.run('run', JSON.stringify(SECRET_APP))).toBe(2)
    expect(notes()).not.toContain(MARKER)
  })
})
