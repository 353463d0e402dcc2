import { runOf } from '#content/scenarios/golden.fixture.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { appSeries, type AppPoint } from '#model/trace/series.ts'
import { expect, it } from 'vitest'
import { appAt, appDefinitionAt, servingCountsAt } from './seriesIndex.ts'

it('reads wanted and serving instances as in the parsed point, until the app is gone', () => {
  const app = { id: '/web', cmd: 'sleep 60', cpus: 0.1, mem: 32, instances: 1, labels: { note: '"wanted":9,' } }
  const document: ScenarioDocument = {
    ...FIRST_APP,
    actions: [
      { atMs: 3000, do: 'submitApp', framework: 'marathon', app },
      { atMs: 20_000, do: 'destroyApp', framework: 'marathon', app: '/web' },
    ],
    untilMs: 40_000,
  }
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error('the scenario is valid')
  const trace = runOf(parsed.value)
  const series = trace.series.get(appSeries('marathon', '/web'))
  if (!series) throw new Error('the app has a timeline')
  const whole = series.timesMs.map((_, k) => {
    const { wanted = 0, serving, gone } = (trace.pointBody(series, k) ?? { gone: true }) as Partial<AppPoint>
    return gone === true ? null : { wanted, serving }
  })
  expect(whole).toContainEqual({ wanted: 1, serving: 1 })
  expect(series.timesMs.map((_, k) => servingCountsAt(trace, series, k))).toEqual(whole)
})

it('reads the same definition alone as with the whole app, at every record', () => {
  const app = { id: '/web', cmd: 'sleep 600', cpus: 1 }
  const actions = [
    { atMs: 3000, do: 'submitApp', app },
    { atMs: 10_000, do: 'updateApp', app: { ...app, cpus: 2 } },
    { atMs: 20_000, do: 'destroyApp', app: '/web' },
  ].map((action) => ({ ...action, framework: 'marathon' }))
  const trace = runOf(parseScenario({ ...FIRST_APP, actions, untilMs: 40_000 }).value)
  const alone = Array.from({ length: trace.count }, (_, k) => appDefinitionAt(trace, 'marathon', '/web', k))
  expect([2000, 9000, 19_000].map((ms) => alone[trace.ordinalAt(ms)]?.cpus)).toEqual([undefined, 1, 2])
  expect(alone).toEqual(alone.map((_, k) => appAt(trace, 'marathon', '/web', k)?.point.app))
})
