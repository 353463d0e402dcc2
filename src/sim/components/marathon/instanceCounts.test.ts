import { expect, it } from 'vitest'
import { parseScenario } from '#model/scenario/parse.ts'
import { appTask, readAppPoint } from '#model/trace/appPoints.ts'
import { simulate } from '../../simulate.ts'

const READY = {
  portDefinitions: [{ port: 0, name: 'http' }],
  readinessChecks: [{ portName: 'http', intervalSeconds: 2, timeoutSeconds: 1 }],
}
const HEALTH = {
  portDefinitions: [{ port: 0 }],
  healthChecks: [{ protocol: 'HTTP', portIndex: 0, intervalSeconds: 3, timeoutSeconds: 1 }],
}

function pointsOf(app: object) {
  const framework = 'marathon'
  const { value } = parseScenario({
    version: 1,
    agents: [{ id: 'agent', count: 4, resources: 'cpus:8;mem:8192;ports:[31000-32000]' }],
    frameworks: [{ id: framework, kind: framework }],
    actions: [
      { atMs: 5000, do: 'submitApp', framework, app: { id: '/web', cmd: 'serve', cpus: 0.1, mem: 32, ...app } },
      { atMs: 50_000, do: 'updateApp', framework, app: { id: '/web', cmd: 'serve2' } },
      { atMs: 90_000, do: 'powerOff', agent: 'agent-1' },
    ],
    untilMs: 220_000,
  })
  const { trace } = simulate(value)
  const series = trace.series.get('app/marathon//web')
  return { trace, series, points: series.points.map((_, k) => readAppPoint(trace, series, k)) }
}

it.each([
  ['no check', {}],
  ['a readiness check', READY],
  ['a health check', HEALTH],
  ['130 instances', { instances: 130 }],
])('the counts of an app with %s equal those of its listed instances', { tags: 'long' }, (_, checks) => {
  const app = { instances: 6, ...checks }
  const { points } = pointsOf(app)
  for (const { tasks, running, healthy, serving, queued } of points) {
    const runs = tasks.filter(({ condition }) => condition === 'Running')
    expect({ running, healthy, serving, queued }).toEqual({
      running: runs.length,
      healthy: runs.filter((task) => task.healthy).length,
      serving: runs.filter(({ leaves, lacks }) => !leaves && !lacks).length,
      queued: tasks.filter(
        ({ condition, leaves }) => condition === 'Provisioned' || (condition === 'Scheduled' && !leaves),
      ).length,
    })
  }
  expect(points.at(-1)).toMatchObject({ running: app.instances, serving: app.instances, queued: 0 })
})

it('a large app has its list of instances at every point, but stores only the changes', { tags: 'long' }, () => {
  const { trace, series, points } = pointsOf({ instances: 130 })
  const launched = points.findIndex(({ running }) => running === 130)
  const { tasks } = points[launched]
  expect(tasks).toHaveLength(130)
  expect(new Set(tasks.map(({ condition }) => condition))).toEqual(new Set(['Running']))
  expect(appTask(trace, series, launched, tasks[127].id)).toEqual(tasks[127])
  // Scheduled, provisioned, starting and running, after the point that begins the log.
  const log = trace.series.get('instances/marathon//web')
  expect(log.ordinals.filter((ordinal) => ordinal <= series.ordinals[launched])).toHaveLength(1 + 4 * 130)
  for (let k = points.length - 1; k >= 0; k -= 37) expect(readAppPoint(trace, series, k)).toEqual(points[k])
})

it('an app that many agents refuse has the newest offer of each at every point', () => {
  const { value } = parseScenario({
    version: 1,
    agents: [{ id: 'agent', count: 30, resources: 'cpus:1;mem:1024' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 5000, do: 'submitApp', framework: 'marathon', app: { id: '/big', cmd: 'serve', cpus: 2 } }],
    untilMs: 140_000,
  })
  const { trace } = simulate(value)
  const series = trace.series.get('app/marathon//big')
  const lists = series.points.map((_, k) => readAppPoint(trace, series, k).offers ?? [])
  const agents = value.agents.map(({ id }) => id).sort()
  expect(lists.at(-1).map(({ agent }) => agent)).toEqual(agents)
  expect(lists.at(-1).every(({ at }) => at > 100_000)).toBe(true)
  for (const [k, offers] of lists.entries()) expect(offers.filter(({ at }) => at > series.timesMs[k])).toEqual([])
  const log = trace.series.get('unused/marathon//big')
  const logged = log.points.map((_, k) => trace.pointText(log, k))
  expect(logged).toEqual([...new Set(logged)])
})
