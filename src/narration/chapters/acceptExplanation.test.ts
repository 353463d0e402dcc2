import { expect, it } from 'vitest'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { cluster, submit } from './chapters.fixture.ts'
import { overviewOfRun } from './overview.fixture.ts'
import { overviewOf } from './overview.ts'

function acceptSentences(agentCount: number, instances: number) {
  const agents = [{ id: 'agent', count: agentCount, resources: 'cpus:1;mem:1024' }]
  const app = { id: '/web', cmd: './serve', cpus: 1, instances }
  const { trace, scenario, end, chapters } = overviewOfRun({ ...cluster([submit(10_000, app)], 15_000), agents })
  const { rows } = overviewOf(trace, scenario, WORDS).bodyAt(chapters.at(-1).id, end)
  return rows.find(({ events }) => events?.kind === 'accept').caption.sentences
}

it('says that Marathon takes the first offer that fits, and does not spread instances by itself', () => {
  expect(acceptSentences(3, 2).slice(1)).toEqual([
    'Marathon takes the first offer that fits, and spreads instances only if a constraint requires it.',
    'Each instance of an app is one Mesos task.',
  ])
})

it('says why agent-10 is filled before agent-2', () => {
  expect(acceptSentences(12, 2)).toContain(
    'The order of offers is arbitrary in Mesos, and alphabetical here: agent-10 comes before agent-2.',
  )
})
