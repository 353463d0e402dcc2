import { describe, expect, it } from 'vitest'
import { EMPTY_CLUSTER, parseApp } from './answer.ts'
import { parsePodTaskId, podExecutorId } from './ids.ts'
import { parsePod } from './pod.ts'
import { podJson } from './writePod.ts'
import { hostPorts } from './task.ts'
import { appJson } from './write.ts'

const container = (name, more = {}) => ({ name, resources: { cpus: 0.2, mem: 64 }, ...more })
const pod = (more = {}) => ({ id: '/shop/pair', containers: [container('a'), container('b')], ...more })
const one = (more) => pod({ containers: [container('a', more)] })
const resident = (more = {}) => ({
  ...one({ volumeMounts: [{ name: 'v', mountPath: 'v' }] }),
  volumes: [{ name: 'v', persistent: { size: 1 } }],
  ...more,
})
const errors = (document, cluster?) =>
  parsePod(document, cluster).error.body.details.map(({ path, errors: texts }) => `${path}: ${texts.join()}`)

describe('a pod', () => {
  it('needs the resources of its containers and of its executor', () => {
    expect(parsePod(pod()).value).toMatchObject({ cpus: 0.5, mem: 160, disk: 10, instances: 1, role: '*' })
  })

  it('needs a host port for each endpoint; in a container network only for those that ask for one', () => {
    const endpoints = [{ name: 'x', hostPort: 0 }, { name: 'y', hostPort: 31_005 }, { name: 'z' }]
    expect(hostPorts(parsePod(one({ endpoints })).value)).toEqual([0, 31_005, 0])
    const bridged = { ...one({ endpoints }), networks: [{ mode: 'container/bridge' }] }
    expect(hostPorts(parsePod(bridged).value)).toEqual([0, 31_005, 0])
    const inner = endpoints.map((endpoint, k) => ({ ...endpoint, containerPort: 80 + k }))
    const overlay = { ...one({ endpoints: inner }), networks: [{ mode: 'container', name: 'dcos' }] }
    expect(hostPorts(parsePod(overlay).value)).toEqual([0, 31_005, null])
  })

  it('keeps the keys that the simulation does not use', () => {
    const linuxInfo = { ipcInfo: { mode: 'PRIVATE', shmSize: 16 } }
    const document = {
      ...one({
        linuxInfo,
        tty: true,
        check: { exec: { command: { shell: 'true' } } },
        image: { kind: 'DOCKER', id: 'nginx', pullConfig: { secret: 'hub' } },
        endpoints: [{ name: 'x', containerPort: 80, networkNames: ['dcos'] }],
      }),
      linuxInfo,
      legacySharedCgroups: true,
      secrets: { hub: { source: '/hub' } },
      networks: [{ mode: 'container', name: 'dcos' }],
    }
    const cluster = { ...EMPTY_CLUSTER, features: new Set(['secrets']) }
    expect(podJson(parsePod(document, cluster).value)).toMatchObject(document)
  })

  it('with a persistent volume is replaced without extra instances, and cannot change its resources', () => {
    const { value } = parsePod(resident({ role: 'shop' }))
    expect(value).toMatchObject({ upgradeStrategy: { maximumOverCapacity: 0 }, unreachableStrategy: 'disabled' })
    expect(parsePod({ ...podJson(value), labels: { a: 'b' } }, EMPTY_CLUSTER, value).ok).toBe(true)
    const larger = { ...podJson(value), executorResources: { mem: 64 } }
    expect(parsePod(larger, EMPTY_CLUSTER, value).error.body.details).toEqual([
      { path: '/pod(0)', errors: ['mem cannot be updated if a pod has persistent volumes'] },
    ])
  })

  it('is the same after it was printed and parsed, and has the same needs when read as an app', () => {
    const { value } = parsePod(
      one({ endpoints: [{ name: 'x', hostPort: 0 }], healthCheck: { tcp: { endpoint: 'x' } } }),
    )
    expect(parsePod(podJson(value, 5)).value).toEqual(value)
    const app = parseApp(appJson(value)).value
    expect([app.cpus, app.mem, hostPorts(app)]).toEqual([0.3, 96, [0]])
  })

  it.each([
    [pod({ containers: [] }), '/containers: error.minLength'],
    [pod({ id: 'pair' }), '/id: Path needs to be absolute'],
    [pod({ containers: [container('a'), container('a')] }), '/containers: container names must be unique'],
    [pod({ containers: [container('A')] }), '/containers(0)/name: error.pattern'],
    [pod({ role: 'other' }), '/role: got other, expected one of: [*, shop]'],
    [pod({ volumes: [{ name: 'v' }] }), '/volumes(0): volume must be referenced by at least one container'],
    [resident(), '/role: Resident pods cannot have the role *'],
    [resident({ scheduling: { upgrade: {} } }), '/upgrade/maximumOverCapacity: got 1.0, expected 0.0'],
    [
      resident({ scheduling: { unreachableStrategy: { expungeAfterSeconds: 9 } } }),
      '/: unreachableStrategy must be disabled for pods with persistent volumes',
    ],
    [
      { ...one({ resourceLimits: { mem: 100 } }), legacySharedCgroups: true },
      '/containers(0)/resourceLimits: resourceLimits cannot be defined if legacySharedCgroups is enabled',
    ],
    [
      one({ resourceLimits: { mem: 10 } }),
      '/containers(0)/resourceLimits/mem: resource limit must be greater than or equal to requested resource (64.0)',
    ],
    [
      pod({ linuxInfo: { seccomp: { unconfined: true } } }),
      '/linuxInfo/seccomp: Seccomp configuration on executor level is not supported',
    ],
    [
      { ...one({ endpoints: [{ name: 'x', containerPort: 80 }] }), networks: [{ mode: 'host' }] },
      '/containers(0)/endpoints(0)/containerPort: is not allowed when using host-mode networking',
    ],
    [
      one({ healthCheck: { http: { endpoint: 'x' } } }),
      '/containers(0)/healthCheck/http/endpoint: contained in the container endpoints',
    ],
    [pod({ scaling: { instances: 2 } }), '/scaling: expected one of (fixed)'],
    [one({ endpoints: [{ name: 'x', containerPort: 0 }] }), '/containers(0)/endpoints(0)/containerPort: error.min'],
    [one({ endpoints: [{ name: 'x', protocol: [] }] }), '/containers(0)/endpoints(0)/protocol: error.minLength'],
    [one({ resources: { cpus: 1, mem: 0 } }), '/containers(0)/resources/mem: error.min'],
    [pod({ executorResources: { disk: 0 } }), '/executorResources/disk: error.min'],
    [pod({ version: 'today' }), '/version: error.expected.date.isoformat'],
    [one({ environment: { '': 'a' } }), '/containers(0)/environment/keys(0): must not be empty'],
    [
      pod({ scheduling: { placement: { constraints: [{ fieldName: 'rack', operator: 'UNIQUE', value: '' }] } } }),
      '/scheduling/placement/constraints(0): UNIQUE does not accept a value',
    ],
  ])('is refused with the path of the error (%#)', (document, error) => {
    expect(errors(document)).toEqual([error])
  })

  it.each([
    ['a container port without networks', one({ endpoints: [{ name: 'x', containerPort: 80 }] })],
    ['the label of single instances', pod({ labels: { MARATHON_SINGLE_INSTANCE_APP: 'true' } })],
    ['a label for migrations alone', pod({ labels: { DCOS_MIGRATION_API_VERSION: 'v1' } })],
    ['GPUs without the feature', one({ resources: { cpus: 1, mem: 32, gpus: 1 } })],
    ['an expunge before inactivity', pod({ scheduling: { unreachableStrategy: { inactiveAfterSeconds: 9 } } })],
    [
      'a root volume with a maximum',
      resident({ role: 'shop', volumes: [{ name: 'v', persistent: { size: 1, maxSize: 2 } }] }),
    ],
  ])('may have %s, unlike an app', (_, document) => {
    expect(parsePod(document).error).toBeUndefined()
  })

  it('has no network by default', () => {
    expect(podJson(parsePod(pod()).value).networks).toEqual([])
  })

  it('changes its role only by force if it has reservations', () => {
    const cluster = { ...EMPTY_CLUSTER, defaultRole: 'prod' }
    const old = parsePod(resident(), cluster).value
    expect(parsePod(resident({ role: 'shop' }), cluster, old, true).ok).toBe(true)
    const [{ errors: refusal }] = parsePod(resident({ role: 'shop' }), cluster, old, false).error.body.details
    expect(refusal).toEqual([expect.stringMatching(/^It is not possible to change the role/)])
  })

  it('cannot have the id of an app', () => {
    const apps = [parseApp({ id: '/shop/pair', cmd: 'sleep 1' }).value]
    expect(errors(pod(), { ...EMPTY_CLUSTER, apps })).toEqual(['/: Applications and Pods may not share the same id'])
  })

  it('has task and executor ids that name the instance', () => {
    const uuid = '5c1e7f3a-90ab-4c2d-8e1f-012345678999'
    const instance = `shop_v1.2.instance-${uuid}`
    expect(parsePodTaskId(`${instance}.main.3`)).toEqual({
      app: '/shop/v1.2',
      instance,
      container: 'main',
      incarnation: 3,
    })
    expect(parsePodTaskId(`${instance}._app.3`)).toBe(null)
    expect(podExecutorId(instance)).toBe(`instance-shop_v1.2.${uuid}`)
  })
})
