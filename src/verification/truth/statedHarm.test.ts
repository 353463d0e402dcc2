// @module-tag long
/** Crosses deployments with faults. A new run from the start shows the outages and lost volumes that must be stated. */
import { FULL_BUDGET } from '#analysis/why/budget.ts'
import { findFixes } from '#analysis/why/fixes.ts'
import { cluster, momentOf, submit } from '#analysis/why/incidents.fixture.ts'
import { withoutActionsAfter } from '#analysis/why/laterActions.ts'
import { act, agents, ask, frameworks, marathon } from '#analysis/why/retold/table.fixture.ts'
import { makeRng, nextInt } from '#base/rng.ts'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { historyOf } from '#facts/history/history.ts'
import { durationOf, serviceOutagesOf } from '#facts/history/service.ts'
import { priceText } from '#narration/text/fixText.ts'
import { nextText, withoutFixText } from '#narration/text/nextText.ts'
import { explain } from '#facts/why/explain.ts'
import { applyPatch } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { expect, it } from 'vitest'
import { chance, pick } from '../fuzz/cluster.ts'
import { HAS_NIGHTLY_SEEDS, seeds } from './seeds.fixture.ts'

const WORDS = wordsFor('en', 'chapters')
const BUDGET = { ...FULL_BUDGET, maxRuns: 2, horizonMs: 100_000, nextEvents: 6000 }
const WATCH_MS = 180_000
const MIN_OUTAGE_MS = 5000

const update = (more: object) => ask(30_000, 'updateApp', { app: { id: '/web', ...more } })
const DEPLOYMENTS = [
  update({ cmd: 'exit 1' }),
  update({ env: { MESOSCOPE_HEALTHY_AFTER: 'never' } }),
  update({ env: { MESOSCOPE_HEALTHY_AFTER: '25' } }),
  ask(30_000, 'scaleApp', { app: '/web', instances: 6 }),
]
const LINK = { between: ['n-1', 'master'] }
const AGENT = { agent: 'n-1' }
const FAULTS = [
  ['crashScheduler', 'restartScheduler', { framework: 'marathon' }],
  ['crashMaster', 'restartMaster', {}],
  ['crashAgent', 'restartAgent', AGENT],
  ['powerOff', 'restartAgent', AGENT],
  ['cutLink', 'healLink', LINK],
  ['drainAgent', 'reactivateAgent', AGENT],
  ['markAgentGone', null, AGENT],
] as const
const RESIDENT = {
  container: { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent: { size: 100 } }] },
  upgradeStrategy: { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 },
}

/** 28 consecutive seeds have each pair of a deployment and a fault. The question comes soon after the last action. */
function drawRun(seed: number) {
  const rng = makeRng(seed, 'stated harm')
  const [fault, repair, target] = FAULTS[seed % FAULTS.length]
  const faultMs = nextInt(rng, 31_000, 38_000)
  const isRepaired = repair && (fault === 'crashScheduler' || chance(rng, 60))
  const lastMs = faultMs + (isRepaired ? pick(rng, [5000, 5000, 100_000]) : 0)
  const check = { protocol: 'MESOS_HTTP', portIndex: 0, intervalSeconds: 5, timeoutSeconds: 2, gracePeriodSeconds: 30 }
  const web = { id: '/web', cmd: 'serve', cpus: 1, instances: nextInt(rng, 1, 2), healthChecks: [check] }
  const actions = [
    submit(2000, { ...web, ...(chance(rng, fault === 'markAgentGone' ? 80 : 20) && RESIDENT) }),
    submit(12_000, { id: '/api', cmd: 'serve', cpus: 1 }),
    DEPLOYMENTS[seed % DEPLOYMENTS.length],
    act(faultMs, fault, target),
    ...(isRepaired ? [act(lastMs, repair, target)] : []),
  ]
  const more = { ...frameworks(marathon({ role: 'apps' })), seed, untilMs: null }
  const document = cluster([agents(2, 'cpus:3;mem:4096;disk:1000')], actions, more)
  return { document, at: lastMs + pick(rng, [300, 2000, 9000]) }
}

