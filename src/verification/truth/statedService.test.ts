// @module-tag long
/**
 * Crosses deployments with two faults and their repairs. The app has no checks, so an instance serves exactly while
 * its process lives, and every stated figure can be counted from the processes of a new run.
 */
import { FULL_BUDGET } from '#analysis/why/budget.ts'
import { findFixes } from '#analysis/why/fixes.ts'
import { cluster, momentOf, submit } from '#analysis/why/incidents.fixture.ts'
import { withoutActionsAfter } from '#analysis/why/laterActions.ts'
import { act, agents, ask } from '#analysis/why/retold/table.fixture.ts'
import { makeRng, nextInt } from '#base/rng.ts'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { historyOf } from '#derive/history/history.ts'
import { lostPeriods } from '#derive/history/lostPeriods.ts'
import { priceText } from '#derive/text/fixText.ts'
import { nextText, withoutFixText } from '#derive/text/nextText.ts'
import { serviceClause } from '#derive/text/serviceText.ts'
import { explain } from '#derive/why/explain.ts'
import { applyPatch } from '#model/patch.ts'
import { min, sort, sum } from 'd3'
import { expect, it } from 'vitest'
import { pick } from '../fuzz/cluster.ts'
import { HAS_DEFAULT_SEEDS, seeds } from './seeds.fixture.ts'

const WORDS = wordsFor('en', 'chapters')
const BUDGET = { ...FULL_BUDGET, maxRuns: 3, horizonMs: 60_000, nextEvents: 30_000 }
const QUESTION_MS = 31_000
const AHEAD_MS = 900_000
const END_MS = QUESTION_MS + AHEAD_MS + BUDGET.horizonMs

const update = (more: object) => ask(30_000, 'updateApp', { app: { id: '/web', instances: 5, ...more } })
const stopsFirst = (minimumHealthCapacity: number) => ({
  upgradeStrategy: { minimumHealthCapacity, maximumOverCapacity: 0 },
})
/** Only four instances fit, so the app is waiting at the question. */
const DEPLOYMENTS = [
  ask(30_000, 'scaleApp', { app: '/web', instances: 5 }),
  update({ cmd: 'serve 2', ...stopsFirst(0.5) }),
  update({ cmd: 'sleep 200; exit 1', ...stopsFirst(0) }),
  update({ cpus: 2 }),
]
const FAULTS = [
  (agent) => ['powerOff', 'restartAgent', { agent }],
  (agent) => ['cutLink', 'healLink', { between: [agent, 'master'] }],
  (agent) => ['drainAgent', 'reactivateAgent', { agent }],
  (agent) => ['crashAgent', 'restartAgent', { agent }],
  () => ['crashScheduler', 'restartScheduler', { framework: 'marathon' }],
]

/** 20 consecutive seeds have each pair of a deployment and a first fault. The second fault hits the other agent. */
function drawRun(seed: number) {
  const rng = makeRng(seed, 'stated service')
  const actions = [submit(2000, { id: '/web', cmd: 'serve', cpus: 1, instances: 3 }), DEPLOYMENTS[seed % 4]]
  const faults = [FAULTS[seed % 5]('n-1'), pick(rng, FAULTS.slice(0, 4))('n-2')]
  for (const [fault, repair, target] of faults) {
    const lastsMs = pick(rng, [10_000, 100_000, 300_000, null])
    const atMs = QUESTION_MS + nextInt(rng, 1000, AHEAD_MS - (lastsMs ?? 0))
    actions.push(act(atMs, fault, target))
    if (lastsMs) actions.push(act(atMs + lastsMs, repair, target))
  }
  const inOrder = sort(actions, ({ atMs }) => atMs)
  return cluster([agents(2, 'cpus:2;mem:4096;disk:1000')], inOrder, { seed, untilMs: END_MS })
}

