import { describe, expect, it } from 'vitest'
import { fillPlaceholders, findJsonDeviations, repairJson, placeholderNames } from './jsonDeviations.ts'
import { recogniseText } from './recognise.ts'

const APP = { id: '/web', cmd: 'sleep 1' }
const AGENT = { id: 'm-S3', hostname: '192.0.2.7', port: 5051, registered_time: 1.5, resources: { cpus: 4 } }

describe('a document', () => {
  it.each([
    ['an app', APP, { kind: 'apps', single: true }],
    [
      'an app that a Marathon gave back',
      { ...APP, version: '2026-01-01T00:00:00.000Z' },
      { kind: 'apps', single: true },
    ],
    ['an app without an id', { cmd: 'sleep 1' }, { kind: 'apps' }],
    ['a list of apps', [APP, APP], { kind: 'apps', single: false }],
    ['an answer of /v2/apps', { apps: [APP] }, { kind: 'apps', single: false }],
    ['an answer of /v2/apps/{id}', { app: APP }, { kind: 'apps', apps: [APP] }],
    ['a group', { id: '/shop', apps: [APP] }, { kind: 'group' }],
    ['an answer of /v2/groups', { id: '/', apps: [], groups: [], pods: [], version: 'x' }, { kind: 'group' }],
    ['a scenario', { version: 1, agents: [], frameworks: [] }, { kind: 'scenario' }],
    ['a scenario of a later version', { version: 2, agents: [], frameworks: [] }, { kind: 'scenario' }],
    ['a state', { slaves: [], frameworks: [{ tasks: [] }], version: '1.11.0' }, { kind: 'cluster', part: 'state' }],
    ['a summary', { slaves: [], frameworks: [{ TASK_RUNNING: 1 }] }, { kind: 'cluster', part: 'summary' }],
    ['slaves', { slaves: [], recovered_slaves: [] }, { kind: 'cluster', part: 'slaves' }],
    ['GET_STATE', { type: 'GET_STATE', get_state: {} }, { kind: 'cluster', part: 'getState' }],
    ['a queue', { queue: [{ app: APP, count: 1 }] }, { kind: 'cluster', part: 'queue' }],
    ['a pod', { id: '/pod', containers: [{ name: 'a' }] }, { kind: 'foreign', what: 'pod' }],
    ['a job', { id: 'nightly', run: { cmd: 'true' } }, { kind: 'foreign', what: 'job' }],
    ['a manifest', { apiVersion: 'v1', kind: 'Pod', spec: {} }, { kind: 'foreign', what: 'kubernetes' }],
    ['a Compose file', { services: { web: { image: 'a' } } }, { kind: 'foreign', what: 'compose' }],
    ['an agent of a dump', AGENT, { kind: 'foreign', what: 'dumpEntry' }],
    ['the agents of a dump', [AGENT], { kind: 'foreign', what: 'dumpEntry' }],
    ['a framework of a dump', { id: 'm-0001', used_resources: {}, tasks: [] }, { what: 'dumpEntry' }],
    ['a task of a dump', { id: 'web.1', slave_id: 'm-S3', container: {} }, { what: 'dumpEntry' }],
    ['anything else', { hello: 1 }, { kind: 'unknown' }],
  ])('%s is recognised by its content', (_, value, expected) => {
    expect(recogniseText(JSON.stringify(value))).toMatchObject(expected)
  })

  it('in YAML is recognised if it belongs to another known program', () => {
    expect(recogniseText('apiVersion: apps/v1\nkind: Deployment\n')).toMatchObject({ what: 'kubernetes' })
    expect(recogniseText('services:\n  web:\n    image: nginx\n')).toMatchObject({ what: 'compose' })
  })

  it('is parsed in one pass, however deep or long it is', { tags: 'long' }, () => {
    expect(recogniseText(`${'['.repeat(100_000)}`).kind).toBe('notJson')
    expect(recogniseText(`{${'"a":1,'.repeat(100_000)}}`).kind).toBe('notJson')
  })
})

describe('text that is nearly JSON', () => {
  const text =
    '{\n  // the cart\n  "id": "/${STAGE}/cart", /* two\n lines */\n  "instances": {{ count }},\n  "cmd": "echo // no comment",\n}\n'

  it('is valid without its comments and stray commas, with unchanged lines', () => {
    const plain = fillPlaceholders(repairJson(text), { STAGE: 'prod', count: '3' })
    expect(JSON.parse(plain)).toEqual({ id: '/prod/cart', instances: 3, cmd: 'echo // no comment' })
    expect(repairJson(text).split('\n')).toHaveLength(text.split('\n').length)
  })

  it('lists its placeholders once each, and replaces them by text or JSON values', () => {
    expect(placeholderNames(findJsonDeviations(text))).toEqual(['STAGE', 'count'])
    expect(fillPlaceholders('{"a": ${A}, "b": "${A}"}', { A: 'x "y"' })).toBe('{"a": "x \\"y\\"", "b": "x \\"y\\""}')
    expect(fillPlaceholders('{"a": ${A}}', {})).toBe('{"a": ${A}}')
  })

  it('leaves JSON unchanged', () => {
    const json = '{"url": "http://a/#b", "list": [1, 2], "o": {"p": ","}}'
    expect(repairJson(json)).toBe(json)
    expect(findJsonDeviations(json)).toEqual({ commas: [], comments: [], placeholders: [] })
  })
})
