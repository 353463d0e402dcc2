import { expect, it } from 'vitest'
import { actionsWithoutSubject } from './orphans.ts'

const kill = (task: string, framework = 'a') => ({ atMs: 9000, do: 'killTask', framework, task })
const KILLS = [kill('etl-0'), kill('etl-2'), kill('etl-3'), { atMs: 9000, do: 'failTask', task: 'etl-2' }]
const JOBS = {
  'a framework': (job) => ({ frameworks: [{ id: 'a', kind: 'batch', tasks: [job] }], actions: KILLS }),
  'an action': (job) => ({
    frameworks: [{ id: 'a', kind: 'batch' }],
    actions: [{ atMs: 1000, do: 'submitTasks', framework: 'a', tasks: [job] }, ...KILLS],
  }),
}

it.each(Object.keys(JOBS))(
  'a lower count of the job of %s leaves the actions on its last tasks without them',
  (kind) => {
    const withCount = (count: number | null) => ({ version: 1, agents: [], ...JOBS[kind]({ id: 'etl', count }) })
    expect(actionsWithoutSubject(withCount(3), withCount(2))).toEqual([KILLS[1], KILLS[3]])
    expect(actionsWithoutSubject(withCount(3), withCount(null))).toEqual([KILLS[0], KILLS[1], KILLS[3]])
    expect(actionsWithoutSubject(withCount(3), withCount(100_000))).toEqual([])
  },
)

it('another framework’s app or task with the same id does not stand in for a deleted one', () => {
  const submit = (framework: string) => ({ atMs: 1000, do: 'submitApp', framework, app: { id: '/web' } })
  const restart = (framework: string) => ({ atMs: 9000, do: 'restartApp', framework, app: '/web' })
  const later = [restart('m'), restart('n'), kill('/web', 'n'), kill('etl', 'a'), kill('etl', 'b')]
  const anyApp = { atMs: 9000, do: 'failLaunches', step: 'start', app: '/web' }
  const documentOf = (marathons: readonly string[], teams: readonly string[]) => ({
    version: 1,
    agents: [],
    frameworks: ['a', 'b'].map((id) => ({ id, kind: 'batch', tasks: teams.includes(id) ? [{ id: 'etl' }] : [] })),
    actions: [...marathons.map(submit), ...later, anyApp],
  })
  expect(actionsWithoutSubject(documentOf(['m', 'n'], ['a', 'b']), documentOf(['m'], ['a']))).toEqual([
    later[1],
    later[2],
    later[4],
  ])
})
