import { expect, it } from 'vitest'
import { parseParticipant } from '#facts/records/participants.ts'
import { participantFor, leftToRight } from './participants.ts'

const AGENTS = [1, 2, 3, 4, 5, 6].map((n) => `a${n}`)
const BCS = 'executor:0.app.namespace.cluster.0000000000000000@a1 daemon:a1 registry process:p'
const MESOS =
  'task:t executor:t@a1 execdriver:t@a1 updates:a1 a1 observer:a1 allocator master/offer:O1 driver:marathon marathon client'

it.each([
  [1, 'marathon', MESOS, 'client marathon master a1 executor'],
  [2, 'marathon', MESOS, 'client marathon driver:marathon master allocator a1 execdriver executor task'],
  [3, 'marathon', 'updates:a1 updates:a2 observer:a1 observer:a2', 'observer updates'],
  [1, 'marathon', AGENTS.join(' '), 'a1 a2 a3 a4 agents'],
  [1, 'marathon batch', 'batch driver:marathon~2 marathon', 'marathon marathon~2 batch'],
  [1, 'bcs', BCS, 'executor daemon'],
  [2, 'bcs', BCS, 'executor daemon registry process'],
  [1, 'marathon bcs', `${BCS} task:t`, 'executor process-executor daemon'],
])('at depth %i with %s, the components %s are the participants %s', (depth, kinds, ids, wanted) => {
  const components = { agents: AGENTS, frameworks: kinds.split(' ').map((kind) => ({ id: kind, kind })) }
  const all = ids.split(' ').map((id) => participantFor(parseParticipant(id, new Set(AGENTS)), components, depth))
  expect([...new Set(all.sort(leftToRight).map(({ id }) => id))].join(' ')).toBe(wanted)
})
