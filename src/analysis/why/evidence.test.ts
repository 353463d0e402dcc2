import { describe, expect, it } from 'vitest'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { scenarioFromFiles } from '#model/import/gather.ts'
import { recognise } from '#model/import/recognise.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { scenarioWarnings } from '#model/warnings/scenario.ts'
import { explainAt } from './incidents.fixture.ts'

function imported(...documents) {
  const { document, notes } = scenarioFromFiles(documents.map((one) => ({ name: 'file', found: recognise(one) })))
  const scenario = { ...document, untilMs: 30_000 }
  expect(scenarioWarnings(scenario, parseScenario(scenario).value, 30_000)).toEqual([])
  return { scenario, notes: notes.all().map(({ key }) => key), result: explainAt(scenario, '/web', 30_000) }
}

const WEB = { id: '/web', cmd: 'serve', cpus: 1, mem: 2048 }
const unused = (mem, timestamp, reason = 'InsufficientMemory') => ({
  offer: {
    agentId: 's1',
    hostname: 'node1.example',
    resources: [
      { name: 'cpus', scalar: 2, role: '*' },
      { name: 'mem', scalar: mem, role: '*' },
      { name: 'ports', ranges: [{ begin: 31_000, end: 32_000 }], role: '*' },
    ],
    attributes: [{ name: 'rack', text: 'a' }],
  },
  timestamp,
  reason: [reason],
})

describe('the unused offers of an imported queue', () => {
  it('become the agents, so that the app waits for the reported reason', () => {
    const lastUnusedOffers = [unused(500, '2020-01-01T00:01:00Z'), unused(9000, '2020-01-01T00:00:00Z')]
    const { result, notes } = imported({ queue: [{ app: WEB, lastUnusedOffers }] })
    expect(result).toMatchObject({
      waiting: true,
      why: 'InsufficientMemory',
      facts: { agent: 'node1.example', offered: '500', reported: 'InsufficientMemory' },
    })
    expect(notes).toContain('offeredAgents')
  })

  it('keep their attributes, and go to the waiting apps before the others', { tags: 'long' }, () => {
    const app = { ...WEB, constraints: [['rack', 'IS', 'b']] }
    const queue = [{ app, lastUnusedOffers: [unused(4096, '', 'UnfulfilledConstraint')] }]
    const { result, scenario } = imported({ apps: [{ id: '/db', cmd: 'serve' }, app] }, { queue })
    expect(result.why).toBe('UnfulfilledConstraint')
    expect(scenario.actions.map((action) => action.app.id)).toEqual(['/web', '/db'])
  })
})

describe('an imported lastTaskFailure', () => {
  const message = "Failed to launch container: Failed to run 'docker -e TOKEN=hunter2 pull web'"
  const lastTaskFailure = { state: 'TASK_FAILED', message, host: 'node1', version: '2020-01-01T00:00:00.000Z' }
  const app = { ...WEB, lastTaskFailure }

  it.each([{ app }, { id: '/', apps: [app], groups: [] }])('is shown as reported: %#', (document) => {
    const { result, notes } = imported(document)
    expect(result.failures).toMatchObject({ count: 1, state: 'TASK_FAILED', message, kind: 'pull', reported: true })
    expect([result.fixes, notes]).toEqual([[], ['failed']])
  })

  it('is ignored if the app has changed since', () => {
    const versionInfo = { lastConfigChangeAt: '2020-02-01T00:00:00.000Z' }
    expect(imported({ app: { ...app, versionInfo } }).result.failures).toBeNull()
  })

  it('loses its message when the scenario is shared', () => {
    expect(JSON.stringify(redactForSharing(imported({ app }).scenario).document)).not.toContain('hunter2')
  })
})

it('an unused mount disk of a dump takes a volume', () => {
  const scalar = (name, value, more = {}) => ({ name, type: 'SCALAR', scalar: { value }, role: '*', ...more })
  const ports = { name: 'ports', type: 'RANGES', ranges: { range: [{ begin: 31_000, end: 32_000 }] } }
  const mount = scalar('disk', 5000, { disk: { source: { type: 'MOUNT', mount: { root: '/dcos/volume0' } } } })
  const full = [scalar('cpus', 4), scalar('mem', 4096), scalar('disk', 100), mount, ports]
  const state = {
    slaves: [{ id: 's1', hostname: 'node1', unreserved_resources_full: full }],
    frameworks: [{ id: 'f1', name: 'marathon', role: 'prod', tasks: [] }],
  }
  const volumes = [{ containerPath: 'data', mode: 'RW', persistent: { type: 'mount', size: 1000 } }]
  const { scenario, result } = imported(state, { ...WEB, container: { type: 'MESOS', volumes } })
  expect(scenario.agents[0].resources).toContain('disk:100;disk[MOUNT:/dcos/volume0]:5000')
  expect(result.instances.running).toBe(1)
})
