// @module-tag long
/** The checks of a wait's facts accept the true ones in situations from public reports, and reject corrupted ones. */
import { readFileSync } from 'node:fs'
import { FULL_BUDGET } from '#analysis/why/budget.ts'
import { findFixes } from '#analysis/why/fixes.ts'
import { cluster, momentOf, submit } from '#analysis/why/incidents.fixture.ts'
import { AWAY } from '#analysis/why/retold/away.fixture.ts'
import { ROOM } from '#analysis/why/retold/capacity.fixture.ts'
import { LIFE } from '#analysis/why/retold/life.fixture.ts'
import { MIXED } from '#analysis/why/retold/mixed.fixture.ts'
import { OFFERS } from '#analysis/why/retold/offers.fixture.ts'
import { RARE_FACTS } from '#analysis/why/retold/rareFacts.fixture.ts'
import { SHAPES } from '#analysis/why/retold/shapes.fixture.ts'
import type { Retold } from '#analysis/why/retold/table.fixture.ts'
import { once } from '#base/once.ts'
import { describe, expect, it } from 'vitest'
import { diagnose, explain, pendingWorkloadOf } from '#facts/why/explain.ts'
import { historyOf } from '#facts/history/history.ts'
import { falseFields, uncaughtFields } from './fieldChecks.fixture.ts'
import { FORECAST_FACTS, futureOf } from './forecastFacts.fixture.ts'
import { WAIT_FACTS } from './waitFacts.fixture.ts'

function situationOf({ title, document: given, subject, at }: Retold) {
  const document = { ...given, untilMs: at * 1000 }
  const moment = momentOf(document, at * 1000)
  const asked = explain(moment, subject)
  const pending = pendingWorkloadOf(moment, subject)
  const id = 'app' in subject ? subject.app : (pending?.appState?.id ?? pending?.firstJobId ?? '')
  const framework = pending?.framework ?? historyOf(moment).workload(id)?.framework ?? 'marathon'
  const { workloads } = historyOf(moment)
  const own = workloads.filter((one) => one.framework === framework)
  const workload =
    own.find((one) => one.id === id) ??
    ('app' in subject ? undefined : own[0]) ??
    ({ id, framework, kind: 'app' } as const)
  const future = futureOf(moment.scenario, workload, asked)
  return { title, document, moment, asked, future, ...diagnose(moment, subject) }
}

function storedCase([title, app]: readonly string[]): Retold {
  const document = JSON.parse(
    readFileSync(new URL(`../../narration/chapters/__cases__/statements/${title}.json`, import.meta.url), 'utf8'),
  )
  return { title, document, subject: { app }, at: document.untilMs / 1000 } as Retold
}

const SEVERAL_INSTANCES = [
  ['second-host', '/web'],
  ['wrong-agent', '/web'],
  ['cut-off-count', '/web'],
  ['deleted-runs', 'lobby'],
].map(storedCase)

const situations = once(() =>
  [...SEVERAL_INSTANCES, ...ROOM, ...OFFERS, ...LIFE, ...AWAY, ...SHAPES, ...MIXED, ...RARE_FACTS].map(situationOf),
)

describe('the facts of a wait', () => {
  const samples = once(() =>
    situations().flatMap(({ title, why, facts, future, moment }) =>
      why ? { title, fact: facts, state: { world: future.worldAt(moment.at), why } } : [],
    ),
  )

  it('are true', () => {
    const problems = samples().flatMap(({ title, fact, state }) =>
      falseFields(WAIT_FACTS, fact, state).map((field) => `${title}: ${field} in ${state.why} ${JSON.stringify(fact)}`),
    )
    expect(problems).toEqual([])
  })

  it('each have a check that fails if they are corrupted', () => {
    expect(uncaughtFields(WAIT_FACTS, samples())).toEqual([])
  })
})

describe('the fields of a forecast', () => {
  const oneOfEachCause = () => {
    const ofApps = situations().filter(({ asked }) => 'app' in asked)
    return [...new Map(ofApps.map((one) => [`${one.why} ${one.facts.how}`, one])).values()]
  }
  const failingApps = () =>
    [
      ['check-passes', '/web', 'HTTP'],
      ['check-passes', '/web', 'MESOS_HTTP'],
      ['next-attempt', '/api'],
      ['fix-time', '/api'],
    ].map(([title, app, protocol]) => {
      const file = new URL(`../../analysis/why/__cases__/statements/${title}.json`, import.meta.url)
      const document = JSON.parse(readFileSync(file, 'utf8'))
      if (protocol) document.actions[0].app.healthChecks[0].protocol = protocol
      return situationOf({ title, document, subject: { app }, at: document.untilMs / 1000 } as Retold)
    })
  const budget = { ...FULL_BUDGET, maxRuns: 0, nextEvents: 3000 }
  const samples = once(() =>
    [...oneOfEachCause(), ...failingApps()].flatMap(({ title, document, moment, asked, future }) => {
      const { next } = findFixes(document, moment, asked, budget)
      return next ? { title, fact: next, state: future } : []
    }),
  )

  it('are true', () => {
    const problems = samples().flatMap(({ title, fact, state }) =>
      falseFields(FORECAST_FACTS, fact, state).map((field) => `${title}: ${field} in ${JSON.stringify(fact)}`),
    )
    expect(problems).toEqual([])
  })

  it('each have a check that fails if they are corrupted', () => {
    expect(samples().flatMap(({ fact }) => [fact.event, fact.outcome])).toEqual(
      expect.arrayContaining(['healthKill', 'retries']),
    )
    expect(uncaughtFields(FORECAST_FACTS, samples())).toEqual([])
  })

  it('do not accept the download of a later launch as the end of a lost one', () => {
    const lose = { atMs: 2000, do: 'loseNext', from: 'driver:marathon', to: 'master', name: 'ACCEPT' }
    const app = submit(3000, { id: '/web', container: { type: 'DOCKER', docker: { image: 'nginx' } } })
    const document = cluster([{ id: 'a', count: 2, resources: 'cpus:4;mem:4096', imagePullMs: 2000 }], [lose, app])
    const { moment, asked, future } = situationOf({ title: '', document, subject: { app: '/web' }, at: 40 } as Retold)
    const { next } = findFixes(document, moment, asked, { ...FULL_BUDGET, maxRuns: 0 })
    const eventAtMs = future.worldAt(next!.atMs - 1500).timerDueMs('imagePull')
    expect(falseFields(FORECAST_FACTS, next!, future)).toEqual([])
    expect(falseFields(FORECAST_FACTS, { ...next!, event: 'downloadEnds', eventAtMs }, future)).toEqual(['event'])
  })
})
