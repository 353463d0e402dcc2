import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type AppJson, fieldOfPath, SECTIONS, keysWithoutField } from './appForm.ts'
import { predictResponse, parseAppJson } from './predictResponse.ts'
import { EMPTY_CLUSTER } from '#model/marathon/answer.ts'

const FIELDS = SECTIONS.flatMap(({ fields }) => fields)

function field(id: string) {
  const found = FIELDS.find((other) => other.id === id)
  if (!found) throw new Error(`no field ${id}`)
  return found
}

describe('a field', () => {
  it('shows the value written to it, regardless of the rest of the document', async () => {
    const documents = fc.dictionary(fc.constantFrom('id', 'labels', 'cpus', 'container'), fc.jsonValue())
    const lines = FIELDS.filter(({ kind, id }) => (kind === 'line' || kind === 'script') && id !== 'ports')
    await fc.assert(
      fc.property(documents, fc.constantFrom(...lines), fc.stringMatching(/^[a-z/]{1,8}$/), (document, one, text) => {
        expect(one.read(one.write(document as AppJson, text))).toBe(text)
      }),
    )
  })

  it('leaves all other fields unchanged', () => {
    const document: AppJson = {
      id: '/a',
      user: 'x',
      container: { type: 'DOCKER', docker: { image: 'a', privileged: true } },
    }
    expect(field('image').write(document, 'b')).toEqual({
      ...document,
      container: { type: 'DOCKER', docker: { image: 'b', privileged: true } },
    })
    expect(keysWithoutField(document)).toEqual(['user'])
  })

  it('removes its key when it is cleared, together with objects that become empty', () => {
    const image = field('image')
    expect(image.write(image.write({ id: '/a' }, 'nginx'), '')).toEqual({ id: '/a' })
    const failures = field('failures')
    expect(failures.write({ healthChecks: [{ protocol: 'TCP', maxConsecutiveFailures: 2 }] }, '')).toEqual({
      healthChecks: [{ protocol: 'TCP' }],
    })
  })

  it('gives a new image bridge networking, unless the app has ports on the host', () => {
    const { write } = field('image')
    expect(write({ id: '/a' }, 'nginx').networks).toEqual([{ mode: 'container/bridge' }])
    expect(write({ id: '/a', portDefinitions: [{ port: 80 }] }, 'nginx').networks).toBeUndefined()
  })

  it('keeps the commas in the value of a constraint', () => {
    const { read, write } = field('constraints')
    const app = {
      constraints: [
        ['rack', 'LIKE', 'a{1,3}'],
        ['hostname', 'UNIQUE'],
      ],
    }
    expect(write({}, read(app))).toEqual(app)
  })

  it('turns requirePorts off explicitly, because an update keeps absent keys', () => {
    expect(field('requirePorts').write({ requirePorts: true }, 'false')).toEqual({ requirePorts: false })
  })

  it('writes accepted resource roles as a list', () => {
    expect(field('acceptedRoles').write({}, '*, prod')).toEqual({ acceptedResourceRoles: ['*', 'prod'] })
  })

  it('keeps the other properties of a port definition', () => {
    const document: AppJson = { portDefinitions: [{ port: 0, name: 'http', protocol: 'tcp' }] }
    expect(field('ports').write(document, '8080, 0')).toEqual({
      portDefinitions: [
        { port: 8080, name: 'http', protocol: 'tcp' },
        { port: 0, protocol: 'tcp' },
      ],
    })
  })

  it('makes one step of the launch fail, and gives the app that step', () => {
    const step = field('failingStep')
    const pulled = step.write({ env: { A: '1' } }, 'pull')
    expect(pulled).toMatchObject({ env: { A: '1', MESOSCOPE_PULL: 'fail' }, container: { type: 'DOCKER' } })
    const fetched = step.write(pulled, 'fetch')
    expect([step.read(fetched), fetched.env, fetched.fetch.length]).toEqual([
      'fetch',
      { A: '1', MESOSCOPE_FETCH: 'fail' },
      1,
    ])
    expect(step.write(step.write({ id: '/a' }, 'start'), '')).toEqual({ id: '/a' })
  })

  it('stores a text that is not a number unchanged, so that Marathon refuses it', () => {
    expect(field('cpus').write({}, 'much')).toEqual({ cpus: 'much' })
  })
})

describe('Marathon’s errors', () => {
  it('are shown at the field they refer to', () => {
    expect(fieldOfPath('/constraints(0)')?.id).toBe('constraints')
    expect(fieldOfPath('/healthChecks(0)/path')?.id).toBe('path')
    expect(fieldOfPath('/upgradeStrategy/minimumHealthCapacity')?.id).toBe('minHealth')
    expect(fieldOfPath('/')).toBeNull()
  })

  it('are quoted literally', () => {
    const text = JSON.stringify({ id: '/a', cmd: 'sleep 1', cpus: 'x', mem: -1 })
    const { status, message, errors } = predictResponse(text, EMPTY_CLUSTER, null)
    expect([status, message]).toEqual([422, 'Invalid JSON'])
    expect(Object.fromEntries(errors)).toEqual({ cpus: ['error.expected.jsnumber'], mem: ['error.min'] })
  })

  it('contain the position at which a text stops being valid JSON', () => {
    expect(parseAppJson('{"id":').error).toMatch(/line 1, column 7/)
    expect(parseAppJson('[]').doc).toBeNull()
  })
})

it('edits the port mappings of an app with bridge networking', () => {
  const bridged = { networks: [{ mode: 'container/bridge' }], container: { portMappings: [{ name: 'http' }] } }
  const edited = field('ports').write(bridged, '80')
  expect(edited).toEqual({
    ...bridged,
    container: { portMappings: [{ name: 'http', containerPort: 80, hostPort: 0 }] },
  })
  const fixed = field('ports').write(field('hostPorts').write(edited, '31500'), '80, 443')
  expect([field('ports').read(fixed), field('hostPorts').read(fixed)]).toEqual(['80, 443', '31500, 0'])
  expect(field('hostPorts').write(edited, ', 31501').container.portMappings).toEqual([
    { name: 'http', containerPort: 80 },
    { containerPort: 0, hostPort: 31501 },
  ])
})

it.each([
  [undefined, '120', [120, 120]],
  [{ inactiveAfterSeconds: 120, expungeAfterSeconds: 120 }, '12', [12, 12]],
  [{ inactiveAfterSeconds: 60, expungeAfterSeconds: 600 }, '120', [120, 600]],
  [{ inactiveAfterSeconds: 60, expungeAfterSeconds: 90 }, '120', [120, 120]],
  [{ inactiveAfterSeconds: 60, expungeAfterSeconds: 60 }, '', []],
])('the wait of the unreachable strategy %j, set to %j, keeps it valid', (unreachableStrategy, text, seconds) => {
  const after = field('unreachableWait').write({ id: '/a', unreachableStrategy }, text)
  expect(Object.values(after['unreachableStrategy'] ?? {})).toEqual(seconds)
})

it.each([
  ['constraints', 'hostname:UNIQUE', [['hostname', 'UNIQUE']]],
  ['constraints', 'rack:LIKE:a{1,3}:b', [['rack', 'LIKE', 'a{1,3}:b']]],
  ['constraints', 'url, IS, a:80', [['url', 'IS', 'a:80']]],
  ['cpus', '2,5', 2.5],
  ['mem', '8 GB', 8192],
])('reads %s as people type it: %s', (id, text, value) => {
  expect(field(id).write({}, text)).toEqual({ [id]: value })
})
