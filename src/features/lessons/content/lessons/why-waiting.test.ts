import { expect, it } from 'vitest'
import { waitingAt } from '#narration/cluster/waiting.ts'
import { read } from '#narration/chapters/chapters.fixture.ts'
import { findDifference } from '#features/lessons/narration/unaskedChanges.ts'
import { withAction } from '#model/scenario/edit.ts'
import { played } from './runs.fixture.ts'
import { WHY_WAITING } from './why-waiting.ts'

const [REDUCE, SCALE] = WHY_WAITING.parts.flatMap(({ task }) => task ?? [])

function runWith(action: object) {
  return read({ ...withAction(WHY_WAITING.scenario, { ...action, atMs: 20_000 }), untilMs: 30_000 })
}

it.each([1, 2, 3, 4])('ends with the launch below the teardown, if the learner chose %i CPUs', async (cpus) => {
  const lesson = structuredClone(WHY_WAITING)
  lesson.parts[2].task.solution.app.cpus = cpus
  const { document, partPositions } = await played(lesson)
  const { ordinal } = partPositions.at(-1).stop
  const { overview, body } = read({ ...document, untilMs: 90_000 })
  const labels = overview
    .chaptersAt(ordinal)
    .flatMap((chapter) => body(chapter, ordinal).rows.map(({ label }) => label))
  const teardown = labels.findIndex((label) => label.includes('torn down'))
  expect(labels.slice(teardown).join()).toMatch(/torn down.*launch \/web/)
})

it.each([
  [{ instances: 2 }, SCALE, { is: 'value', key: 'instances', given: '2', asked: '3' }],
  [{ app: { id: '/web', cpus: 5 } }, REDUCE, { is: 'tooLarge' }],
  [{ app: { id: '/web', cpus: 2, mem: 64 } }, REDUCE, { is: 'unasked', key: 'mem' }],
])('names what is wrong with %j', (keys, task, difference) => {
  const { trace } = runWith({ ...task.solution, ...keys })
  const ordinal = [...Array(trace.count).keys()].findLast((i) => trace.typeOf(i) === 'action')
  expect(findDifference(trace, ordinal, task)).toEqual(difference)
})

it('counts the old version’s waiting instance separately after an update that does not help', () => {
  const { trace, scenario, end } = runWith({ ...REDUCE.solution, app: { id: '/web', mem: 64 } })
  const { shown } = waitingAt({ trace, scenario, ordinal: end, at: 30_000 }, 5)
  expect(shown).toMatchObject([{ count: 2, oldCount: 1, need: { mem: 64 } }])
})
