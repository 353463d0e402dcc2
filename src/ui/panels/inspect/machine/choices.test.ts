import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { Story } from '#facts/trace/trace.fixture.ts'
import { expect, it } from 'vitest'
import { allMachineChoices } from './choices.ts'

it('lists the live machines by component, under distinct names', () => {
  const story = new Story()
  const tasks = [1, 2].map((n) => `master/task:web.0000000${n}-0000-0000-0000-000000000000`)
  for (const id of ['allocator', 'master', 'crashed', 'node', 'observer:node', ...tasks]) story.state(id, 'running')
  const end = story.state('crashed', '', 'gone')
  const groups = allMachineChoices(makeWords('en', en), story.into(), end)
  expect(groups.map(({ component, choices }) => [component, choices.map(({ id }) => id).toSorted()])).toEqual([
    ['master', ['allocator', 'master', ...tasks, 'observer:node']],
    ['node', ['node']],
  ])
  expect(new Set(groups[0].choices.map(({ name }) => name)).size).toBe(5)
})
