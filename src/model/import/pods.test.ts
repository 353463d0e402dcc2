import { describe, expect, it } from 'vitest'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { parsePod } from '../marathon/pod.ts'
import { parseScenario } from '../scenario/parse.ts'
import { appWarnings } from '../warnings/apps.ts'
import { scenarioFromFiles } from './gather.ts'
import { validateAppsText } from './validateApps.ts'
import { recognise } from './recognise.ts'

const MAIN = {
  name: 'main',
  resources: { cpus: 0.1, mem: 32 },
  image: { kind: 'DOCKER', id: 'nginx' },
  exec: { command: { shell: 'serve --password hunter2' } },
  environment: { DB_PASSWORD: 'hunter2' },
}
const POD = { id: '/pod', containers: [MAIN] }
const importDocuments = (value) => scenarioFromFiles([{ name: 'pod.json', found: recognise(value) }])

describe('an imported pod', () => {
  it.each([
    ['its document', POD],
    ['a list', [POD]],
    ['a list of statuses', [{ id: '/pod', spec: POD, status: 'STABLE' }]],
  ])('is submitted from %s', (_, value) => {
    const { document, notes } = importDocuments(value)
    expect(document.actions).toMatchObject([{ do: 'request', method: 'POST', path: '/v2/pods', body: POD }])
    expect(notes.all()).toEqual([])
  })

  it('is submitted after its group, with its full id', () => {
    const status = { id: '/shop/pod', spec: { ...POD, id: 'pod', version: '2020-01-01T00:00:00Z' } }
    const { document, notes } = importDocuments({
      id: '/',
      apps: [],
      groups: [{ id: '/shop', apps: [], pods: [status] }],
    })
    expect(document.actions.map((action) => action.do)).toEqual(['submitGroup', 'request'])
    expect(document.actions[1].body).toEqual({ ...POD, id: '/shop/pod' })
    expect(notes.all()).toEqual([])
  })

  it.each([
    { id: 'pod', containers: [] },
    { id: 'pod', cmd: 'run' },
    { id: 'pod', cmd: 'run', containers: null },
    { id: 'pod', status: 'STABLE', spec: { id: 'pod', containers: [] } },
  ])('is refused as a pod if its group lists it without containers: %j', (pod) => {
    const group = { id: '/shop', pods: [pod] }
    const { path, body } = importDocuments(group).document.actions[1]
    expect([path, body?.id, body?.status]).toEqual(['/v2/pods', '/shop/pod', undefined])
    expect(validateAppsText(JSON.stringify(group)).apps[0].problems).toMatchObject([{ path: '/containers' }])
  })

  it('is submitted from the launch queue, with the reasons for which it waits', () => {
    const { document } = importDocuments({
      queue: [{ pod: POD, lastUnusedOffers: [{ reason: ['InsufficientMemory'] }] }],
    })
    expect(document.actions).toMatchObject([
      { body: { ...POD, lastUnusedOffers: [{ reason: ['InsufficientMemory'] }] } },
    ])
  })

  it('is checked with the line of each error', () => {
    const text = JSON.stringify([{ spec: { ...POD, containers: [{ ...MAIN, name: 'Main' }] } }], null, 2)
    const [{ line, path }] = validateAppsText(text).apps[0].problems
    expect([path, text.split('\n')[line - 1].trim()]).toEqual(['/containers(0)/name', '"name": "Main",'])
  })

  it('causes a warning for each key that has no effect', () => {
    const container = { ...MAIN, check: { exec: MAIN.exec }, healthChek: {}, environment: { MESOSCOPE_FETCH: 'fail' } }
    const { document } = importDocuments({
      ...POD,
      containers: [container],
      linuxInfo: { ipcInfo: { mode: 'PRIVATE' } },
    })
    const warnings = [...appWarnings(document, parseScenario(document).value)]
    expect(warnings.map(({ code, path }) => `${code} ${path.replace('/actions/0/body', '')}`)).toEqual([
      'unknownKey /containers/0/healthChek',
      'notSimulated /linuxInfo',
      'notSimulated /containers/0/check',
      'needs /containers/0/environment/MESOSCOPE_FETCH',
    ])
  })

  it('causes a warning with the error if Marathon refuses it', () => {
    const { document } = importDocuments({ ...POD, containers: [MAIN, MAIN] })
    const warnings = [...appWarnings(document, parseScenario(document).value)]
    expect(JSON.stringify(warnings)).toContain('/containers: container names must be unique')
  })

  it('is shared without its secrets, and stays valid', () => {
    const { document } = redactForSharing(importDocuments(POD).document)
    expect(JSON.stringify(document)).not.toContain('hunter2')
    expect(parsePod(document.actions[0].body).ok).toBe(true)
  })
})
