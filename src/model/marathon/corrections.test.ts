import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { validateAppsText } from '../import/validateApps.ts'
import { writtenTextIn } from '../import/writtenValues.ts'
import { yamlAsJson } from '../import/yaml.ts'
import { applyPatch } from '../patch.ts'
import { pointer } from '../pointer.ts'
import { EMPTY_CLUSTER, parseApp } from './answer.ts'
import { correctDefinition, operationOf } from './corrections.ts'

const APP = { id: '/web', cmd: 'serve' }
const UNIQUE = ['hostname', 'UNIQUE']
const RACK = ['rack', 'IS', 'a']
const strategy = (minimumHealthCapacity: unknown, maximumOverCapacity?: number) => ({
  upgradeStrategy: { minimumHealthCapacity, ...(maximumOverCapacity !== undefined && { maximumOverCapacity }) },
})
const check = (more: object) => ({ healthChecks: [{ protocol: 'MESOS_HTTP', path: '/', portIndex: 0, ...more }] })
const ready = (more: object) => ({ portDefinitions: [{ name: 'http' }], readinessChecks: [more] })
const docker = (more: object) => ({ container: { docker: { image: 'a', ...more } } })

function corrected(definition: Record<string, unknown>, file = { text: JSON.stringify(definition) }) {
  const operations = correctDefinition(definition, EMPTY_CLUSTER, writtenTextIn([file])).map((correction) =>
    operationOf(correction),
  )
  const patched = applyPatch(definition, operations)
  return patched.ok && patched.value
}

it.each([
  [strategy(0), strategy(0, 1)],
  [strategy('50%', 0), strategy(0.5, 0)],
  [{ labels: { MARATHON_SINGLE_INSTANCE_APP: 'true' } }, strategy(0, 0)],
  [{ ...strategy(0), labels: { MARATHON_SINGLE_INSTANCE_APP: 'true' } }, strategy(0, 0)],
  [{ constraints: [RACK, [...UNIQUE, '']] }, { constraints: [RACK, UNIQUE] }],
  [{ constraints: UNIQUE }, { constraints: [UNIQUE] }],
  [{ constraints: ['hostname:UNIQUE', ['rack', 'GROUPBY', 2]] }, { constraints: [UNIQUE, ['rack', 'GROUP_BY', '2']] }],
  [
    { mem: '2GB', cpus: '250m' },
    { mem: 2048, cpus: 0.25 },
  ],
  [
    { cpus: '0.5', instances: '2', env: { A: 1, B: 'b' } },
    { cpus: 0.5, instances: 2, env: { A: '1', B: 'b' } },
  ],
  [check({ protocol: 'MESOS-HTTP' }), check({})],
  [check({ portIndex: 3 }), check({})],
  [check({ gracePeriodSeconds: '5m' }), check({ gracePeriodSeconds: 300 })],
  [
    { healthChecks: [{ protocol: 'COMMAND', command: 'ok' }] },
    { healthChecks: [{ protocol: 'COMMAND', command: { value: 'ok' } }] },
  ],
  [ready({ portName: 'web' }), ready({ portName: 'http' })],
  [{ portDefinitions: [{ port: 80, name: 'My_Port' }] }, { portDefinitions: [{ port: 80, name: 'my-port' }] }],
  [{ acceptedResourceRoles: ['*', 'other'] }, { acceptedResourceRoles: ['*'] }],
  [docker({ privileged: 'true' }), docker({ privileged: true })],
])('corrects %j', (refused, accepted) => {
  expect(corrected({ ...APP, ...refused })).toEqual({ ...APP, ...refused, ...accepted })
})

it('corrects a pod', () => {
  const pod = (constraint: object) => ({
    id: '/web',
    containers: [{ name: 'a', resources: { cpus: 1, mem: 32 }, exec: { command: { shell: 'serve' } } }],
    scheduling: { placement: { constraints: [{ fieldName: 'hostname', operator: 'UNIQUE', ...constraint }] } },
  })
  expect(corrected(pod({ value: '' }))).toEqual(pod({}))
})

it('makes one edit of the steps that change one value', () => {
  expect(correctDefinition({ ...APP, constraints: 'hostname:UNIQUE' }, EMPTY_CLUSTER)).toEqual([
    { keys: ['constraints'], before: 'hostname:UNIQUE', after: [UNIQUE] },
  ])
})

it.each([
  {},
  { cmd: null },
  docker({ image: '' }),
  { instances: -1 },
  { env: { VERSION: 3.1 } },
  { labels: { DEBUG: true } },
  { constraints: [['version', 'LIKE', 3]] },
  { mem: '12345678901234567890' },
  { instances: '1,000' },
  { backoffFactor: 0, cpus: '1' },
  strategy(50, 0),
  { upgradeStrategy: { minimumHealthCapacity: 1, maxOverCapacity: 0 } },
  { constraints: [['a', 'LIKE', '(']] },
  { constraints: [['hostname', 'MAX_PER']] },
  { constraints: ['hostname:UNIQUE:rack:UNIQUE'] },
  { portDefinitions: 80 },
  { portDefinitions: { http: 80 } },
  { portDefinitions: [{}, {}], ...check({ portIndex: 2 }) },
  ready({ portName: 'http', timeoutSeconds: 60 }),
])('leaves %j alone', (more) => expect(correctDefinition({ ...APP, ...more }, EMPTY_CLUSTER)).toEqual([]))

