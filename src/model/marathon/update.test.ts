import { describe, expect, it } from 'vitest'
import { EMPTY_CLUSTER, mergeAppUpdate, replaceApp } from './answer.ts'
import { CMD, DOCKER, app } from './documents.fixture.ts'
import type { App } from './shape.ts'
import { isConfigChange } from './update.ts'

function update(from: App, document: unknown, others: readonly App[] = []): App {
  const merged = mergeAppUpdate(from, document, { ...EMPTY_CLUSTER, apps: [from, ...others] })
  if (!merged.ok) throw new Error(JSON.stringify(merged.error))
  return merged.value
}

const BRIDGED = {
  ...CMD,
  networks: [{ mode: 'container/bridge' }],
  container: { ...DOCKER, portMappings: [{ containerPort: 80 }] },
}

describe('a partial update', () => {
  it('keeps members that it does not contain', () => {
    const web = app({ ...CMD, cpus: 0.5, labels: { a: 'b' }, ports: [0, 9000] })
    expect(update(web, { instances: 3 })).toEqual({ ...web, instances: 3 })
    expect(update(web, '{"id":"/web","labels":{}}')).toEqual({ ...web, labels: {} })
  })

  it('replaces members as a whole', () => {
    const web = app({ ...CMD, env: { A: '1', B: '2' }, constraints: [['hostname', 'UNIQUE']] })
    expect(update(web, { env: { C: '3' }, constraints: [] })).toMatchObject({ env: { C: '3' }, constraints: [] })
    expect(update(web, { env: { C: '3' } }).env).toEqual({ C: '3' })
  })

  it('keeps the service ports, and assigns the lowest free ones to additional ports', () => {
    const other = app({ id: '/other', cmd: 'sleep 1' }, { ...EMPTY_CLUSTER, apps: [app(CMD)] })
    const web = app(CMD)
    expect(
      update(web, { portDefinitions: [{ port: 0 }, { port: 0 }] }, [other]).portDefinitions.map(({ port }) => port),
    ).toEqual([10000, 10002])
  })

  it('moves an app from host mode to bridge mode and back', () => {
    const bridged = update(app(CMD), { networks: [{ mode: 'container/bridge' }] })
    expect(bridged).toMatchObject({
      portDefinitions: [],
      container: { type: 'MESOS', portMappings: [{ hostPort: 0, servicePort: 10000 }] },
    })
    expect(update(app(BRIDGED), { networks: [{ mode: 'host' }] })).toMatchObject({
      container: { type: 'DOCKER', portMappings: null },
      portDefinitions: [{ name: 'default' }],
    })
  })

  it('accepts deprecated members', () => {
    const web = update(app(CMD), {
      uris: ['http://a/b.zip'],
      ports: [7000],
      container: { type: 'DOCKER', docker: { image: 'a', network: 'HOST' } },
    })
    expect(web).toMatchObject({
      fetch: [{ uri: 'http://a/b.zip', extract: true }],
      portDefinitions: [{ port: 7000 }],
      container: { docker: { image: 'a' } },
    })
  })

  it('moves an old Docker app from host mode to a named network, with a complete or a partial document', () => {
    const from = app({ id: '/web', container: DOCKER, portDefinitions: [{ port: 0 }] })
    const document = {
      cmd: 'serve',
      container: { type: 'DOCKER', docker: { image: 'shop', network: 'USER' } },
      ipAddress: { networkName: 'dcos' },
    }
    const whole = replaceApp('/web', document, { ...EMPTY_CLUSTER, apps: [from] })
    expect(whole).toEqual({ ok: true, value: update(from, document) })
  })

  it('is checked by its result, not by itself', () => {
    const result = mergeAppUpdate(app(CMD), { args: ['a'] })
    expect(result).toMatchObject({ ok: false, error: { status: 422, body: { message: 'Object is not valid' } } })
    expect(mergeAppUpdate(app(CMD), { instances: '3' })).toMatchObject({
      ok: false,
      error: { body: { message: 'Invalid JSON' } },
    })
  })

  it.each([
    [{ networks: [{ mode: 'host' }], container: BRIDGED.container }],
    [{ container: { type: 'DOCKER', docker: { image: 'a', network: 'HOST', portMappings: [{}] } } }],
    [{ networks: [{ mode: 'container/bridge' }], ports: [7000] }],
  ])('drops members that do not fit the network, as for a new app: %j', (document) => {
    const changed = mergeAppUpdate(app(CMD), document)
    const made = replaceApp('/web', { ...CMD, ...document })
    if (!changed.ok || !made.ok) throw new Error('refused')
    const ports = ({ portDefinitions, container }: App) => [
      portDefinitions.length,
      container?.portMappings?.length ?? 0,
    ]
    expect(ports(changed.value)).toEqual(ports(made.value))
  })

  it('prefers portDefinitions to ports, because clients send back both', () => {
    const changed = mergeAppUpdate(app(CMD), { ports: [], portDefinitions: [{ port: 10_000, name: 'default' }] })
    expect(changed).toMatchObject({ ok: true, value: { portDefinitions: [{ port: 10_000 }] } })
  })

  it('cannot have other members besides version', () => {
    const version = '2026-01-01T00:00:00.000Z'
    const both = mergeAppUpdate(app(CMD), { version, cpus: 2 })
    expect(both).toMatchObject({ ok: false, error: { status: 422, body: { details: [{ path: '/' }] } } })
    expect(mergeAppUpdate(app(CMD), { version })).toMatchObject({ ok: false, error: { status: 404 } })
  })
})

describe('a change', () => {
  const web = app({ ...CMD, env: { A: '1', B: '2' } })

  it('of anything but the number of instances is a configuration change, whatever the order of members', () => {
    expect(isConfigChange(web, { ...web, instances: 9 })).toBe(false)
    expect(isConfigChange(web, { ...web, env: { B: '2', A: '1' } })).toBe(false)
    const sets = {
      constraints: [
        ['hostname', 'UNIQUE'],
        ['tier', 'IS', 'web'],
      ],
      healthChecks: [{ path: '/a' }, { path: '/b' }],
      dependencies: ['/a', '/b'],
      acceptedResourceRoles: ['*', '*'],
    }
    const reversed = Object.fromEntries(Object.entries(sets).map(([key, list]) => [key, list.toReversed()]))
    expect(isConfigChange(app({ ...CMD, ...sets }), app({ ...CMD, ...reversed, acceptedResourceRoles: ['*'] }))).toBe(
      false,
    )
    expect(isConfigChange(web, { ...web, labels: { a: 'b' } })).toBe(true)
    expect(isConfigChange(web, { ...web, healthChecks: app({ ...CMD, healthChecks: [{}] }).healthChecks })).toBe(true)
  })
})
