import { range } from 'd3'
import { expect, it } from 'vitest'
import { groupsWithRanges } from './targetRanges.ts'

function leavesOf(groups): string[] {
  const entries = groups.flatMap(({ items }) => items)
  expect(entries.length).toBeLessThanOrEqual(24)
  return entries.flatMap(({ label, submenu }) => (submenu ? leavesOf(submenu()) : label))
}

it.each([0, 9, 12, 13, 156, 157, 5000])('reaches each of %d hosts once, through short menus', (count) => {
  const names = range(count).map((n) => `a-${n}`)
  expect(leavesOf(groupsWithRanges(names, (part) => [{ items: part.map((label) => ({ label })) }]))).toEqual(names)
})