/** The figures from the first drop after `afterMs` until `toMs`, or null. A deleted app counts as still wanted. */
function countProcesses(document, afterMs: number, toMs: number) {
  const app = historyOf(momentOf({ ...document, untilMs: toMs }, toMs)).workload('/web')
  const changes = app.tasks.flatMap(({ processChanges }) => processChanges)
  const times = sort(new Set([...changes, ...app.counts].map(({ atMs }) => atMs)))
  const states = []
  for (const [index, atMs] of times.entries()) {
    const before = states.at(-1) ?? { serving: 0, wanted: 0, usual: 0 }
    const isAlive = ({ processChanges }) => processChanges.findLast((change) => change.atMs <= atMs)?.isAlive
    const serving = app.tasks.filter(isAlive).length
    const wanted = app.counts.findLast((step) => step.atMs <= atMs)?.wanted || before.wanted
    const usual = Math.min(wanted, Math.max(before.usual, serving))
    const isDrop = atMs > afterMs && serving < Math.min(before.serving, usual)
    states.push({ atMs, ms: (times[index + 1] ?? toMs) - atMs, serving, wanted, usual, isDrop })
  }
  const drop = states.findIndex(({ isDrop }) => isDrop)
  if (drop < 0) return null
  const period = states.slice(drop)
  const isShort = ({ serving, usual }) => serving < usual
  const fewest = min(period.filter(isShort), ({ serving }) => serving)
  const isLowest = (state) => isShort(state) && state.serving === fewest
  const timeOf = (holds) => sum(period.filter(holds), ({ ms }) => ms)
  const countOf = (holds) => period.filter((state, k) => holds(state) && (k === 0 || !holds(period[k - 1]))).length
  const { atMs: firstMs, wanted } = period.find(isLowest)
  const levels = period.map((one) => ({ ...one, fromMs: one.atMs, toMs: one.atMs + one.ms, expected: one.usual }))
  const service = {
    lowest: { serving: fewest, wanted, firstMs, times: countOf(isLowest), totalMs: timeOf(isLowest) },
    firstFallMs: period[0].atMs,
    falls: countOf(isShort),
    downMs: timeOf(({ serving }) => serving === 0),
    shortMs: timeOf(isShort),
    missedInstanceMs: sum(period, (state) => Math.max(0, state.wanted - state.serving) * state.ms),
    toMs,
    serving: period.at(-1).serving,
    finalWanted: period.at(-1).wanted,
  }
  return { service, periods: lostPeriods(levels) }
}

const seen = new Set<string>()

function expectStated(source: string, text: string, harm, counted): void {
  expect(harm?.service ?? null, source).toEqual(counted?.service ?? null)
  if (!counted) return
  const { service, periods } = counted
  expect(text, source).toContain(serviceClause(WORDS, '/web', periods, { loopFromMs: harm.loopFromMs }))
  seen.add(`${source} ${service.downMs > 0 ? 'outage' : 'drop'}`)
  if (service.falls > 1 || service.lowest.times > 1) seen.add(`${source} repeated`)
}

it.each(seeds(20, { nightly: 200 }))('the stated service is that of the processes: seed %i', (seed) => {
  const document = drawRun(seed)
  const moment = momentOf({ ...document, untilMs: QUESTION_MS }, QUESTION_MS)
  const asked = explain(moment, { app: '/web' })
  expect(asked.waiting).toBe(true)
  const remedies = findFixes(document, moment, asked, BUDGET)
  expect(remedies.followedUntilMs).toBeUndefined()

  const unattended = withoutActionsAfter(document, QUESTION_MS)
  const forecast = remedies.harms?.[0]
  const foreseen = countProcesses(unattended, QUESTION_MS, forecast?.service?.toMs ?? END_MS)
  expectStated('forecast', nextText(WORDS, remedies, asked), forecast, foreseen)

  const later = remedies.laterHarms?.[0]
  const counted = countProcesses(document, QUESTION_MS, END_MS)
  if (later?.service || !counted) {
    expectStated('later', withoutFixText(WORDS, remedies, asked), later, counted)
  } else {
    const anyway = countProcesses(unattended, QUESTION_MS, END_MS)?.service
    expect(anyway).toMatchObject({
      lowest: { serving: counted.service.lowest.serving },
      serving: counted.service.serving,
      falls: counted.service.falls,
    })
    expect(Math.abs(anyway.downMs - counted.service.downMs)).toBeLessThan(4000 + anyway.downMs / 10)
  }

  for (const fix of remedies.fixes) {
    const fixed = withoutActionsAfter(document, QUESTION_MS, applyPatch(document, fix.change).value)
    const price = fix.price.harms?.[0]
    if (price?.service)
      expectStated('fix', priceText(WORDS, fix), price, countProcesses(fixed, fix.fromMs - 1, price.service.toMs))
    else expect(countProcesses(fixed, QUESTION_MS, fix.launchesAtMs)?.service.downMs ?? 0).toBe(0)
  }
})

it.runIf(HAS_DEFAULT_SEEDS)('the runs have each kind of loss', () => {
  const kinds = ['forecast outage', 'forecast repeated', 'later outage', 'later drop', 'later repeated', 'fix outage']
  expect([...seen]).toEqual(expect.arrayContaining(kinds))
})
