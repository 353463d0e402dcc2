// @vitest-environment happy-dom
import { editableDefinition } from '#narration/repairs/repairs.ts'
import { withMemberAt } from '#base/json.ts'
import { EMPTY_CLUSTER } from '#model/marathon/answer.ts'
import { parseRunSpec } from '#model/marathon/pod.ts'
import { isConfigChange } from '#model/marathon/update.ts'
import { appJson } from '#model/marathon/write.ts'
import { podJson } from '#model/marathon/writePod.ts'
import { act, fireEvent, screen } from '@testing-library/react'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { appEditor } from './editing.fixture.tsx'
import { SubmitDialog } from './SubmitDialog.tsx'
import { useAppDraft } from './useAppDraft.ts'

const RUNS = process.env['SOAK'] ? 100 : 15
const oneOf = (...values) => fc.constantFrom(...values)
const optionalKeys = (keys) => fc.record(keys, { requiredKeys: [], noNullPrototype: true })
const combined = (...parts) => fc.tuple(...parts).map((objects) => Object.assign({}, ...objects))
const docker = (more = {}) => ({ type: 'DOCKER', docker: { image: 'nginx' }, ...more })
const variables = oneOf({ A: '1' }, { A: '2', B: 'b' })
const unreachableStrategy = oneOf('disabled', { inactiveAfterSeconds: 60, expungeAfterSeconds: 120 })
const upgrade = oneOf({ minimumHealthCapacity: 0, maximumOverCapacity: 0 })

const APP = combined(
  oneOf(
    { id: '/web', cmd: 'sleep infinity' },
    { id: '/web', args: ['./serve', '--quiet'], portDefinitions: [] },
    { id: '/web', cmd: './serve', portDefinitions: [{ port: 0, name: 'http' }, { port: 10_005 }] },
    { id: '/web', container: docker() },
    {
      id: '/web',
      cmd: './serve',
      container: docker({ volumes: [{ containerPath: '/a', hostPath: '/b', mode: 'RO' }] }),
    },
    {
      id: '/web',
      container: docker({ portMappings: [{ containerPort: 80 }] }),
      networks: [{ mode: 'container/bridge' }],
    },
  ),
  optionalKeys({
    cpus: oneOf(0.5, 99),
    mem: oneOf(64, 256),
    disk: oneOf(10),
    instances: oneOf(0, 2, 3),
    user: oneOf('web', 'nobody'),
    env: variables,
    labels: variables,
    constraints: oneOf([['hostname', 'GROUP_BY']]),
    acceptedResourceRoles: oneOf(['*']),
    taskKillGracePeriodSeconds: oneOf(1, 5),
    fetch: oneOf([{ uri: 'https://files.example/app.tgz' }]),
    healthChecks: oneOf([{ protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 1 }]),
    resourceLimits: oneOf({ cpus: 'unlimited' }),
    backoffSeconds: oneOf(5),
    killSelection: oneOf('OLDEST_FIRST'),
    upgradeStrategy: upgrade,
    unreachableStrategy,
    tty: oneOf(true),
  }),
)

const container = (name) =>
  combined(
    fc.constant({ name, resources: { cpus: 0.5, mem: 64 }, exec: { command: { shell: './serve' } } }),
    optionalKeys({
      image: oneOf({ kind: 'DOCKER', id: 'nginx' }),
      environment: variables,
      endpoints: oneOf([{ name: `${name}-http`, hostPort: 0 }]),
    }),
  )

const POD = combined(
  fc
    .oneof(fc.tuple(container('a')), fc.tuple(container('a'), container('b')))
    .map((containers) => ({ id: '/web', containers })),
  optionalKeys({
    user: oneOf('web'),
    environment: variables,
    labels: variables,
    scaling: oneOf({ kind: 'fixed', instances: 2 }),
    executorResources: oneOf({ cpus: 0.2, mem: 64, disk: 10 }),
    scheduling: optionalKeys({ upgrade, unreachableStrategy, killSelection: oneOf('OLDEST_FIRST') }),
  }),
)

const specOf = (definition) => parseRunSpec(definition, EMPTY_CLUSTER).value

