// @module-tag long
/** Replays each offered fix beside waiting, both from the start, and looks for harm that its price omits. */
import { readFileSync } from 'node:fs'
import { FULL_BUDGET } from '#analysis/why/budget.ts'
import { findFixes } from '#analysis/why/fixes.ts'
import { momentOf } from '#analysis/why/incidents.fixture.ts'
import { withoutActionsAfter } from '#analysis/why/laterActions.ts'
import { makeRng, nextInt } from '#base/rng.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceIn, summarize } from '#facts/history/service.ts'
import type { Workload } from '#facts/history/types.ts'
import { explain } from '#facts/why/explain.ts'
import type { Subject } from '#model/explanation.ts'
import type { Fix } from '#model/fixes.ts'
import { applyPatch } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { expect, it } from 'vitest'
import { pick } from '../fuzz/cluster.ts'
import { teams } from './replayedAdvice.fixture.ts'
import { seeds } from './seeds.fixture.ts'
import { userRun } from './userRun.fixture.ts'

const BUDGET = { ...FULL_BUDGET, nextEvents: 1500 }
const WATCH_MS = 300_000

/** The lowest service since the question, and the range in the second half of the replay. A job's is its tasks started. */
function serviceOf(workload: Workload | undefined, at: number) {
  const since = (fromMs: number) => summarize(serviceIn(workload ? [workload] : [], fromMs, at + WATCH_MS))
  if (workload?.kind === 'job') {
    const started = workload.tasks.filter(({ launch }) => launch.service.length > 0).length
    return { lowest: 0, finalLeast: started - Math.floor(started / 10), finalMost: started }
  }
  const [whole, end] = [since(at), since(at + WATCH_MS / 2)]
  return {
    lowest: Math.min(whole.fewest, whole.wanted),
    finalLeast: Math.min(end.fewest, end.wanted),
    finalMost: end.most,
  }
}

/** Returns each fix, with a function that lists the harms that a price omits. */
function replayedFixes(document: ScenarioDocument, subject: Subject, at: number) {
  const moment = momentOf({ ...document, untilMs: at }, at)
  const { fixes } = findFixes(document, moment, explain(moment, subject), BUDGET)
  if (fixes.length === 0) return []
  const replay = (edited: ScenarioDocument) =>
    historyOf(momentOf({ ...withoutActionsAfter(document, at, edited), untilMs: at + WATCH_MS }, at))
  const waiting = replay(document)
  return fixes.map((fix) => {
    const changed = replay(applyPatch(document, fix.change).value)
    const omittedBy = ({ price, displaces, displacesTasksOf }: Fix) =>
      waiting.workloads.flatMap((workload) => {
        const { id, framework, kind } = workload
        if (kind === 'job' ? displacesTasksOf.includes(framework) : displaces.includes(id)) return []
        const [without, withFix] = [serviceOf(workload, at), serviceOf(changed.workload(id, framework), at)]
        const isSubject = 'app' in subject && subject.app === id
        if (withFix.finalMost < without.finalLeast && !(isSubject && price.missing > 0))
          return `${fix.does}: ${id} ends with ${withFix.finalMost}, not ${without.finalLeast}`
        const isStated =
          isSubject &&
          (price.outageMs > 0 || (price.stops && price.stops.serving - price.stops.count <= withFix.lowest))
        if (withFix.lowest >= without.lowest || isStated || price.degrades?.includes(id)) return []
        return `${fix.does}: ${id} falls to ${withFix.lowest}, not ${without.lowest}`
      })
    return { fix, omittedBy }
  })
}

const SEEDS = seeds(6, { nightly: 32 })

it.each(SEEDS)('no fix does harm that its price omits: seed %i', (seed) => {
  const { document } = userRun(seed, { pace: seed % 2 ? 'patient' : 'hasty', isVaried: seed % 3 === 0 })
  const rng = makeRng(seed, 'fix harm')
  const end = momentOf(document, document.untilMs)
  const questions = Array.from({ length: 60 }, () => {
    const { id, framework, kind } = pick(rng, historyOf(end).workloads)
    return { subject: kind === 'job' ? { framework } : { app: id }, at: nextInt(rng, 15_000, end.at) }
  })
  const asked = questions.find(
    ({ subject, at }) => explain({ ...end, at, ordinal: end.trace.ordinalAt(at) }, subject).since !== null,
  )
  const replayed = asked ? replayedFixes(document, asked.subject, asked.at) : []
  expect(
    replayed.flatMap(({ fix, omittedBy }) => omittedBy(fix)),
    JSON.stringify(asked),
  ).toEqual([])
})

it.each(SEEDS.slice(0, SEEDS.length / 4 + 1))('nor does a fix for a batch framework: seed %i', (seed) => {
  const rng = makeRng(seed, 'fix harm')
  const [document, ...subjects] = teams(rng, seed)
  const at = nextInt(rng, 5000, 60_000)
  const replayed = subjects.flatMap((subject) => replayedFixes({ ...document, seed }, subject, at))
  expect(replayed.flatMap(({ fix, omittedBy }) => omittedBy(fix))).toEqual([])
})

it.each([
  ['teardown-price', 40_000, 'removeAbandoned: /green ends with 0, not 2'],
  ['short-timeout', 20_000, 'offerTimeout: shard ends with 0, not 3'],
  ['stops-count', 115_000, 'healLink: /web falls to 2, not 3'],
])('the replay finds the harm if the price is removed: %s', (name, at, harm) => {
  const file = new URL(`../../analysis/why/__cases__/trials/${name}.json`, import.meta.url)
  const replayed = replayedFixes(JSON.parse(readFileSync(file, 'utf8')), { app: '/web' }, at)
  const free = { displaces: [], displacesTasksOf: [], price: { outageMs: 0, safeguards: [], missing: 0 } }
  expect(replayed.flatMap(({ fix, omittedBy }) => omittedBy(fix))).toEqual([])
  expect(replayed.flatMap(({ fix, omittedBy }) => omittedBy({ ...fix, ...free }))).toContain(harm)
})
