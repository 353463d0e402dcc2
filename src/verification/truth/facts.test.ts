import { beforeAll, describe, expect, it } from 'vitest'
import { act, cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { factsOfRun, falseFacts } from './chapterFacts.fixture.ts'
import { uncaughtFields } from './fieldChecks.fixture.ts'
import { LOST_CHECKS, REASON_CHECKS } from './lostFacts.fixture.ts'
import { SHORTFALL_CHECKS } from './shortfalls.fixture.ts'
import { ENDED_CHECKS, INSTANCES_CHECKS } from './taskFacts.fixture.ts'

const CHECK = {
  protocol: 'HTTP',
  portIndex: 0,
  intervalSeconds: 2,
  timeoutSeconds: 1,
  gracePeriodSeconds: 5,
  delaySeconds: 1,
}

describe.each([
  ['without', []],
  ['with', [CHECK]],
])('in an app %s a health check, a corrupted field fails its check', (_, healthChecks) => {
  const actions = [
    submit(2000, { id: '/web', cpus: 1, instances: 2, healthChecks, constraints: [['hostname', 'UNIQUE']] }),
    act(10_000, 'scaleApp', { app: '/web', instances: 3 }),
    act(20_000, 'scaleApp', { app: '/web', instances: 2 }),
    ...[1, 2].map((k) => ({ atMs: 30_000, do: 'cutLink', between: [`agent-${k}`, 'master'] })),
    ...[1, 2].map((k) => ({ atMs: 50_000, do: 'healLink', between: [`agent-${k}`, 'master'] })),
    ...[1, 2, 3].map((k) => ({ atMs: 100_000 + k * 2000, do: 'powerOff', agent: `agent-${k}` })),
    ...[1, 2, 3].map((k) => ({ atMs: 130_000, do: 'restartAgent', agent: `agent-${k}` })),
    act(150_000, 'updateApp', { app: { id: '/web', cmd: 'sleep 2; exit 1' } }),
  ]
  const master = { agentPingTimeoutMs: 3000, maxAgentPingTimeouts: 2 }
  let run: ReturnType<typeof factsOfRun>

  beforeAll(() => {
    run = factsOfRun(scenarioOf({ ...cluster(actions, 170_000), master }))
  })

  it('in a run whose facts are true', () => expect(falseFacts(run)).toEqual([]))
  it('of instances', () => expect(uncaughtFields(INSTANCES_CHECKS, run.instances)).toEqual([]))
  it('of ended tasks', () => expect(uncaughtFields(ENDED_CHECKS, run.ended)).toEqual([]))
  it('of lost tasks', () => expect(uncaughtFields(LOST_CHECKS, run.lost)).toEqual([]))
  it('of the reason of an end', () => {
    const reasons = run.lost.map(({ fact, state }) => ({ fact: fact.why, state }))
    expect(uncaughtFields(REASON_CHECKS, reasons)).toEqual([])
  })
  it('of a shortfall', () => expect(uncaughtFields(SHORTFALL_CHECKS, run.shortfalls)).toEqual([]))
})
