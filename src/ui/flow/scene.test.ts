import { UPGRADE } from '#features/lessons/content/lessons/upgrade.ts'
import { scenarioOf, traceOf } from '#features/lessons/content/lessons/runs.fixture.ts'
import { historyOf } from '#facts/history/history.ts'
import { flowSheetOf } from '#views/flow/sheet.ts'
import { expect, it } from 'vitest'
import { drawnChangeOf, markY } from './scene.ts'

it('draws all new instances as serving above the row that kills the old ones', () => {
  const document = { ...UPGRADE.scenario, untilMs: 55_000 }
  const run = { trace: traceOf(document), scenario: scenarioOf(document) }
  const sheet = flowSheetOf(run)
  const kill = sheet.rows.find(({ kind }) => kind === 'kill')
  const newTasks = historyOf(run).workload('/shop').tasks.slice(2)
  const tops = newTasks.map(({ id, launch }) => markY(sheet, drawnChangeOf(sheet, id, launch.service[0].ordinal)))
  expect(tops.map((top) => top < kill.top)).toEqual([true, true])
})
