import { bcsCluster, gameProcess } from '#content/scenarios/bcs.ts'
import { expect, it } from 'vitest'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { shownStepOf } from './launchStep.ts'

it('numbers the updates of a launch in BCS, but not its periodic reports', () => {
  const actions = [{ atMs: 10_000, do: 'submitProcess', framework: 'bcs', process: gameProcess() }]
  const { trace } = overviewOfRun({ ...bcsCluster({ checkPhaseMs: 700 }), actions, untilMs: 80_000 })
  const updates = [...Array(trace.count).keys()].filter((i) => trace.typeOf(i) === 'sent' && trace.stepOf(i) >= 9)
  expect(updates.map((sent) => shownStepOf(trace, sent))).toEqual([9, 10, 11, 9, 10, 11, 0, 0, 0, 0, 0, 0])
})
