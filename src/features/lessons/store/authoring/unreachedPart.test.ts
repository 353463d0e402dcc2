import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { LOST_AND_FOUND } from '#features/lessons/content/lessons/lost-and-found.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { movePart, withPart } from './lessonEdits.ts'
import { findUnreachedPart } from './unreachedPart.ts'

const run = async (document) => simulate(parseScenario(document).value, {}).trace
const COPY = { ...LOST_AND_FOUND, id: undefined }
const TASK_PART = COPY.parts.findIndex(({ task }) => task)
const NEVER = { moment: { type: 'broken' } }
const lessonOf = (parts, untilMs = null) => ({ ...COPY, scenario: { ...FIRST_APP, untilMs }, parts })

it('accepts a lesson that can be finished', async () => {
  expect(await findUnreachedPart(COPY, run)).toBeNull()
})

it('names the part that waits for a removed task', async () => {
  expect(await findUnreachedPart(withPart(COPY, TASK_PART, { task: undefined }), run)).toBe(TASK_PART + 1)
})

it('names a part that was moved before the task that leads to it', async () => {
  expect(await findUnreachedPart(movePart(COPY, TASK_PART + 1, -1), run)).toBe(TASK_PART)
})

it('respects the end of the scenario, and waits for a long delay', async () => {
  const parts = [{ moment: { afterMs: 1_300_000 } }, { moment: { type: 'sent' } }]
  expect(await findUnreachedPart(lessonOf(parts), run)).toBeNull()
  expect(await findUnreachedPart(lessonOf(parts, 5000), run)).toBe(1)
})

it('blames no part after a goal, or if the simulation fails', async () => {
  expect(await findUnreachedPart(lessonOf([{ goal: { conditions: [] } }, NEVER]), run)).toBeNull()
  expect(await findUnreachedPart(lessonOf([NEVER]), async () => null)).toBeNull()
})
