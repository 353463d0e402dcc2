import { expect, it } from 'vitest'
import { cluster, read, submit } from '#narration/chapters/chapters.fixture.ts'
import { explain } from './explain.ts'

it.each([
  ['sleep 1000', 'failTask', false],
  ['sleep 1000; exit 1', 'failTask', false],
  ['sleep 1000; exit 137', 'exceedMemory', false],
  ['sleep 12; exit 1', null, true],
  ['sleep 12; exit 137', null, true],
])('only a program that ends by itself is called broken: %s, %s', (cmd, action, broken) => {
  const faults = action ? [{ atMs: 10_000, do: action, task: '/web' }] : []
  const run = read(cluster([submit(5000, { id: '/web', cmd }), ...faults], 21_000))
  const { failures } = explain({ ...run, ordinal: run.end, at: 21_000 }, { app: '/web' })
  expect(failures).toMatchObject({ count: 1, broken })
})
