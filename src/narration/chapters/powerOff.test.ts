import { sampleProcess } from '#model/actions/samples.ts'
import { recordAt } from '#model/trace/decode.ts'
import { expect, it } from 'vitest'
import { historyOf } from '#facts/history/history.ts'
import { explain } from '#facts/why/explain.ts'
import { act, cluster, read, submit } from './chapters.fixture.ts'
import { summaryLines } from './summary.ts'

const agent = 'node'
const POD = {
  id: '/pod',
  containers: [{ name: 'a', resources: { cpus: 1, mem: 64 }, exec: { command: { shell: 'sleep 999' } } }],
}
const WORK = {
  app: submit(2000, { id: '/web' }),
  pod: act(2000, 'request', { method: 'POST', path: '/v2/pods', body: POD }),
  process: { atMs: 2000, do: 'submitProcess', framework: 'bcs', process: sampleProcess('game') },
}
const on = (atMs, name) => ({ atMs, do: name, agent })

function runOf(kind, actions, untilMs = 130_000) {
  const framework = kind === 'process' ? 'bcs' : 'marathon'
  const run = read({
    ...cluster([WORK[kind], ...actions], untilMs),
    agents: [{ id: agent, resources: 'cpus:4;mem:4096;disk:1000' }],
    frameworks: [{ id: framework, kind: framework }],
  })
  const records = Array.from({ length: run.trace.count }, (_, i) => recordAt(run.trace, i))
  return { run, records, history: historyOf(run), summary: summaryLines(run.overview, run.end, ' ').join('\n') }
}

it.each(Object.keys(WORK))('kills the %s at once, and the master notices only by its pings', (kind) => {
  const { records, history, summary } = runOf(kind, [on(30_000, 'powerOff')])
  expect(records.filter(({ type, at }) => type === 'exited' && at >= 30_000)).toEqual([])
  expect(history.tasks[0].steps.filter(({ atMs }) => atMs === 30_000)).toMatchObject([{ discrepancy: 'dead' }])
  const { steps } = history.component(agent)
  expect(steps.map(({ states }) => states.join())).toEqual(['down', 'down,unreachable'])
  expect(steps[1].atMs).toBeGreaterThanOrEqual(30_000 + 5 * 15_000)
  expect(summary).toMatch(/node loses power\. .*dies/)
})

it.each(Object.keys(WORK))('makes the restart a reboot, which reports the %s as ended', (kind) => {
  const { history, summary } = runOf(kind, [on(30_000, 'powerOff'), on(35_000, 'restartAgent')])
  expect(history.tasks[0].steps.at(-1).end).toMatchObject({
    cause: 'lost',
    message: expect.stringContaining('unknown container'),
  })
  expect(summary).toContain('node restarts after a reboot')
})

it.each(Object.keys(WORK))('is no crash loop of the %s, even if it happens twice', (kind) => {
  const reboot = (atMs) => [on(atMs, 'powerOff'), on(atMs + 5000, 'restartAgent')]
  const { run, history } = runOf(kind, [...reboot(30_000), ...reboot(90_000)], 105_000)
  const moment = { ...run, ordinal: run.trace.ordinalAt(104_000), at: 104_000 }
  expect(explain(moment, { app: history.workloads[0].id }).failures).toMatchObject({ count: 2, looping: false })
})

it('does not bring back a crash loop that was over', () => {
  const fail = (atMs) => ({ atMs, do: 'failTask', task: '/web' })
  const { run } = runOf('app', [fail(20_000), fail(30_000), on(100_000, 'powerOff')], 200_000)
  const isLoopingAt = (at) =>
    explain({ ...run, ordinal: run.trace.ordinalAt(at), at }, { app: '/web' }).failures.looping
  expect([31_000, 99_000, 199_000].map(isLoopingAt)).toEqual([true, false, false])
})

it('leaves its dead task out of the total of a later scale-down', () => {
  const app = { id: '/web', instances: 2, constraints: [['hostname', 'UNIQUE']] }
  const scale = { atMs: 150_000, do: 'scaleApp', framework: 'marathon', app: '/web', instances: 1 }
  const run = read(cluster([submit(5000, app), { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }, scale], 160_000))
  expect(JSON.stringify(run.body(run.chapters.at(-1)).rows.map(({ drawnLabel }) => drawnLabel))).toMatch(/1\sof\s2\s/)
})

it('reports the end of its tasks right after the reboot, also in a large cluster', { tags: 'long' }, () => {
  const pinned = submit(5000, { id: '/web', constraints: [['hostname', 'LIKE', agent]] })
  const resources = 'cpus:4;mem:4096'
  const run = read({
    ...cluster([pinned, on(20_000, 'powerOff'), on(120_000, 'restartAgent')], 130_000),
    agents: [
      { id: agent, resources },
      { id: 'idle', count: 100, resources },
    ],
  })
  const cursor = run.trace.ordinalAt(historyOf(run).tasks[0].steps.at(-1).atMs + 5)
  const reboot = run.overview.chaptersAt(cursor).find(({ fromMs }) => fromMs === 120_000)
  expect(reboot.title).toMatch(/had ended at 20\ss/)
})

it('is the reason that explain gives', () => {
  const { run } = runOf('app', [on(30_000, 'powerOff')], 50_000)
  const moment = { ...run, ordinal: run.trace.ordinalAt(40_000), at: 40_000 }
  expect(explain(moment, { app: '/web' })).toMatchObject({ why: 'Unreachable', facts: { how: 'poweredOff', agent } })
})

it('kills the tasks that outlived the agent process', () => {
  expect(runOf('app', [on(20_000, 'crashAgent'), on(30_000, 'powerOff')]).summary).toMatch(/loses power\. .*dies/)
})

it('leaves the next crash an ordinary one', () => {
  const names = ['powerOff', 'restartAgent', 'crashAgent', 'restartAgent']
  const { history, summary } = runOf(
    'app',
    names.map((name, n) => on(20_000 + 25_000 * n, name)),
  )
  expect(summary).toContain('The master loses its connection to node')
  expect(history.tasks.map(({ steps }) => steps.at(-1).state)).toEqual(['ended', 'running'])
})

it('is refused before the start and without power, as is the start of a daemon', () => {
  const actions = [on(0, 'powerOff'), on(9000, 'powerOff'), on(9001, 'powerOff'), on(9002, 'restartDaemon')]
  const refusals = runOf('process', actions, 10_000).records.flatMap(({ impossible }) => impossible ?? [])
  expect(refusals).toEqual(['node has not started yet', 'node is powered off', 'node is powered off'])
})