/** For each app: its downtime in the long outages that begin after the question, and whether it gets a spare volume. */
function harmIn(document: ScenarioDocument, at: number) {
  const end = momentOf({ ...document, untilMs: at + WATCH_MS }, at + WATCH_MS)
  return historyOf(end).workloads.map((app) => {
    const outages = serviceOutagesOf(app, end).filter(
      ({ fromMs, toMs }) => fromMs > at && toMs - fromMs >= MIN_OUTAGE_MS,
    )
    const started = app.tasks.filter(({ processChanges }) => processChanges.length > 0)
    const volumesUntil = (ms: number): number => {
      const tasks = started.filter(({ processChanges }) => processChanges[0].atMs <= ms)
      return new Set(tasks.flatMap(({ resources }) => resources.match(/#data#[\w-]+/) ?? [])).size
    }
    const mostWanted = Math.max(...app.counts.map(({ wanted }) => wanted))
    const losesVolume = volumesUntil(end.at) > Math.max(mostWanted, volumesUntil(at))
    return { id: app.id, downMs: durationOf(outages), losesVolume }
  })
}

type Found = ReturnType<typeof harmIn>[number]
const seen = new Set<string>()

function omitted(source: string, text: string, { id, downMs, losesVolume }: Found): string[] {
  const claims = [
    ['outage', downMs > 0, new RegExp(`${id} (?:(?!; |\\. ).)*?is down (?:from|at|for a moment)`)],
    ['volume', losesVolume, new RegExp(`${id} gets a new, empty|data in its persistent volumes is lost`)],
  ] as const
  const due = claims.filter(([, happens]) => happens)
  for (const [kind] of due) seen.add(`${source} ${kind}`)
  return due.filter(([, , claim]) => !claim.test(text)).map(([kind]) => `${source} omits ${id}'s ${kind}: ${text}`)
}

it.each(seeds(9, { nightly: 280 }))('a forecast and each fix state every outage and lost volume: seed %i', (seed) => {
  const { document, at } = drawRun(seed)
  const moment = momentOf({ ...document, untilMs: at }, at)
  const asked = explain(moment, { app: '/web' })
  const remedies = findFixes(document, moment, asked, BUDGET)
  const waiting = harmIn(document, at)
  const inFixes = remedies.fixes.flatMap((fix) => {
    const changed = harmIn(withoutActionsAfter(document, at, applyPatch(document, fix.change).value), at)
    // What another app loses anyway is no side effect of the fix.
    return changed.flatMap((harm, k) => {
      const downMs = harm.id === '/web' || harm.downMs >= waiting[k].downMs + MIN_OUTAGE_MS ? harm.downMs : 0
      return omitted('fix', `${priceText(WORDS, fix)} (${fix.does})`, { ...harm, downMs })
    })
  })
  expect([...omitted('forecast', nextText(WORDS, remedies, asked), waiting[0]), ...inFixes]).toEqual([])
})

/** The user asks just before the fault, which is then a later action, like its repair and a scale-down. */
it.each(seeds(9, { nightly: 280 }))(
  'an answer states every outage and lost volume of later actions: seed %i',
  (seed) => {
    const drawn = drawRun(seed).document
    const requests = [[], [ask(32_000, 'scaleApp', { app: '/web', instances: 1, force: true })]]
    const document = { ...drawn, actions: [...drawn.actions, ...requests[Math.floor(seed / 14) % 2]] }
    const at = 30_900
    const moment = momentOf({ ...document, untilMs: at }, at)
    const asked = explain(moment, { app: '/web' })
    expect(asked.waiting).toBe(true)
    const remedies = findFixes(document, moment, asked, { ...FULL_BUDGET, maxRuns: 0, nextEvents: 20_000 })
    const [harm] = harmIn(document, at)
    const [unattended] = harmIn(withoutActionsAfter(document, at), at)
    const later = withoutFixText(WORDS, remedies, asked) ?? ''
    // What the app loses anyway may be left to the forecast.
    const isAnyway = unattended.downMs > 0 || unattended.losesVolume
    const text = isAnyway ? `${nextText(WORDS, remedies, asked)} ${later}` : later
    expect(omitted(isAnyway ? 'forecast' : 'later action', text, harm)).toEqual([])
  },
)

it.runIf(HAS_NIGHTLY_SEEDS)('the runs have the harms that must be stated', () => {
  expect([...seen]).toEqual(
    expect.arrayContaining([
      'forecast outage',
      'forecast volume',
      'fix outage',
      'later action outage',
      'later action volume',
    ]),
  )
})
