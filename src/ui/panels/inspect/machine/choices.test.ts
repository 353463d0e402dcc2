import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { Story } from '#derive/trace.fixture.ts'
import { expect, it } from 'vitest'
import { groupMachineChoices, machineShortlist } from './choices.ts'

const words = makeWords('en', en)
const uuid = (n: number): string => `0000000${n}-0000-0000-0000-000000000000`

function cluster() {
  const story = new Story()
  const agents = [1, 2, 3, 4, 5, 6].map((n) => `node-${n}`)
  for (const id of ['allocator', 'master', 'crashed']) story.state(id, 'running')
  agents.forEach((agent, n) => {
    const task = `web.${uuid(n)}`
    const machines = [agent, `observer:${agent}`, `master/task:${task}`, `executor:${task}@${agent}`]
    for (const id of [...machines, `${agent}/executor:${task}`]) story.state(id, 'running')
  })
  const end = story.state('crashed', '', 'gone')
  const trace = story.into()
  return (shown: string) =>
    groupMachineChoices(words, machineShortlist(trace, new Set(agents), end, shown)).flatMap(({ choices }) => choices)
}

it('offers one live machine of each kind, the one that changed last', () => {
  const task = `web.${uuid(5)}`
  const onAgent = ['node-6', `node-6/executor:${task}`, `executor:${task}@node-6`]
  const ids = cluster()('master').map(({ id }) => id)
  expect(ids.toSorted()).toEqual(['master', 'allocator', `master/task:${task}`, ...onAgent].toSorted())
})

it('offers the other views of the shown task, and a few other tasks under distinct names', () => {
  const task = `web.${uuid(1)}`
  const choices = cluster()(`master/task:${task}`)
  const ids = choices.map(({ id }) => id)
  expect(ids).toEqual(expect.arrayContaining(['node-2', `node-2/executor:${task}`, `executor:${task}@node-2`]))
  expect(ids.filter((id) => id.startsWith('master/task:'))).toHaveLength(4)
  expect(new Set(choices.map(({ name }) => name)).size).toBe(choices.length)
})
