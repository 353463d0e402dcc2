// @module-tag long
/** Reads each forecast as a user does, and then lets the cluster run on for 15 minutes. */
import { answerAt } from '#analysis/why/answer.fixture.ts'
import { cluster, momentOf, submit } from '#analysis/why/incidents.fixture.ts'
import { act, agents, ask } from '#analysis/why/retold/table.fixture.ts'
import { makeRng, nextInt } from '#base/rng.ts'
import { historyOf } from '#facts/history/history.ts'
import { sort } from 'd3'
import { expect, it } from 'vitest'
import { pick } from '../fuzz/cluster.ts'
import { HAS_NIGHTLY_SEEDS, seeds } from './seeds.fixture.ts'

const AHEAD_MS = 900_000
const ROUNDING_MS = 50

const stopsFirst = (minimumHealthCapacity: number) => ({
  upgradeStrategy: { minimumHealthCapacity, maximumOverCapacity: 0 },
})
/** Two recover, two keep failing, and two never fit. */
const UPDATES = [
  { cmd: 'serve 2', ...stopsFirst(0.5) },
  { cmd: 'serve 2', ...stopsFirst(0) },
  { cmd: 'sleep 10; exit 1' },
  { cmd: 'sleep 45; exit 1', ...stopsFirst(0.5) },
  { cpus: 8, ...stopsFirst(0.5) },
  { cpus: 8, ...stopsFirst(0) },
]

/** 6 consecutive seeds have each update. The question comes during the upgrade, or after the first crash. */
function drawRun(seed: number) {
  const rng = makeRng(seed, 'stated periods')
  const update = UPDATES[seed % UPDATES.length]
  const web = { id: '/web', cmd: 'serve', cpus: 1, instances: nextInt(rng, 2, 4), env: { MESOSCOPE_SHUTDOWN: '2' } }
  const fault = pick(rng, [[], [], [act(20_000, 'powerOff', { agent: 'n-1' })]])
  const actions = [submit(2000, web), ...fault, ask(30_000, 'updateApp', { app: { id: '/web', ...update } })]
  const atMs = update.cmd?.includes('exit') ? nextInt(rng, 160_000, 260_000) : nextInt(rng, 30_200, 31_500)
  return { document: cluster([agents(2)], actions, { seed }), atMs }
}

/** Each change in the number of live processes. The app has no checks, so these are the instances that serve. */
function countChanges(document, untilMs: number) {
  const app = historyOf(momentOf({ ...document, untilMs }, untilMs)).workload('/web')
  let count = 0
  return sort(
    app.tasks.flatMap(({ processChanges }) => processChanges),
    ({ ordinal }) => ordinal,
  ).map(({ atMs, isAlive }) => ({ atMs, isAlive, count: (count += isAlive ? 1 : -1) }))
}

const seen = new Set<string>()

it.each(seeds(8, { nightly: 240 }))('a forecast holds for 15 minutes: seed %i', (seed) => {
  const { document, atMs } = drawRun(seed)
  const { en } = answerAt(document, atMs / 1000, { app: '/web' })
  const sentence =
    /\/web (?:is down|has only \d+ of \d+ instances|has as few as) (?:(?!\. |\.$|;).)*/m.exec(en)?.[0] ?? ''
  const times = [...sentence.matchAll(/([\d,.]+)\ss\b/g)].map(([, text]) => 1000 * Number(text.replace(',', '')))
  const changes = countChanges(document, atMs + AHEAD_MS)
  const future = changes.filter((change) => change.atMs > atMs)
  const lastStatedMs = Math.max(atMs, ...times) + ROUNDING_MS

  const isChange = (ms: number): boolean => future.some((change) => Math.abs(change.atMs - ms) <= ROUNDING_MS + 1)
  expect(
    times.filter((ms) => !isChange(ms)),
    en,
  ).toEqual([])

  const keepsFailing = future.some((change) => !change.isAlive && change.atMs > atMs + AHEAD_MS / 2)
  expect(en.includes('again and again'), en).toBe(keepsFailing)
  if (keepsFailing) return void seen.add(sentence.includes('again and again') ? 'loop' : 'loop without periods')

  const left =
    /(?:down|only (\d+) of \d+ instances)(?: from [\d,.]+\ss to [\d,.]+\ss(?:,| and))* from [\d,.]+\ss on/.exec(
      sentence,
    )
  if (left) expect(changes.at(-1).count, en).toBe(Number(left[1] ?? 0))
  const isLoss = ({ isAlive, count }): boolean => !isAlive && count < changes.at(-1).count
  expect(
    future.filter((change) => change.atMs > lastStatedMs && isLoss(change)),
    en,
  ).toEqual([])
  if (!left && sentence) expect(changes.at(-1).count, en).toBe(document.actions[0].app.instances)
  if (sentence) seen.add(left ? 'lasting' : 'recovery')
})

it.runIf(HAS_NIGHTLY_SEEDS)('the forecasts have each kind of end', () => {
  expect([...seen].sort()).toEqual(['lasting', 'loop', 'recovery'])
})
