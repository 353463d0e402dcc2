import { describe, expect, it } from 'vitest'
import { EMPTY_CLUSTER } from '../marathon/answer.ts'
import { adviceFor } from './advice.ts'
import { DCOS_FEATURES, DCOS_ROLE } from './dcos.ts'
import { settingsToAccept } from './neededSettings.ts'
import { validateAppsText } from './validateApps.ts'

/** Errors as `line path: key of the advice`. */
function described(text: string): readonly string[] {
  const { problems, apps } = validateAppsText(text)
  return [...problems, ...apps.flatMap((app) => app.problems)].map(
    ({ line, path, advice }) =>
      `${line} ${path}: ${advice ? [advice.key, ...Object.values(advice.params)].join(' ') : ''}`,
  )
}

describe('an error in an app', () => {
  it.each([
    ['{"id": "/Shop/Cart_Service", "cmd": "run"}', ['1 /id: id /shop/cart-service']],
    ['{"id": "/a", "cmd": "run",\n"cpus": "0.5"}', ['2 /cpus: unquote 0.5']],
    ['{"id": "/a", "cmd": "run",\n"env": {\n"PORT": 8080}}', ['3 /env/PORT: quote "8080"']],
    ['{"id": "/a", "cmd": "run", "env": {"PORT": null}}', ['1 /env/PORT: text null']],
    ['{"id": "/${STAGE}/a", "cmd": "run"}', ['1 /id: placeholder ${STAGE}']],
    ['{"id": "/a", "cmd": "run",\n"mem": 32,\n}', ['2 : comma']],
    ['{\n// the cart\n"id": "/a", "cmd": "run"}', ['2 : comment']],
    ['{"id": "/a", "cmd": "run", "instances": ${COUNT}}', ['1 : placeholder ${COUNT}']],
    [
      '{"id": "/a", "cmd": "run", "upgradeStrategy": {"minimumHealthCapacity": 0.5}}',
      ['1 /upgradeStrategy/maximumOverCapacity: missing maximumOverCapacity'],
    ],
    ['{"id": "/a", "cmd": "run", "args": ["run"]}', ['1 /: oneCommand']],
    [
      '{"id": "/a", "cmd": "run", "portDefinitions": [{"port": 0, "name": "web"}], "readinessChecks": [{"portName": "web", "intervalSeconds": 5}]}',
      ['1 /readinessChecks(0)/timeoutSeconds: checkTimeout 10 30'],
    ],
  ])('%s', (text, expected) => {
    expect(described(text)).toEqual(expected)
  })

  it('is reported at its line in a group, and after a comment', () => {
    const group =
      '{"id": "/shop",\n"groups": [{"id": "a",\n"apps": [{"id": "ok", "cmd": "run"},\n{"id": "b", "cmd": "run",\n"mem": "1"}]}]}'
    expect(described(group)).toEqual(['5 /mem: unquote 1'])
    expect(described(`// c\n${group}`)).toEqual(['1 : comment', '6 /mem: unquote 1'])
  })

  it('is an id that another app of the document has', () => {
    const { apps } = validateAppsText('[{"id": "/a", "cmd": "run"}, {"id": "/a", "cmd": "run"}]')
    expect(apps.map(({ problems }) => problems.length)).toEqual([0, 1])
  })
})

describe('a refusal that depends only on settings', () => {
  const edge = { id: '/edge', cmd: 'run', acceptedResourceRoles: ['slave_public'] }
  const gpu = { id: '/gpu', cmd: 'run', gpus: 1 }

  it('names exactly the settings that would change it', () => {
    expect(settingsToAccept(edge, EMPTY_CLUSTER)).toEqual({ role: 'slave_public' })
    expect(settingsToAccept(gpu, EMPTY_CLUSTER)).toEqual({ features: ['gpu_resources'] })
    expect(settingsToAccept({ id: '/A', cmd: 'run' }, EMPTY_CLUSTER)).toBeNull()
  })

  it('does not occur with the settings of DC/OS', () => {
    const features = new Set(DCOS_FEATURES)
    const dcos = { ...EMPTY_CLUSTER, defaultRole: DCOS_ROLE, features }
    for (const app of [edge, gpu]) expect(validateAppsText(JSON.stringify(app), dcos).apps[0]?.problems).toEqual([])
  })
})

it('gives no advice that belongs to another error', () => {
  const app = { id: '/a', cmd: 'run' }
  expect(described(JSON.stringify([app, app]))).toEqual(['1 : '])
  const gpuError = 'GPU resources only work with the Mesos containerizer'
  expect(adviceFor('/', gpuError, { ...app, args: [] }).key).toBe('gpuContainer')
})

it('locates an error after a comment', () => {
  const text = '{ // the cart of the shop\n"id": "/a", "cmd": "run", "cpus": "1"}'
  expect(validateAppsText(text).apps[0].problems[0].offset).toBeGreaterThanOrEqual(text.indexOf('"cpus"'))
})

it.each([
  ['/containers(0)/healthCheck', { timeout: '20', interval: '60' }],
  ['/readinessChecks(0)', { timeout: '10', interval: '30' }],
])('names the defaults of %s', (check, params) => {
  expect(adviceFor(`${check}/timeoutSeconds`, 'got 20, expected less than 5', undefined).params).toEqual(params)
})