const pick = fc.constantFrom
const VALID_APPS = fc
  .record({
    cpus: pick(0.25, 2),
    mem: pick(512, 2048),
    capacity: pick(0, 0.5, 1),
    mode: pick('RO', 'RW'),
    operator: pick('LIKE', 'UNLIKE', 'MAX_PER', 'GROUP_BY'),
    protocol: pick('HTTP', 'HTTPS', 'MESOS_HTTP', 'MESOS_HTTPS'),
    portIndex: pick(0, 1),
    portName: pick('admin', 'http-api'),
    args: pick(['serve'], ['sleep', '1000']),
  })
  .map(({ capacity, mode, operator, protocol, portIndex, portName, ...others }) => ({
    id: '/web',
    ...others,
    ...strategy(capacity, 0.25),
    ...check({ protocol, portIndex, gracePeriodSeconds: 120 }),
    constraints: [['rack', operator, '2']],
    container: { docker: { image: 'a', privileged: true }, volumes: [{ containerPath: '/d', hostPath: '/d', mode }] },
    portDefinitions: [{ name: 'admin' }, { name: 'http-api' }],
    readinessChecks: [{ portName }],
  }))

/** Each value inside a document, with the keys that lead to it. */
function valuesIn(value, keys = []) {
  if (typeof value !== 'object') return []
  return Object.entries(value).flatMap(([key, one]) => [[[...keys, key], one], ...valuesIn(one, [...keys, key])])
}

/** Other notations of a value, and mistakes after which its meaning is lost. */
function mistakesFor(value, key) {
  if (Array.isArray(value)) {
    const joined = typeof value[0] === 'string' ? [value.join(' '), value.join(), JSON.stringify(value)] : []
    return value.length === 1 ? [value[0], ...joined] : joined
  }
  if (typeof value === 'object') return [[value], JSON.stringify(value)]
  if (typeof value === 'boolean') return [String(value), 'yes', 1]
  if (typeof value === 'string')
    return [[value], `!${value}`, `${value}?`, value.replace('_', '-'), ...(key === 'name' ? [] : [value.slice(0, -1)])]
  const withUnit = { mem: `${value / 1024}GB`, cpus: `${value * 1000}m`, gracePeriodSeconds: `${value / 60}min` }
  return [String(value), [value], -1 - value, value + 3, value * 100, withUnit[key] ?? `${value * 100}%`]
}

it('restores the original meaning with any correction of a spoilt value', async () => {
  const counts = { corrected: 0, refused: 0 }
  const restores = fc.property(VALID_APPS, fc.nat(), fc.nat(), (app, place, mistake) => {
    const values = valuesIn(app)
    const [keys, original] = values[place % values.length]
    const mistakes = mistakesFor(original, keys.at(-1))
    const value = mistakes[mistake % mistakes.length] ?? original
    const spoilt = applyPatch(app, [{ op: 'replace', path: pointer(...keys), value }]).value
    if (parseApp(spoilt).ok) return
    const isCorrected = correctDefinition(spoilt, EMPTY_CLUSTER).length > 0
    counts[isCorrected ? 'corrected' : 'refused'] += 1
    if (isCorrected) expect(parseApp(corrected(spoilt)), JSON.stringify([keys, value])).toEqual(parseApp(app))
  })
  await fc.assert(restores, { numRuns: 600 })
  expect(Math.min(counts.corrected, counts.refused)).toBeGreaterThan(50)
})

it('quotes the count of a constraint without its text', () => {
  expect(correctDefinition({ ...APP, constraints: [['rack', 'MAX_PER', 2]] }, EMPTY_CLUSTER)).toMatchObject([
    { after: '2' },
  ])
})

const digits = (pattern: RegExp) => fc.stringMatching(pattern)
const JSON_SCALARS = fc.oneof(
  digits(/^[1-9]\.\d{0,2}0{1,3}$/),
  digits(/^[1-9]\d{19}$/),
  digits(/^[1-9]e\d$/),
  pick('true', '8080'),
)
const YAML_SCALARS = fc.oneof(JSON_SCALARS, digits(/^0{1,3}\d{1,4}$/), pick('True', '0x1F', '+1', '.50'))

/** The places where Marathon expects a string. */
const PLACES = pick(
  (value: string) => ({ env: { A: 'a', B: value } }),
  (value: string) => ({ labels: { B: value } }),
  (value: string) => ({ cmd: null, args: ['run', value] }),
  (value: string) => ({ constraints: [['version', 'CLUSTER', value]] }),
  (value: string) => ({ user: value }),
)

it.each([
  ['JSON', JSON_SCALARS, (text: string) => ({ text })],
  ['YAML', YAML_SCALARS, yamlAsJson],
])('restores every digit of a string that has lost its quotes in %s', async (_format, scalars, read) => {
  const restores = fc.property(scalars, PLACES, (value, place) => {
    const app = { ...APP, ...place(value) }
    const file = read(JSON.stringify(app, null, 1).replace(`"${value}"`, value))
    const spoilt = JSON.parse(file.text)
    expect(corrected(spoilt, file)).toEqual(app)
    expect(validateAppsText(file.text, EMPTY_CLUSTER, writtenTextIn([file])).apps[0]?.problems).toMatchObject([
      { advice: { key: 'quote', params: { value: `"${value}"` } } },
    ])
    expect(correctDefinition(spoilt, EMPTY_CLUSTER)).toEqual([])
  })
  await fc.assert(restores, { numRuns: 80, seed: 1 })
})
