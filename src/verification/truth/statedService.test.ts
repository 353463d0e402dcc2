// @module-tag long
/**
 * Crosses deployments with two faults and their repairs. The app has no checks, so an instance serves exactly while
 * its process lives, and every stated figure can be counted from the processes of a new run.
 */
import { FULL_BUDGET } from '#analysis/why/budget.ts'
import { findFixes } from '#analysis/why/fixes.ts'
import { cluster, momentOf, submit } from '#analysis/why/incidents.fixture.ts'
import { withoutActionsAfter } from '#analysis/why/laterActions.ts'
import { NEXT_HORIZON_MS } from '#analysis/why/next.ts'
import { act, agents, ask } from '#analysis/why/retold/table.fixture.ts'
import { makeRng, nextInt } from '#base/rng.ts'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { historyOf } from '#facts/history/history.ts'
import { priceText } from '#narration/text/fixText.ts'
import { nextText, withoutFixText } from '#narration/text/nextText.ts'
import { explain } from '#facts/why/explain.ts'
import { applyPatch } from '#model/patch.ts'
import { min, sort, sum } from 'd3'
import { expect, it } from 'vitest'
import { pick } from '../fuzz/cluster.ts'
import { HAS_NIGHTLY_SEEDS, seeds } from './seeds.fixture.ts'

const WORDS = wordsFor('en', 'chapters')
const BUDGET = { ...FULL_BUDGET, maxRuns: 3, horizonMs: 60_000, nextEvents: 30_000 }
const QUESTION_MS = 31_000
const AHEAD_MS = 900_000
const END_MS = QUESTION_MS + AHEAD_MS + BUDGET.horizonMs
const EXIT_AFTER_MS = 200_000
/** A shorter gap does not divide a period. */
const BRIEF_MS = 1000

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

const isShort = ({ serving, usual }) => serving < usual

/** The count from the first drop after `afterMs` until the end of a new run. A deleted app counts as still wanted. */
function countProcesses(document, afterMs: number, untilMs = END_MS) {
  const app = historyOf(momentOf({ ...document, untilMs }, untilMs)).workload('/web')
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
    states.push({ atMs, endMs: times[index + 1] ?? untilMs, serving, wanted, usual, isDrop })
  }
  const drop = states.findIndex(({ isDrop }) => isDrop)
  const hasExit = app.tasks.some(({ processChanges: [start, end] }) => end?.atMs - start?.atMs === EXIT_AFTER_MS)
  return { states: drop < 0 ? [] : states.slice(drop), hasExit }
}

/** The periods as docs/explain-format.md defines them: outages, the count that is left, and the degraded times between. */
function periodsOf(states) {
  const last = states.at(-1)
  const isOpen = last && isShort(last)
  const isOtherCount = ({ serving, atMs, endMs }) =>
    serving < last.serving || (serving > last.serving && endMs - atMs >= BRIEF_MS)
  const leftFromMs = isOpen ? (states.findLast(isOtherCount)?.endMs ?? 0) : Infinity
  const outages = states.filter((state) => isShort(state) && state.serving === 0)
  const isInOutage = ({ atMs, endMs }) =>
    outages.some(
      (one, k) =>
        one.atMs <= atMs && endMs <= (outages[k + 1]?.atMs - one.endMs < BRIEF_MS ? outages[k + 1] : one).endMs,
    )
  const runs = []
  for (const state of states.filter(isShort)) {
    const kind = isInOutage(state)
      ? 'down'
      : state.atMs >= leftFromMs && state.serving === last.serving
        ? 'left'
        : 'degraded'
    const run = runs.at(-1)
    if (run?.kind === kind && state.atMs - run.toMs < BRIEF_MS) run.toMs = state.endMs
    else runs.push({ kind, fromMs: state.atMs, toMs: state.endMs })
  }
  const touchesOther = (run) => runs.some((other) => other.toMs === run.fromMs || other.fromMs === run.toMs)
  return runs
    .filter((run) => run.kind !== 'degraded' || run.toMs - run.fromMs >= BRIEF_MS || !touchesOther(run))
    .map(({ fromMs, toMs }) => ({
      fromMs,
      toMs: toMs === last.endMs ? null : toMs,
      serving: min(
        states.filter(({ atMs }) => atMs >= fromMs && atMs < toMs),
        ({ serving }) => serving,
      ),
    }))
}

