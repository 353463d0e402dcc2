import { BUILT_IN } from '#content/scenarios/index.ts'
import { savedRun } from '#verification/truth/seeds.fixture.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { appDocument, readAppSummary, appTask } from './appPoints.ts'
import { RECORD } from './records.ts'

const SCENARIOS = {
  Marathon: savedRun('other/apps-and-changes').scenario,
  BCS: parseScenario(BUILT_IN.find(({ id }) => id === 'bcs-stop').document).value,
}

describe.each(Object.entries(SCENARIOS))('in a run of %s', (_name, scenario) => {
  const { trace } = simulate(scenario)

  it('the parts of every point of an app equal those of its whole body', () => {
    const apps = [...trace.series.values()].filter(({ name }) => name.startsWith('app/'))
    const points = apps.flatMap((series) => series.timesMs.map((_, k) => ({ series, k })))
    expect(points.length).toBeGreaterThan(3)
    for (const { series, k } of points) {
      const body = trace.pointBody(series, k)
      const { funnel: _a, funnelLastOffers: _b, offers: _c, tasksOmitted: _d, failures: _e, ...rest } = body ?? {}
      const { tasks = [], app, outdated: _f, placedOn: _g, ...head } = rest
      expect(readAppSummary(trace, series, k)).toEqual(body && head)
      expect(appDocument(trace, series, k)).toEqual(app)
      expect(tasks.map(({ id }) => appTask(trace, series, k, id))).toEqual(tasks)
    }
  })

  it('the members of records equal those of their whole bodies', () => {
    for (let i = 0; i < trace.count; i += 1) {
      if (trace.type[i] === RECORD.task)
        expect({ seenBy: trace.seenBy(i), reason: trace.bodyString(i, 'reason') ?? null }).toEqual(trace.body(i))
    }
  })
})
