import { expect, it } from 'vitest'
import { cluster, read, submit } from '#narration/chapters/chapters.fixture.ts'
import { keepsChanging } from './keepsChanging.ts'

const web = submit(3000, { id: '/web', cmd: 'serve' })

it.each([
  ['a settled cluster', [web], false],
  ['a crash loop beside a running app', [web, submit(4000, { id: '/crash', cmd: 'sleep 2; exit 1' })], true],
  ['an app that declines every offer', [submit(3000, { id: '/big', cmd: 'serve', cpus: 99 })], true],
  ['an app that finishes again and again', [submit(4000, { id: '/job', cmd: 'sleep 20' })], true],
])('says whether %s keeps changing', (_, actions, expected) => {
  const { trace, scenario } = read(cluster(actions))
  expect(keepsChanging({ trace, scenario, at: 40_000, ordinal: trace.ordinalAt(40_000) })).toBe(expected)
})
