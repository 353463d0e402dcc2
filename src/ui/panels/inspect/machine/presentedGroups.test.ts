import { expect, it } from 'vitest'
import { presentedGroups } from './presentedGroups.ts'

const line = (kind: string, isLit = false) => ({ id: kind, kind, stops: [{ isLit }] })
const kindsShown = (groups, subjects = []) =>
  presentedGroups(
    groups.map((lines) => ({ lines })),
    { machines: [{ kind: 'task' }] },
    { lane: null, lines: subjects },
  ).map(({ lines }) => lines.map(({ kind }) => kind))

it('presents the main machines, the lit ones and a lesson’s subjects, in their usual order', () => {
  const groups = [[line('allocator'), line('task'), line('offer', true)], [line('updates')]]
  expect(kindsShown(groups)).toEqual([['task', 'offer']])
  expect(kindsShown(groups, ['updates'])).toEqual([['task', 'offer'], ['updates']])
})

it('drops a main machine rather than a lit one', () => {
  const lit = [...'abcdefghi']
  expect(kindsShown([[line('task')], lit.map((kind) => line(kind, true))])).toEqual([lit])
})
