import { describe, expect, it } from 'vitest'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { parsePod } from '../marathon/pod.ts'
import { parseScenario } from '../scenario/parse.ts'
import { appWarnings } from '../warnings/apps.ts'
import { gathered } from './gather.ts'
import { recognise } from './recognise.ts'

const MAIN = {
  name: 'main',
  resources: { cpus: 0.1, mem: 32 },
  image: { kind: 'DOCKER', id: 'nginx' },
  exec: { command: { shell: 'serve --password hunter2' } },
  environment: { DB_PASSWORD: 'hunter2' },
}
const POD = { id: '/pod', containers: [MAIN] }
const bring = (value) => gathered([{ name: 'pod.json', found: recognise(value) }])

describe('an imported pod', () => {
  it.each([
    ['its document', POD],
    ['a list', [POD]],
    ['a list of statuses', [{ id: '/pod', spec: POD, status: 'STABLE' }]],
  ])('is submitted from %s', (_, value) => {
    const { document, notes } = bring(value)
    expect(document.actions).toMatchObject([{ do: 'request', method: 'POST', path: '/v2/pods', body: POD }])
    expect(notes.all()).toEqual([])
  })

  it('causes a warning with the error if Marathon refuses it', () => {
    const { document } = bring({ ...POD, containers: [MAIN, MAIN] })
    const warnings = [...appWarnings(document, parseScenario(document).value)]
    expect(JSON.stringify(warnings)).toContain('/containers: container names must be unique')
  })

  it('is shared without its secrets, and stays valid', () => {
    const { document } = redactForSharing(bring(POD).document)
    expect(JSON.stringify(document)).not.toContain('hunter2')
    expect(parsePod(document.actions[0].body).ok).toBe(true)
  })
})
