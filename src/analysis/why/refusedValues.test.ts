/** A refused value with more than one possible meaning gets no fix, and the answer lists the allowed values. */
import { expect, it } from 'vitest'
import { answerAt } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'
import { cluster, submit } from './incidents.fixture.ts'
import { agents, ask } from './retold/table.fixture.ts'

const BUDGET = { ...FULL_BUDGET, nextEvents: 0 }
const answerAfter = (...actions) => answerAt(cluster([agents(1)], actions), 10, { app: '/shop/web' }, BUDGET)
const WEB = { id: '/shop/web', cmd: 'serve' }
const volume = (mode) => ({ container: { type: 'MESOS', volumes: [{ containerPath: '/d', hostPath: '/d', mode }] } })
const MODES = 'container.volumes[0].mode must be one of "RO", "RW")'

it.each([
  [volume('readonly'), `/container/volumes(0)/mode: error.unknown.enum.literal (${MODES}`],
  [volume('R0'), MODES],
  [{ constraints: [['hostname', '!LIKE', 'a']] }, 'UNIQUE, CLUSTER, GROUP_BY, LIKE, MAX_PER, UNLIKE or IS'],
  [
    { upgradeStrategy: { minimumHealthCapacity: 3, maximumOverCapacity: 1 } },
    'error.max (upgradeStrategy.minimumHealthCapacity must be between 0 and 1)',
  ],
  [
    { upgradeStrategy: { minimumHealthCapacity: 1, maximumOverCapacity: 2 } },
    'error.max (upgradeStrategy.maximumOverCapacity must be between 0 and 1)',
  ],
  [
    { portDefinitions: [{ name: 'admin' }, { name: 'http' }], readinessChecks: [{ portName: 'htpp' }] },
    'portName htpp (readinessChecks[0].portName must be one of "admin", "http")',
  ],
  [{ cmd: null, args: 'sleep 1000' }, 'error.expected.jsarray (args must be a list in [ ], with one entry for each'],
  [{ env: { VERSION: 3.1 } }, 'error.expected.jsobject (env.VERSION must be a string: put its value in quotes)'],
  [{ cpus: -1 }, 'error.min (cpus must be at least 0.001)'],
])('offers no fix for %j', (app, text) => {
  const { en, fixes } = answerAfter(submit(2000, { ...WEB, ...app }))
  expect(fixes).toEqual([])
  expect(en).toContain(text)
})

it('lists the allowed values for a group, an update and a pod', () => {
  const app = { ...WEB, ...volume('readonly') }
  expect(answerAfter(ask(2000, 'submitGroup', { group: { id: '/shop', apps: [app] } })).en).toContain(MODES)
  expect(answerAfter(submit(2000, WEB), ask(9000, 'updateApp', { app })).en).toContain(MODES)
  const body = { id: WEB.id, containers: [{ name: 'a', resources: { cpus: 1, mem: 32 } }], networks: [{ mode: 'nat' }] }
  expect(answerAfter(ask(2000, 'request', { method: 'POST', path: '/v2/pods', body })).en).toContain(
    'networks[0].mode must be one of "container", "container/bridge", "host"',
  )
})
