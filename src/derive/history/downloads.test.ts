import { expect, it } from 'vitest'
import { act, cluster, read, submit } from '../overview/chapters.fixture.ts'
import { spanOfDownload } from './downloads.ts'
import { historyOf } from './history.ts'

const container = { type: 'DOCKER', docker: { image: 'nginx' } }
const agents = [{ id: 'n', resources: 'cpus:4;mem:4096', imagePullMs: [30_000, 30_000] }]
const runOf = (...actions: readonly object[]) => read({ ...cluster(actions, 45_000), agents })

it.each([
  ['a further instance', act(20_000, 'scaleApp', { app: '/a', instances: 2, force: true })],
  ['another app', submit(20_000, { id: '/b', container })],
])('records one pull when %s joins it, and each row gives its whole length', (_, action) => {
  const run = runOf(submit(5000, { id: '/a', container }), action)
  const history = historyOf(run)
  const [first, second] = history.tasks.flatMap((task) => history.downloadWaitsOf(task))
  expect(second.download).toBe(first.download)
  const lengthAt = (at: number) => {
    const { fromMs, toMs, isOver } = spanOfDownload(first.download, { at, ordinal: run.trace.ordinalAt(at) })
    return [toMs - fromMs, isOver]
  }
  expect(lengthAt(first.start.atMs + 10_000)).toEqual([10_000, false])
  expect(lengthAt(45_000)).toEqual([30_000, true])
  const pulls = run.body(run.chapters.at(-1)).rows.filter(({ downloads }) => downloads)
  expect(pulls.map(({ label }) => label.replaceAll('\u00a0', ' '))).toEqual(['n pulls nginx: 30 s'])
})
