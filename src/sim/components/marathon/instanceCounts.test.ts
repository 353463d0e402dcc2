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
  healthChecks: [{ protocol: 'HTTP', intervalSeconds: 3, timeoutSeconds: 1 }],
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
])('the counts of an app with %s equal those of its listed instances', (_, checks) => {
  const { points } = pointsOf({ instances: 6, ...checks })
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
  expect(points.at(-1)).toMatchObject({ running: 6, serving: 6, queued: 0 })
})

it('a large app has its list of instances at every point, but stores it only when it changes', () => {
  const { trace, series, points } = pointsOf({ instances: 130 })
  const lengths = points.map(({ tasks, tasksOmitted }) => tasks.length - Math.min(100, tasks.length + tasksOmitted))
  expect(new Set(lengths)).toEqual(new Set([0]))
  const launched = points.findIndex(({ running }) => running === 130)
  const { tasks } = points[launched]
  expect(new Set(tasks.map(({ condition }) => condition))).toEqual(new Set(['Running']))
  expect(appTask(trace, series, launched, tasks[7].id)).toEqual(tasks[7])
  expect(trace.series.get('instances/marathon//web').points.length).toBeLessThan(0.8 * points.length)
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
