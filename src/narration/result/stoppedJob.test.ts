import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { summaryOverviewOf } from '../contest/summaryOverview.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { historyOf } from '#facts/history/history.ts'
import { isProcessRunning } from '#facts/history/steps.ts'
import { scenarioOf } from '../chapters/overview.fixture.ts'
import { summaryLines } from '../chapters/summary.ts'
import { resultAt } from './result.ts'
import { resultLines } from './resultText.fixture.ts'

function endOf(job, ...earlier) {
  const frameworks = [{ id: 'batch', kind: 'batch', tasks: [{ id: 'etl', mem: 32, runMs: 300_000, ...job }] }]
  const actions = [...earlier, { atMs: 10_000, do: 'stopJob', framework: 'batch', job: 'etl' }]
  const scenario = scenarioOf({ ...PLAYGROUND, frameworks, actions, untilMs: 120_000 })
  const { trace } = simulate(scenario)
  return { trace, scenario, ordinal: trace.count - 1, at: 120_000 }
}

it('does not call tasks killed that still run behind a cut link', () => {
  const now = endOf({ count: 12, cpus: 1 }, { atMs: 8000, do: 'cutLink', between: ['agent-1', 'master'] })
  expect(historyOf(now).tasks.filter((task) => isProcessRunning(task, now.ordinal))).toHaveLength(4)
  const { headline, detail } = resultAt(now, WORDS)
  expect(headline).toMatch(/^4\stasks of etl are still running$/)
  expect(detail).toMatch(/^8\stasks were killed. Mesos reports 4\stasks as lost. The job/)
})

it('does not call tasks killed that died with their host', () => {
  const now = endOf({ count: 12, cpus: 1 }, { atMs: 8000, do: 'powerOff', agent: 'agent-1' })
  expect(resultLines(resultAt(now, WORDS)).join(' ')).toMatch(/etl has stopped 8\stasks were killed.* 4\stasks as lost/)
})

it('summarises a job that was stopped while it waited', () => {
  const { trace, scenario, ordinal } = endOf({ count: 2, cpus: 99 })
  const summary = summaryLines(summaryOverviewOf(trace, scenario, WORDS), ordinal, WORDS.gap).join('\n')
  expect(summary).toMatch(/batch has no tasks left: all withdrawn .*waited: no agent has 99\sCPUs/)
})
