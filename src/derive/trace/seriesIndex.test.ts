import { runOf } from '#content/scenarios/golden.fixture.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { appSeries, type AppPoint } from '#model/trace/series.ts'
import { expect, it } from 'vitest'
import { servingCountsAt } from './seriesIndex.ts'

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
