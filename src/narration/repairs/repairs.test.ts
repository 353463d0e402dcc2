import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { historyOf } from '#facts/history/history.ts'
import { repairsAt, rollbacksAt } from './repairs.ts'

const framework = 'marathon'
const agent = 'agent-1'
const WEB = { id: '/web', cmd: 'sleep infinity', cpus: 1, mem: 64, instances: 2 }

function momentAfter(actions, at) {
  const parsed = parseScenario({
    version: 1,
    agents: [{ id: 'agent', count: 2, resources: 'cpus:2;mem:1024;ports:[31000-31009]' }],
    frameworks: [{ id: framework, kind: 'marathon' }],
    actions: [{ atMs: 10_000, do: 'submitApp', framework, app: WEB }, ...actions],
  })
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  const { trace } = simulate(parsed.value, { untilMs: at })
  return { trace, scenario: parsed.value, at, ordinal: trace.count - 1 }
}

const movesAt = (moment) => [...repairsAt(moment), ...rollbacksAt(moment)]

describe('the repair', () => {
  it.each([
    ['restartMaster', { do: 'crashMaster' }],
    ['restartScheduler', { do: 'crashScheduler', framework }],
    ['restartAgent', { do: 'crashAgent', agent }],
    ['reactivateAgent', { do: 'drainAgent', agent }],
    ['healLink', { do: 'cutLink', between: ['master', agent] }],
    ['healLink', { do: 'cutOneWay', from: agent, to: 'master' }],
    ['repairLaunches', { do: 'failLaunches', step: 'exit', agent }],
    ['cancelDeployment', { do: 'updateApp', framework, app: { id: '/web', cpus: 9 } }],
    ['updateApp', { do: 'updateApp', framework, app: { id: '/web', cmd: 'sleep 1; exit 1', cpus: 0.5 } }],
  ])('is %s after %j, which the cluster accepts, and then nothing', (name, fault) => {
    const actions = [{ atMs: 20_000, ...fault }]
    const moves = movesAt(momentAfter(actions, 30_000))
    expect(moves.map((move) => move.do)).toEqual([name])
    const repaired = momentAfter([...actions, { atMs: 30_001, ...moves[0] }], 70_000)
    expect(historyOf(repaired).actions.filter(({ action }) => action.impossible)).toEqual([])
    expect(historyOf(repaired).workload('/web').counts.at(-1).running).toBe(2)
    expect(movesAt(repaired)).toEqual([])
  })

  it('is needed in a run without an end: the master notices a cut link', () => {
    const parsed = parseScenario({
      version: 1,
      untilMs: null,
      agents: [{ id: agent, resources: 'cpus:2;mem:1024;ports:[31000-31009]' }],
      frameworks: [{ id: framework, kind: 'marathon' }],
      actions: [
        { atMs: 10_000, do: 'submitApp', framework, app: WEB },
        { atMs: 13_000, do: 'cutLink', between: ['master', agent] },
      ],
    })
    const { trace } = simulate(parsed.value, { untilMs: 120_000 })
    expect(historyOf({ trace, scenario: parsed.value }).component(agent).steps.at(-1).states).toContain('unreachable')
  })

  it('of a drain remains if the agent could not be marked as gone', () => {
    const actions = [
      { atMs: 20_000, do: 'drainAgent', agent },
      { atMs: 21_000, do: 'crashMaster' },
      { atMs: 22_000, do: 'markAgentGone', agent },
    ]
    expect(repairsAt(momentAfter(actions, 23_000))).toEqual([{ do: 'restartMaster' }, { do: 'reactivateAgent', agent }])
  })

  it('is none for a fault in the future, or for one without effect', () => {
    expect(movesAt(momentAfter([{ atMs: 20_000, do: 'crashMaster' }], 19_000))).toEqual([])
    const actions = [
      { atMs: 20_000, do: 'crashMaster' },
      { atMs: 21_000, do: 'drainAgent', agent },
    ]
    expect(movesAt(momentAfter(actions, 22_000))).toEqual([{ do: 'restartMaster' }])
  })
})
