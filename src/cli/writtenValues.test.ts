// @module-tag long
/** Advice repeats the values of the user's file, names what a fix loses, and points at the right place. */
import { mkdirSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { simulate } from './library.ts'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()

async function answerTo(command: string, content: unknown, name = 'a.json'): Promise<string> {
  Object.assign(shell, { out: '', problems: [] })
  await shell.run(...command.split(' '), shell.file(name, content))
  return [shell.out, ...shell.problems].join('\n')
}

const WEB = { id: '/web', cmd: 'sleep 600' }
const scenarioWith = (app: object, agent: object = {}, marathon: object = {}) => ({
  version: 1,
  agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-32000]', ...agent }],
  frameworks: [{ id: 'marathon', kind: 'marathon', ...marathon }],
  actions: [{ atMs: 2000, do: 'submitApp', framework: 'marathon', app: { ...WEB, ...app } }],
  untilMs: 10_000,
})
const EXPLAIN = 'explain --app /web --format text'

describe('a number without its quotes', () => {
  const JSON_APP = '{"id": "/web", "cmd": "run", "env": {"PYTHON": 3.10, "ACCOUNT": 12345678901234567890}}'
  const YAML_APP =
    'id: /web\ncmd: run\nlabels: &shared\n  UMASK: 0755\n  DEBUG: True\nenv:\n  <<: *shared\n  PYTHON: 3.10\n'
  const JSON_ENV = { PYTHON: '3.10', ACCOUNT: '12345678901234567890' }

  it.each([
    ['a.json', JSON_APP, JSON_ENV],
    ['a.yaml', YAML_APP, { UMASK: '0755', DEBUG: 'True', PYTHON: '3.10' }],
    ['post.txt', `It is refused:\n\n\`\`\`\n${JSON_APP}\n\`\`\`\n`, JSON_ENV],
    [
      'group.json',
      `{"id": "/", "apps": [${JSON_APP.replace('3.10', '3.1').replace('web', 'db')}, ${JSON_APP}]}`,
      JSON_ENV,
    ],
  ])('keeps its digits in the advice and the fix for %s', async (name, text, env) => {
    const checked = await answerTo('app --check', text, name)
    for (const [key, value] of Object.entries(env))
      expect(checked).toContain(`/env/${key}: error.expected.jsobject; write "${value}", in quotes`)
    await answerTo('explain --app /web --at 5', text, name)
    expect(JSON.parse(shell.out).fixes).toMatchObject([
      { facts: { how: 'quote' }, change: [{ value: { app: { env } } }] },
    ])
  })

  it('keeps its digits in a scenario file, and gets no fix in a parsed scenario', async () => {
    const text = JSON.stringify(scenarioWith({ env: { PYTHON: 3.1 } })).replace('3.1', '3.10')
    expect(await answerTo(EXPLAIN, text)).toContain('- Put quotes around the value of env.PYTHON, and resubmit it')
    expect(await answerTo('explain --app /web', text)).toContain('"PYTHON": "3.10"')
    expect(simulate(JSON.parse(text)).explain('/web').fixes).toEqual([])
  })

  it('is not named if two versions of the app write it differently', async () => {
    const checked = await answerTo('app --check', `[${JSON_APP}, ${JSON_APP.replace('3.10', '3.1')}]`)
    expect(checked).toContain('/env/PYTHON: error.expected.jsobject; put the value in quotes')
  })
})

it('names the Docker settings that the fix for GPUs loses', async () => {
  const app = { gpus: 1, container: { type: 'DOCKER', docker: { image: 'train', privileged: true } } }
  const scenario = scenarioWith(
    app,
    { resources: 'cpus:4;mem:4096;gpus:1' },
    { flags: { enableFeatures: ['gpu_resources'] } },
  )
  expect(await answerTo(EXPLAIN, scenario)).toMatch(/Set container.type to "MESOS".*no longer privileged/)
  expect(await answerTo('app --check --dcos', { ...WEB, ...app })).toContain('but ignores "privileged"')
})

it('gives Marathon the role that a refused app accepts', async () => {
  const app = { portDefinitions: [{ port: 80 }], requirePorts: true, acceptedResourceRoles: ['edge', '*'] }
  const scenario = scenarioWith(app, { resources: 'cpus:4;mem:4096;ports:[31000-32000];ports(edge):[80-80]' })
  expect(await answerTo(EXPLAIN, scenario)).toMatch(/- Give marathon the role edge/i)
})

it.each([
  ['os:Ubuntu 22.04', ['os', 'LIKE', 'Ubuntu 22.*'], 0, ['attributeChanged']],
  [{ os: 'Ubuntu 22.04' }, ['os', 'LIKE', 'Ubuntu 22.*'], 1, ['attributeDiffers']],
  ['rack:a; zone:west', ['zone', 'IS', 'west'], 0, ['attributeName']],
  ['disks:[ssd,hdd]', ['disks', 'LIKE', '.*ssd.*'], 0, ['attributeRefused']],
  ['disks:{ssd,hdd}; ', ['disks', 'LIKE', '.*ssd.*'], 0, ['attributeRefused', 'attributeRefused']],
  ['vlan:[11-20,1-10]', ['vlan', 'CLUSTER', '[1-20]'], 1, ['attributeChanged']],
  [{ vlan: '[1-5, 7-9]' }, ['vlan', 'CLUSTER', '[1-5,7-9]'], 1, []],
  ['vendor:0x10de', ['vendor', 'IS', '0x10de'], 1, []],
])('runs the attributes %j with %j', async (attributes, constraint, running, codes) => {
  const scenario = scenarioWith({ constraints: [constraint] }, { attributes })
  const run = simulate(scenario)
  expect(run.text().includes('TASK_RUNNING')).toBe(running === 1)
  expect(run.warnings.map(({ code }) => code)).toEqual(codes)
  await answerTo('run --format summary', scenario)
  expect(shell.problems.filter((line) => line.includes('/agents/0/attributes'))).toHaveLength(codes.length)
})

