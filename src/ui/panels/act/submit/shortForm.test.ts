import { describe, expect, it } from 'vitest'
import { parseAmountField } from '#model/amountText.ts'
import { appFromShortForm, DEFAULT_SHORT_FIELDS, proposedName, shortFieldsOf, stepAmountField } from './shortForm.ts'

describe('the short form', () => {
  it.each([
    ['mem', '2 GB', 2048],
    ['mem', '512MiB', 512],
    ['mem', '1,024', 1024],
    ['mem', '1,024MB', 1024],
    ['mem', '0,125 GB', 128],
    ['cpus', '0,125', 0.125],
    ['cpus', '0,5', 0.5],
    ['cpus', '２', 2],
    ['cpus', '2 GB', null],
    ['cpus', '-1', null],
    ['cpus', '', null],
    ['instances', '1.5', null],
  ])('reads %s %j as %j', (field, text, value) => expect(parseAmountField(field, text)).toBe(value))

  it('steps through useful values and back', () => {
    const walk = (field, from, by, count) =>
      Array.from({ length: count }, () => (from = stepAmountField(field, from, by)))
    expect(walk('cpus', '2', -1, 5)).toEqual(['1', '0.5', '0.25', '0.1', '0.1'])
    expect(walk('cpus', '0.1', 1, 4)).toEqual(['0.25', '0.5', '1', '2'])
    expect(walk('cpus', '0.05', -1, 1)).toEqual(['0.05'])
    expect(walk('mem', '16', -1, 1)).toEqual(['16'])
    expect(walk('instances', '0', -1, 1)).toEqual(['0'])
    expect(walk('mem', '1 GB', 1, 1)).toEqual(['2048'])
    expect(walk('instances', 'many', -1, 4)).toEqual(['3', '2', '1', '1'])
  })

  it('proposes a name that is not taken, and adds the slash to a typed one', () => {
    expect(proposedName(new Set(['/web']))).toBe('/api')
    expect(proposedName(new Set(['/web', '/api', '/db', '/cache', '/worker', '/app']))).toBe('/app-2')
    expect(appFromShortForm({ ...DEFAULT_SHORT_FIELDS, name: ' shop ' })).toMatchObject({
      id: '/shop',
      cpus: 1,
      mem: 512,
      instances: 3,
    })
  })

  it('gives an image bridge networking, unless the app being edited uses the host network', () => {
    const { networks, ...bridged } = appFromShortForm({ ...DEFAULT_SHORT_FIELDS, name: '/shop', image: 'redis' })
    const onHost = { ...bridged, container: { type: 'DOCKER', docker: { image: 'redis' } } }
    expect(networks).toEqual([{ mode: 'container/bridge' }])
    expect(appFromShortForm({ ...shortFieldsOf(onHost), cpus: '2' })).toEqual({ ...onHost, cpus: 2 })
    expect(appFromShortForm({ ...shortFieldsOf({ ...bridged, networks }), image: '' })).not.toHaveProperty('networks')
  })

  it('shows an earlier app only if saving it would change nothing', () => {
    const plain = { id: 'web', cmd: './serve', cpus: 1, mem: 64, instances: 2 }
    const docker = appFromShortForm({ ...DEFAULT_SHORT_FIELDS, name: '/shop', image: 'redis', hasHealthCheck: true })
    expect(shortFieldsOf(plain)).toMatchObject({ cmd: './serve', image: '', hasHealthCheck: false })
    expect(shortFieldsOf(docker)).toMatchObject({ cmd: '', image: 'redis', hasHealthCheck: true })
    expect(shortFieldsOf({ ...docker, cmd: 'sleep infinity' })).toMatchObject({ cmd: 'sleep infinity' })
    for (const more of [
      { healthChecks: [{ protocol: 'HTTP' }] },
      { container: { type: 'MESOS', docker: { image: 'redis' } } },
      { constraints: [['rack', 'UNIQUE']] },
      { env: { A: '1' } },
    ])
      expect(shortFieldsOf({ ...plain, ...more })).toBeNull()
  })
})
