// @module-tag long
import { describe, expect, it } from 'vitest'
import { runToCompletion } from '#base/steps.ts'
import { explain } from '#facts/why/explain.ts'
import { applyPatch } from '#model/patch.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { jsonLine } from '#model/trace/decode.ts'
import { fuzzRun } from '#verification/fuzz/fuzz.ts'
import { budgetOf, FULL_BUDGET } from './budget.ts'
import { searchFixes } from './fixes.ts'
import { explainInLargeCluster, forkedTestRuns, runTo } from './forks.ts'
import { cluster, momentOf, submit } from './incidents.fixture.ts'

const LARGE_CLUSTER_BUDGET = budgetOf(parseScenario(cluster([{ id: 'n', count: 500 }], [])).value)
const AGENTS = [{ id: 'n', count: 3, resources: 'cpus:2;mem:2048' }]
const web = { app: '/web' }

function search(document, at) {
  const { replay, moment, explanation } = runToCompletion(explainInLargeCluster(parseScenario(document).value, web, at))
  return {
    explanation,
    steps: searchFixes(document, moment, explanation, { budget: LARGE_CLUSTER_BUDGET, paused: replay }),
  }
}

describe('the search in a large cluster', () => {
  it('applies from 500 agents on', () => {
    expect(LARGE_CLUSTER_BUDGET).toMatchObject({ fromMoment: true, maxRuns: 3 })
    expect(budgetOf(parseScenario(cluster(AGENTS, [])).value)).toBe(FULL_BUDGET)
  })

  it.each([
    [{ cpus: 3 }, ['ask', 'addAgent']],
    [{ mem: 128, env: { MESOSCOPE_MEMORY: '900' } }, ['moreMemory']],
    [{ instances: 4, cpus: 0.1, constraints: [['hostname', 'UNIQUE']] }, ['addAgentLike', 'dropConstraint']],
    [{ id: '/web', cpus: '1' }, ['correctValue']],
  ])('gives %j the same cause as a whole run, and fixes that launch at the stated time', (app, deeds) => {
    const document = cluster(AGENTS, [submit(2000, { id: '/web', ...app })])
    const { explanation, steps } = search(document, 30_000)
    expect(explanation).toEqual(explain(momentOf(document, 30_000), web))
    const { fixes } = runToCompletion(steps)
    expect(fixes.map(({ does }) => does)).toEqual(deeds)
    for (const { change, launchesAtMs } of fixes) {
      expect(change.map(({ path }) => path)).toEqual(['/actions/-'])
      const after = explain(momentOf(applyPatch(document, change).value, launchesAtMs), web)
      expect(after.instances.running).toBeGreaterThan(explanation.waiting ? explanation.instances.running : 0)
    }
  })

  it('offers a fix that ends better than waiting, although the first launch is the same', () => {
    const container = { type: 'DOCKER', docker: { image: 'web' } }
    const app = { id: '/web', cpus: 2, instances: 4, container }
    const { steps } = search(cluster([{ ...AGENTS[0], imagePullMs: 8000 }], [submit(2000, app)]), 12_000)
    const { fixes, observedAnyway } = runToCompletion(steps)
    expect(observedAnyway?.running).toBe(3)
    expect(fixes.find(({ does }) => does === 'addAgentLike')?.observed).toMatchObject({ running: 4, wanted: 4 })
  })

  it('counts the changes that need a run from the start as skipped', () => {
    const container = { type: 'DOCKER', docker: { image: 'web', forcePullImage: true } }
    const document = cluster([{ ...AGENTS[0], imagePullMs: 100_000 }], [submit(2000, { id: '/web', container })])
    expect(runToCompletion(search(document, 30_000).steps)).toMatchObject({ fixes: [], changesSkipped: 1 })
  })
})

it.each([2, 5, 11, 17, 23, 31])('two forks of a random run both continue as the run itself, seed %i', (seed) => {
  const scenario = parseScenario(fuzzRun(seed).document).value
  const linesOf = ({ trace }) => Array.from({ length: trace.count }, (_, i) => jsonLine(trace, i))
  const whole = linesOf(runToCompletion(runTo(scenario, web, 14_000)))
  const forks = forkedTestRuns(runToCompletion(runTo(scenario, web, 7000)), 100_000, null)
  for (const fork of [forks.unchanged(), forks.unchanged()]) {
    runToCompletion(fork.advance(14_000))
    expect(linesOf(fork)).toEqual(whole)
  }
})