/** The totals until `toMs`, or null if nothing is lost by then. */
function figuresOf({ states }, toMs: number) {
  const period = states
    .filter(({ atMs }) => atMs <= toMs)
    .map((state) => ({ ...state, ms: Math.min(state.endMs, toMs) - state.atMs }))
  if (period.length === 0) return null
  const fewest = min(period.filter(isShort), ({ serving }) => serving)
  const isLowest = (state) => isShort(state) && state.serving === fewest
  const timeOf = (holds) => sum(period.filter(holds), ({ ms }) => ms)
  const countOf = (holds) => period.filter((state, k) => holds(state) && (k === 0 || !holds(period[k - 1]))).length
  const { atMs: firstMs, wanted } = period.find(isLowest)
  return {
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
}

const seen = new Set<string>()

function expectStated(source: string, text: string, harm, counted): void {
  const service = figuresOf(counted, harm?.service?.toMs ?? END_MS)
  expect(harm?.service ?? null, source).toEqual(service)
  if (!service) return
  const expected = periodsOf(counted.states)
  const stated = harm.periods.map(({ fromMs, toMs, serving }) => ({ fromMs, toMs, serving }))
  // An app that keeps exiting loses service for ever, so an answer can have only its first periods.
  if (counted.hasExit) expect(stated.slice(0, -1), source).toEqual(expected.slice(0, stated.length - 1))
  else expect(stated, source).toEqual(expected)
  expect(stated.at(-1).fromMs, source).toBe(expected[stated.length - 1].fromMs)
  if (!counted.hasExit) expect(text, source).not.toContain('again and again')

  const [, clause] = /\/web ((?:is down|has only|has as few as) .*?)(?:;|\. |\.$|$)/.exec(text)
  const printed = [...clause.matchAll(/([\d,.]+)\ss\b/g)].map(([, seconds]) => seconds)
  const times = expected.flatMap(({ fromMs, toMs }) => (toMs === null ? [fromMs] : [fromMs, toMs]))
  const timeTexts = times.map((ms) => WORDS.number(ms / 1000, 1))
  expect(timeTexts, source).toEqual(expect.arrayContaining(printed))
  if (!counted.hasExit && expected.length <= 4) expect(new Set(printed), source).toEqual(new Set(timeTexts))
  seen.add(`${source} ${service.downMs > 0 ? 'outage' : 'drop'}`)
  if (service.falls > 1 || service.lowest.times > 1) seen.add(`${source} repeated`)
}

it.each(seeds(7, { nightly: 200 }))('the stated service is that of the processes: seed %i', (seed) => {
  const document = drawRun(seed)
  const moment = momentOf({ ...document, untilMs: QUESTION_MS }, QUESTION_MS)
  const asked = explain(moment, { app: '/web' })
  expect(asked.waiting).toBe(true)
  const remedies = findFixes(document, moment, asked, BUDGET)
  expect(remedies.followedUntilMs).toBeUndefined()

  const unattended = withoutActionsAfter(document, QUESTION_MS)
  const forecast = remedies.harms?.[0]
  const foreseen = countProcesses(unattended, QUESTION_MS, QUESTION_MS + NEXT_HORIZON_MS)
  expectStated('forecast', nextText(WORDS, remedies, asked), forecast, foreseen)

  const later = remedies.laterHarms?.[0]
  const counted = countProcesses(document, QUESTION_MS)
  const service = figuresOf(counted, END_MS)
  if (later?.service || !service) {
    expect(later?.service?.toMs ?? END_MS).toBe(END_MS)
    expectStated('later', withoutFixText(WORDS, remedies, asked), later, counted)
  } else {
    const anyway = figuresOf(foreseen, END_MS)
    expect(anyway).toMatchObject({
      lowest: { serving: service.lowest.serving },
      serving: service.serving,
      falls: service.falls,
    })
    expect(Math.abs(anyway.downMs - service.downMs)).toBeLessThan(4000 + anyway.downMs / 10)
  }

  for (const fix of remedies.fixes) {
    const fixed = withoutActionsAfter(document, QUESTION_MS, applyPatch(document, fix.change).value)
    const price = fix.price.harms?.[0]
    if (price?.service) expectStated('fix', priceText(WORDS, fix), price, countProcesses(fixed, fix.fromMs - 1))
    else expect(figuresOf(countProcesses(fixed, QUESTION_MS), fix.launchesAtMs)?.downMs ?? 0).toBe(0)
  }
})

it.runIf(HAS_NIGHTLY_SEEDS)('the runs have each kind of loss', () => {
  const kinds = ['forecast outage', 'forecast repeated', 'later outage', 'later drop', 'later repeated', 'fix outage']
  expect([...seen]).toEqual(expect.arrayContaining(kinds))
})