describe('a file as people have it', () => {
  const MANIFEST = 'apiVersion: v1\nkind: ConfigMap\n'
  const post = (...blocks: string[]) =>
    `# Notes\n\nPost this:\n\n${blocks.map((one) => `\`\`\`\n${one}\n\`\`\`\n`).join('\n')}`

  it.each([MANIFEST, 'services:\n  db:\n    image: db\n'])('is a post with an app beside %j', async (yaml) => {
    const app = JSON.stringify({ ...WEB, instances: 2 })
    expect(await answerTo('run --format summary --until 10', post(app, yaml), 'post.txt')).toMatch(
      /\/web is running: 2 instances/,
    )
    expect(await answerTo('app --check', post(yaml), 'post.txt')).toMatch(
      /This is a (?:Kubernetes manifest|Compose file)/,
    )
  })

  it('is a manifest that embeds an app', async () => {
    const text = `${MANIFEST}data:\n  web.json: |\n    ${JSON.stringify(WEB)}\n`
    expect(await answerTo('app --check', text, 'a.yaml')).toContain('This is a Kubernetes manifest')
  })

  it.each([
    ['{"id": "/a", "container": {\n"cpus": 1\n}\n', 'Object (line 4, column 1)'],
    ['[{"id": "/a", "cmd": "run"}', 'Array'],
  ])('lacks a bracket: %j', async (text, what) => {
    expect(await answerTo('app --check', text)).toContain(`end-of-input: expected close marker for ${what}`)
  })

  it('has several misplaced ports', async () => {
    const checked = await answerTo('app --check', {
      ...WEB,
      portDefinitions: [{ containerPort: 1 }, { containerPort: 2 }],
    })
    expect(checked).toMatch(
      /s\/0\/containerPort: .* container.portMappings\[0\]\n.*s\/1\/containerPort: .* container.portMappings\[1\]/,
    )
  })

  const TEMPLATE = '{\n"id": "/a",\n"mem": {{mem}},\n"labels": {\n{{#public}}\n"A": "a",\n{{/public}}\n"B": "b"}}'

  it('is a template with a section', async () => {
    await answerTo('app --check', TEMPLATE, 'a.mustache')
    expect(shell.out.trim().split('\n')).toEqual([
      expect.stringMatching(
        /^a.mustache:3: .*\(line 3, column 9\); \{\{mem\}\} is a placeholder of a template: fill it in$/,
      ),
      'a.mustache:5: Invalid JSON; {{#public}} is part of a template: render it first',
      'a.mustache:7: Invalid JSON; {{/public}} is part of a template: render it first',
    ])
    expect(await answerTo('app --check', 'id: /a\n{{#public}}\ncmd: run\n{{/public}}\n', 'a.yaml')).toContain(
      'a.yaml:2: {{#public}} is part of a template: render it first',
    )
  })

  it('has another syntax error before its comment', async () => {
    expect(await answerTo('app --check', '{"id": "/a"\n"cmd": "run"\n// why\n}')).toMatch(
      /:2: .*comma.*\n.*:3: Invalid JSON; JSON has no/,
    )
  })

  it('is a folder with templates', async () => {
    mkdirSync(path.join(shell.folder, 'apps'))
    const files = {
      'a.json': WEB,
      'b.json.mustache': TEMPLATE,
      'c.yml.erb': 'id: <%= id %>',
      'd.json.in': TEMPLATE,
      'e.log': '',
    }
    for (const [name, content] of Object.entries(files)) shell.file(`apps/${name}`, content)
    expect(await shell.run('app', '--check', 'apps')).toBe(0)
    expect(shell.problems).toEqual([
      expect.stringMatching(/Skipped templates.*: apps.b.json.mustache, apps.c.yml.erb, apps.d.json.in$/),
      expect.stringMatching(/Skipped files.*: apps.e.log$/),
    ])
  })
})

it('warns that a subgroup needs its top-level group for that role', async () => {
  const group = { id: '/prod/shop', apps: [{ id: 'web', cmd: 'run', role: 'prod' }] }
  const WARNING = 'on a real cluster, create /prod first'
  expect(await answerTo('app --check --dcos', group)).toContain(WARNING)
  expect(await answerTo('run --until 5', group)).toContain(WARNING)
  expect(await answerTo('app --check --dcos', { id: '/prod', groups: [group] })).not.toContain(WARNING)
  shell.file('prod.json', { id: '/prod', apps: [] })
  expect(await answerTo('app --check --dcos prod.json', group)).not.toContain(WARNING)
})
