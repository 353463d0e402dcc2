import { expect, it } from 'vitest'
import { appsAt } from '#facts/trace/seriesIndex.ts'
import { waitCauseAt } from '#facts/waits/waits.ts'
import { appStateAt, classifyAppStatus } from '#facts/why/appState.ts'
import { simulate } from '#sim/simulate.ts'
import { historyOf } from '#facts/history/history.ts'
import { EMPTY_CLUSTER } from '../marathon/answer.ts'
import { parseScenario } from '../scenario/parse.ts'
import { DCOS_CLUSTER, DCOS_FEATURES, DCOS_ROLE } from './dcos.ts'
import { FORTY } from './fortyApps.fixture.ts'
import { type RecognisedFile, recogniseText } from './recognise.ts'
import { submitsOf, withSubmits } from './submits.ts'
import { validateAppsText } from './validateApps.ts'
import { Notes } from './note.ts'

function filesOf(texts: Readonly<Record<string, string>>): readonly RecognisedFile[] {
  return Object.entries(texts).map(([name, text]) => ({ name, found: recogniseText(text) }))
}

it('forty files of apps run in the DC/OS cluster, wait for a reason, or are refused with advice', () => {
  const { run, wait, refused } = FORTY
  expect(Object.keys({ ...run, ...wait, ...refused }).length).toBeGreaterThanOrEqual(39)
  const submits = submitsOf([...filesOf(run), ...filesOf(wait)], new Notes())
  const scenario = parseScenario({ ...withSubmits(DCOS_CLUSTER, submits), untilMs: 90_000 })
  if (!scenario.ok) throw new Error(JSON.stringify(scenario.error))
  const { trace } = simulate(scenario.value)
  const moment = { trace, scenario: scenario.value, at: 90_000, ordinal: trace.count - 1 }
  const apps = appsAt(trace, moment.ordinal)
  const waiting = apps.filter((app) => !['runs', 'stopped'].includes(classifyAppStatus(appStateAt(moment, app))))
  const reasons = waiting.map(({ point: { id } }) => [id, waitCauseAt(moment, historyOf(moment).workload(id))?.why])
  expect(Object.fromEntries(reasons)).toEqual({
    '/crowded': 'UnfulfilledConstraint',
    '/huge': 'InsufficientCpus',
    '/ml/train': 'InsufficientGpus',
  })
  expect(apps.length - waiting.length).toBeGreaterThanOrEqual(34)

  const cluster = { ...EMPTY_CLUSTER, defaultRole: DCOS_ROLE, features: new Set(DCOS_FEATURES) }
  for (const text of Object.values(refused)) {
    const { problems, apps } = validateAppsText(text, cluster)
    expect([...problems, ...apps.flatMap((app) => app.problems)][0]?.advice).toBeTruthy()
  }
}, 20_000)