/** What Marathon stores if the definition is submitted as a new one. */
function storedFormOf(definition) {
  const value = specOf(definition)
  return editableDefinition(value.pod ? podJson(value) : appJson(value))
}

/** An update keeps an app's service ports, whose numbers Marathon has chosen. */
const comparable = (definition) => JSON.stringify(definition).replaceAll(/("(?:port|servicePort)"):100\d\d/g, '$1:0')

it.each([
  ['an app', APP],
  ['a pod', POD],
])('editing %s from A into B stores B, and rolling back stores A', { tags: 'long' }, async (_, definitions) => {
  let draft
  function Edit({ about, framework }) {
    draft = useAppDraft(about, framework)
    return null
  }
  const { start, choose, settle, stored, branch } = await appEditor({ submit: Edit })
  const edit = (definition) => {
    choose('Edit')
    if (definition) act(() => draft.setText(JSON.stringify(definition)))
    expect(draft.isAccepted).toBe(true)
    act(() => draft.send())
    settle()
  }
  let rollbacks = 0
  await fc.assert(
    fc.property(definitions, definitions, (a, b) => {
      start(a)
      const storedA = stored()
      edit()
      expect(stored()).toEqual(storedA)
      edit(b)
      expect(JSON.parse(comparable(stored()))).toEqual(JSON.parse(comparable(storedFormOf(b))))
      // A mere scaling makes no new version.
      if (!isConfigChange(specOf(storedA), specOf(stored()))) return
      choose('Roll back /web')
      settle()
      expect(stored()).toEqual(storedA)
      if (branch().document.actions.at(-1).do !== 'cancelDeployment') rollbacks += 1
    }),
    { numRuns: RUNS },
  )
  expect(rollbacks).toBeGreaterThan(RUNS / 4)
})

/** Texts that a careless form would trim, split or join. */
const awkwardText = fc
  .array(oneOf('a', ' ', '\n', ', ', '# b', '"', '\\', '=', '\t', 'é'), { minLength: 1, maxLength: 6 })
  .map((parts) => `x${parts.join('')}y`)

const AWKWARD_APP = fc.tuple(APP, awkwardText, awkwardText, awkwardText, awkwardText).map(([app, a, b, c, d]) => ({
  ...app,
  ...(app.args ? { args: [a, b] } : { cmd: a }),
  env: { ...app.env, TEXT: b, MESOSCOPE_SHUTDOWN: '1' },
  labels: { ...app.labels, note: c },
  constraints: [['hostname', 'UNLIKE', c.replaceAll('\\', '')]],
  healthChecks: [
    { protocol: 'COMMAND', command: { value: d }, delaySeconds: 1 },
    { protocol: 'COMMAND', command: { value: 'true' }, intervalSeconds: 30 },
  ],
}))

/** A field's label, and the path of its value. The user types one more digit at the end of the field. */
const TYPED_FIELDS = {
  Command: ['cmd'],
  CPUs: ['cpus'],
  'Memory, MB': ['mem'],
  Instances: ['instances'],
  'Check command': ['healthChecks', 0, 'command', 'value'],
  'Value of TEXT': ['env', 'TEXT'],
  'Value of note': ['labels', 'note'],
}

it.each(Object.entries(TYPED_FIELDS))(
  'typing into %s in Edit changes nothing else',
  { tags: 'long' },
  async (label, path) => {
    const { start, choose, settle, stored } = await appEditor({ submit: SubmitDialog })
    const apps = AWKWARD_APP.filter((app) => label !== 'Command' || app.cmd)
    const holds = (app) => {
      start(app)
      const before = stored()
      choose('Edit')
      const field = screen.getByLabelText(label)
      fireEvent.change(field, { target: { value: `${field.value}1` } })
      fireEvent.submit(document.querySelector('form'))
      settle()
      const old = path.reduce((value, key) => value[key], before)
      expect(stored()).toEqual(withMemberAt(before, path, typeof old === 'number' ? Number(`${old}1`) : `${old}1`))
    }
    await fc.assert(fc.property(apps, holds), { numRuns: Math.ceil(RUNS / 3), endOnFailure: true })
  },
)
