import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { queryMatcher } from './select.ts'
import { findFirstRecordWhere } from './until.ts'

const submit = (id: string, atMs: number) => ({
  atMs,
  do: 'submitApp',
  framework: 'marathon',
  app: { id, cmd: 'sleep 99' },
})

const scenario = parseScenario({
  version: 1,
  agents: [{ id: 'agent', resources: 'cpus:8;mem:8192;ports:[31000-32000]' }],
  frameworks: [
    { id: 'marathon', kind: 'marathon' },
    { id: 'batch', kind: 'batch', tasks: [{ id: 'job', count: 2, atMs: 40_000 }] },
  ],
  actions: [submit('/shop/web', 2000), submit('/web.v2', 2000), submit('/web', 30_000)],
}).value
const { trace } = simulate(scenario)
const run = { trace, scenario }

const tasksOf = (ordinals: readonly number[]) => [
  ...new Set(ordinals.map((i) => trace.text(trace.to[i]).replace(/\.instance-.*/, ''))),
]

const selectRecords = (run, query) => [...Array(run.trace.count).keys()].filter(queryMatcher(run, query))

describe('workloads with similar ids', () => {
  it.each([
    ['/web', ['web']],
    ['/shop/web', ['shop_web']],
    ['/web.v2', ['web.v2']],
    ['job', ['job-0', 'job-1']],
    ['/we', []],
  ])('are told apart by the search and by "Run until": %s', (app, tasks) => {
    expect(tasksOf(selectRecords(run, { app, types: ['task'] }))).toEqual(tasks)
    const first = findFirstRecordWhere(run, { kind: 'running', what: app }, [0, Infinity])
    expect(tasksOf(first < 0 ? [] : [first])).toEqual(tasks.slice(0, 1).map(() => expect.toBeOneOf(tasks)))
  })

  it('have no message before their submission', () => {
    const [first] = selectRecords(run, { app: '/web' })
    expect(trace.at[first]).toBe(30_000)
  })

  it('all count if "Run until" names none, and a task can be named', () => {
    const until = (what: string | null) => findFirstRecordWhere(run, { kind: 'running', what }, [0, Infinity])
    expect(until(null)).toBe(Math.min(until('/shop/web'), until('/web.v2')))
    expect(tasksOf([until('job-1')])).toEqual(['job-1'])
  })
})
