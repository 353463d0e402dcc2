import { expect, it } from 'vitest'
import { act, cluster, read, submit } from '#narration/chapters/chapters.fixture.ts'
import { diagnoseWorkload, explain } from '../why/explain.ts'
import { historyOf } from '../history/history.ts'
import { timelineOf } from './timeline.ts'
import { savedRun, savedRunNames } from '#verification/truth/seeds.fixture.ts'
import { stretchesOf } from './waits.ts'

function runOf(document) {
  const { trace, scenario, end } = read(document)
  const momentAt = (at) => ({ trace, scenario, at, ordinal: trace.ordinalAt(at) })
  return { momentAt, end: momentAt(trace.at[end]), workloads: historyOf({ trace, scenario }).workloads }
}

it('a cluster is not called full before it is', () => {
  const { end, momentAt, workloads } = runOf('two-frameworks')
  for (const [k, workload] of workloads.entries()) {
    const { fromMs } = stretchesOf(end, workload).find(({ step }) => step.why === 'ClusterFull')
    expect(fromMs).toBeGreaterThan(3000)
    expect(diagnoseWorkload(momentAt(fromMs), workload).why).toBe('ClusterFull')
    expect(timelineOf(end).workloads[k].waits.at(-1)).toMatchObject({ why: 'ClusterFull', fromMs })
  }
})

it('a pull keeps its cause once it is over', () => {
  const { end, momentAt, workloads } = runOf(
    cluster([submit(2000, { id: '/web', container: { type: 'DOCKER', docker: { image: 'nginx' } } })]),
  )
  for (const cursor of [momentAt(9000), end]) {
    const causeAt = (ms) => stretchesOf(cursor, workloads[0]).findLast(({ fromMs }) => fromMs <= ms).step.why
    expect([causeAt(3000), causeAt(8000)]).toEqual(['OffersSuppressed', 'Pulling'])
  }
})

it.each(savedRunNames('waits'))('the timeline and explain agree to the millisecond: %s', { tags: 'long' }, (name) => {
  const { end, momentAt, workloads } = runOf(savedRun(name).document)
  for (const workload of workloads)
    for (const { step, fromMs, toMs } of stretchesOf(end, workload).filter((span) => span.step.why))
      for (const ms of [fromMs, Math.max(fromMs, toMs - 1)])
        expect(diagnoseWorkload(momentAt(ms), workload).why).toBe(step.why)
  const apps = timelineOf(end).workloads.filter(({ kind, waits }) => kind === 'app' && waits.length > 0)
  expect(apps).not.toEqual([])
  for (const { id, waits } of apps)
    for (const { fromMs, toMs } of waits.filter((wait, k) => waits[k - 1]?.toMs !== wait.fromMs))
      expect(explain(momentAt(toMs - 100), { app: id }).since).toBe(fromMs)
})

it('old instances are blamed only from the update on', () => {
  const app = submit(2000, { id: '/web', cpus: 3, instances: 4 })
  const { end, workloads } = runOf(
    cluster([app, act(30_000, 'updateApp', { app: { id: '/web', mem: 64 }, force: true })], 50_000),
  )
  const waitAt = (ms) => stretchesOf(end, workloads[0]).findLast(({ fromMs }) => fromMs <= ms).step
  expect([20_000, 45_000].map(waitAt).map(({ why, facts }) => [why, 'oldOn' in facts])).toEqual([
    ['InsufficientCpus', false],
    ['InsufficientCpus', true],
  ])
})
