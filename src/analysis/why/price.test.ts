// @module-tag long
import { expect, it } from 'vitest'
import { answerAt } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'
import { cluster, momentOf, submit } from './incidents.fixture.ts'
import { abandonedWork } from './price.ts'

const AGENTS = [{ id: 'a', count: 2, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }]
const APPS = [
  { id: 'db', cmd: 'sleep 9999', cpus: 6 },
  { id: 'api', cmd: 'sleep 9999', dependencies: ['/g/db'] },
]
const STUCK_GROUP = { atMs: 5000, do: 'submitGroup', framework: 'marathon', group: { id: '/g', apps: APPS } }

it('says that a forced update cancels the deployment of a group', () => {
  const { en, zh } = answerAt(cluster(AGENTS, [STUCK_GROUP]), 20, { app: '/g/db' }, FULL_BUDGET)
  expect(en).toMatch(/to 4\sCPUs.*cancels the group’s deployment/)
  expect(en).toMatch(/Add an agent(?!.*cancels)/)
  expect(zh).toContain('取消该分组的部署')
})

it.each([
  [{ do: 'destroyApp', app: '/g/db' }, 'group'],
  [{ do: 'scaleApp', app: '/web', instances: 1, force: true }, 'upgrade'],
  [{ do: 'updateApp', app: { id: '/web', cpus: 1 }, force: true }, undefined],
])('finds what a fix abandons: %j', (action, expected) => {
  const upgrade = { atMs: 10_000, do: 'updateApp', framework: 'marathon', app: { id: '/web', cpus: 99 } }
  const web = submit(3000, { id: '/web', cpus: 0.5, instances: 3 })
  const moment = momentOf(cluster(AGENTS, [web, STUCK_GROUP, upgrade]), 30_000)
  const value = { ...action, framework: 'marathon', atMs: 30_000 }
  expect(abandonedWork(moment, [{ op: 'add', path: '/actions/-', value }]).abandons).toBe(expected)
})
