import { expect, it } from 'vitest'
import { act, cluster, read, submit } from '#narration/chapters/chapters.fixture.ts'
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

it.each([
  ['has an image too', { image: 'nginx' }, ['early nginx', 'late redis']],
  ['has no image', {}, ['late redis']],
  ['is in a group', { group: true }, ['late redis']],
])('gives a pull to its own task, if another framework’s task with that id %s', (_, early, expected) => {
  const batch = (id, startAtMs, fields) => ({
    id,
    kind: 'batch',
    startAtMs,
    tasks: [{ id: 'job', cpus: 1, mem: 64, runMs: 60_000, ...fields }],
  })
  const frameworks = [batch('early', 0, early), batch('late', 8000, { image: 'redis' })]
  const run = read({ ...cluster([], 45_000), agents, frameworks })
  const pulling = historyOf(run).downloadWaits.flatMap(({ tasks }) => tasks)
  expect(pulling.map(({ framework, image }) => `${framework} ${image}`)).toEqual(expected)
  const jobs = run.chapters.filter(({ id }) => id.startsWith('demand'))
  const rows = jobs.flatMap((chapter) => run.body(chapter).rows).filter(({ downloads }) => downloads)
  expect(rows.map(({ label }) => label.replaceAll('\u00a0', ' '))).toEqual(
    pulling.map(({ image }) => `n pulls ${image}: 30 s`),
  )
})
