import { wordsFor } from '#content/locales/allLanguages.ts'
import { gameProcess } from '#content/scenarios/bcs.ts'
import { EXECUTORS } from '#features/lessons/content/lessons/executors.ts'
import { traceOf } from '#features/lessons/content/lessons/runs.fixture.ts'
import { findDifference } from '#features/lessons/narration/unaskedChanges.ts'
import { withAction } from '#model/scenario/edit.ts'
import { expect, it } from 'vitest'
import { nearMissText } from './nearMissText.ts'

const words = wordsFor('en')

it('names the checkbox that the learner forgot in lesson 6', () => {
  const { task } = EXECUTORS.parts[5]
  const { killPolicy: _, ...process } = gameProcess({})
  const trace = traceOf({ ...withAction(EXECUTORS.scenario, { ...task.solution, process, atMs: 7000 }), untilMs: 7100 })
  const ordinal = [...Array(trace.count).keys()].findLast((i) => trace.typeOf(i) === 'action')
  expect(nearMissText(words, findDifference(trace, ordinal, task))).toContain('tick “Ignores its stop command')
})

it.each([
  ['force', 'tick “Override a deployment'],
  ['process.metadata.name', '“Name”'],
  ['app.cmd', '“Command”'],
  ['app.upgradeStrategy.minimumHealthCapacity', 'You did not set “Minimum health capacity”'],
  ['app.container.docker.image', '“Docker image”'],
  ['app.unreachableStrategy.inactiveAfterSeconds', '“Wait if unreachable'],
  ['healthChecks', '“Health check”'],
  ['portDefinitions', '“Ports'],
  ['instances', '“Instances”'],
])('calls %s by its label', (key, text) => {
  expect(nearMissText(words, { is: 'value', key, given: '""', asked: 'true' })).toContain(text)
})
