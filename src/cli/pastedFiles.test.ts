import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parse, stringify } from 'yaml'
import { yamlAsJson } from '#model/import/yaml.ts'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()
const APP = { id: '/ledger', cmd: 'sleep 9000', cpus: 0.5, mem: 256 }
const CONTAINER = { name: 'a', exec: { command: { shell: 'sleep 9000' } }, resources: { cpus: 1, mem: 64 } }
const CHECK = 'app --check'
const EXPLAIN = 'explain --app /ledger --format text'
const RUN = 'run --format summary'
const SILENT = { code: 0, out: '', notes: '' }
const variable = (name) => `$\{${name}}`

async function answer(command, document) {
  Object.assign(shell, { out: '', problems: [] })
  const code = await shell.run(...command.split(' '), shell.file('input', document))
  return { code, out: shell.out, notes: shell.problems.join('\n') }
}

describe('a YAML template', () => {
  const HEAD = 'id: /ledger\ncmd: ./ledger\n'

  it.each([
    ['mem: {{ram}}\nenv:\n  STORE_URL: {{store_url}}', ['3 {{ram}}', '5 {{store_url}}']],
    ['container:\n  docker:\n    image: {{repo}}:{{tag}}', ['5 {{repo}}', '5 {{tag}}']],
    ['instances: {{ .Values.count | default "1" }}', ['3 {{ .Values.count | default "1" }}']],
    ['mem: {{ ram | default: 64 }}', ['3 {{ ram | default: 64 }}']],
    [`ports: [${variable('PORT')}]`, [`3 ${variable('PORT')}`]],
    ['{% if big %}\nmem: 512\n{% endif %}', ['3 {% if big %}']],
    ['{{#big}}\nmem: 512\n{{/big}}', ['3 {{#big}}']],
  ])('has its placeholders named with their lines: %j', async (lines, expected) => {
    const { code, out } = await answer(CHECK, HEAD + lines)
    const named = out.trim().replace(/^input:(\d+): (?:.*; )?(.*) is (?:a placeholder|part).*/gm, '$1 $2')
    expect([code, named.split('\n')]).toEqual([1, expected])
  })

  it('still runs, with a note', async () => {
    expect(await answer(RUN, `${HEAD}mem: {{ram}}`)).toMatchObject({
      code: 0,
      notes: expect.stringContaining('input:3: {{ram}} is a placeholder'),
    })
  })

  it('is not seen in a command, a comment or a key that Marathon ignores', async () => {
    expect(await answer(CHECK, 'id: /a # {{x}}\ncmd: docker ps --format {{.ID}}\nversion: {{v}}')).toEqual(SILENT)
  })

  it('changes no string of ordinary YAML', async () => {
    const text = fc.string({ unit: fc.constantFrom('{{', '}}', '{', '}', '$', 'x', ' ', '"', "'", '\n', ': ') })
    await fc.assert(
      fc.property(fc.array(text), (args) => {
        const converted = yamlAsJson(stringify({ args }))
        expect([JSON.parse(converted.text), converted.placeholders]).toEqual([parse(stringify({ args })), []])
      }),
      { seed: 1 },
    )
  })
})

it.each([variable('RELEASE'), '{{x}}', '<TAG>', '$TAG', '%TAG%'])(
  'warns of %s in an image, but not in a command',
  async (tag) => {
    const image = `example/ledger:${tag}`
    const pod = { id: '/ledger', containers: [{ ...CONTAINER, image: { kind: 'DOCKER', id: image } }] }
    for (const document of [{ ...APP, container: { docker: { image } } }, pod])
      for (const command of [CHECK, RUN])
        expect(await answer(command, document)).toMatchObject({
          code: 0,
          notes: expect.stringContaining(`: ${tag} is a placeholder`),
        })
    expect(
      await answer(CHECK, { ...APP, cmd: `echo ${tag}`, container: { docker: { image: 'r:5000/a@sha256:0f' } } }),
    ).toEqual(SILENT)
  },
)

describe('a post', () => {
  const post = (...snippets) =>
    snippets.map((one) => `And then:\n~~~\n${typeof one === 'string' ? one : JSON.stringify(one)}\n~~~\n`).join('')
  const pod = (cpus) => ({ id: '/ledger', containers: [{ ...CONTAINER, resources: { cpus, mem: 64 } }] })

  it.each([
    [APP, { ...APP, id: 'ledger', cpus: 7 }],
    [pod(1), pod(6.9)],
  ])('with two versions is explained by the last: %#', { tags: 'long' }, async (first, second) => {
    const { code, out, notes } = await answer(EXPLAIN, post(first, second))
    expect([code, out]).toEqual([0, expect.stringMatching(/It needs 7\sCPUs/)])
    expect(notes).toContain('Defined more than once, so the last version is used: /ledger')
    expect(notes).not.toContain('409')
  })

  it.each([
    [{ apps: [] }, { instances: 4 }],
    [{ queue: [] }, { id: '/ledger', instances: 4 }],
    [{ id: '/', apps: [], groups: [] }, '{"instances": 4, ...}'],
  ])('has its fragments skipped and named: %j, %j', async (before, after) => {
    const notes = expect.stringMatching(/^.*input:7\nSkipped snippets .*: input:3, input:11$/)
    expect(await answer(CHECK, post(before, APP, after))).toEqual({ code: 0, out: '', notes })
    expect(await answer(RUN, post(before, APP, after))).toEqual({
      code: 0,
      out: expect.stringContaining('/ledger is running'),
      notes,
    })
  })

  it.each([[[{ cmd: 'x' }]], [[APP, { id: '/other', cpus: 1 }]]])(
    'keeps the errors of an incomplete app: %j',
    async (apps) => {
      expect((await answer(CHECK, post(...apps))).code).toBe(1)
    },
  )
})

it.each([
  ['HTTP', 0, /healthChecks\/0\/port: .*port 3000 of the agent.*"portIndex": 1.*MESOS_HTTP/],
  ['TCP', 31_000, /MESOS_TCP/],
  ['HTTP', 3000, /^$/],
  ['MESOS_HTTP', 0, /^$/],
])('judges a %s check of a container port that has the host port %i', async (protocol, hostPort, notes) => {
  const container = { docker: { image: 'a' }, portMappings: [{ containerPort: 22 }, { containerPort: 3000, hostPort }] }
  const app = { ...APP, container, networks: [{ mode: 'container/bridge' }], healthChecks: [{ protocol, port: 3000 }] }
  expect(await answer(CHECK, app)).toEqual({ code: 0, out: '', notes: expect.stringMatching(notes) })
})

it.each([
  ['/prod/web', ['*', 'prod'], 'prod', /^$/],
  ['/prod/web', ['slave_public'], 'slave_public', /warning: .*acceptedResourceRoles: .*DC\/OS 2.1 and later refuse/],
  ['/prod/web', ['*'], 'slave_public', /^$/],
  ['/web', ['slave_public'], 'slave_public', /^$/],
])('on DC/OS, %s that accepts %j runs in the role %s', async (id, acceptedResourceRoles, role, warning) => {
  const app = { ...APP, id, acceptedResourceRoles }
  const pod = { id, containers: [CONTAINER], scheduling: { placement: { acceptedResourceRoles } } }
  const notes = expect.stringMatching(warning)
  expect(JSON.parse((await answer('app --dcos', app)).out).body.role).toBe(role)
  for (const document of [app, pod]) {
    expect(await answer(`${CHECK} --dcos`, document)).toEqual({ code: 0, out: '', notes })
    expect(await answer(RUN, document)).toEqual({ code: 0, out: expect.stringContaining(`${id} is running`), notes })
  }
})
