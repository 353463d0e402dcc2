import { range } from 'd3'
import { expect, it } from 'vitest'
import { playground, submit, WEB } from '#views/contents/contents.fixture.ts'
import { historyOf } from '../history/history.ts'
import { diagnose } from './explain.ts'

function causesAt({ trace, scenario }, timesMs) {
  const found = timesMs.map((at) => diagnose({ trace, scenario, at, ordinal: trace.ordinalAt(at) }, { app: '/web' }))
  return [...new Set(found.map(({ why, facts }) => `${why} ${facts.how}`))]
}

it.each([200, 2000])(
  'does not say that rivals who answer in %i ms are holding their offers',
  { tags: 'long' },
  (callbackMs) => {
    const idle = range(7).map((n) => ({ id: `idle-${n}`, kind: 'batch', callbackMs, startAtMs: 10_000 }))
    const frameworks = [{ id: 'marathon', kind: 'marathon' }, ...idle]
    const base = { ...WEB, id: '/base', cpus: 2, constraints: [['hostname', 'UNIQUE']] }
    const run = playground([submit(base, 2000), submit(WEB, 20_000)], 45_000, { frameworks })
    expect(causesAt(run, range(38_000, 45_000, 150))).toEqual(['HeldByOthers passed'])
  },
)

it('does not blame a backoff for filters that are older', () => {
  const before = [submit(WEB, 5000), { atMs: 20_000, do: 'crashScheduler', framework: 'marathon' }]
  const task = historyOf(playground(before, 10_000)).workload('/web').tasks[0].id
  const after = [
    { atMs: 25_000, do: 'failTask', task },
    { atMs: 40_000, do: 'restartScheduler', framework: 'marathon' },
  ]
  expect(causesAt(playground([...before, ...after], 52_000), range(41_500, 51_000, 500))).toEqual(['Filtered revives'])
})
