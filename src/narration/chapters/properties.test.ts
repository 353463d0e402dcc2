// @module-tag long
import { beforeAll, describe, expect, it } from 'vitest'
import { makeRng, nextInt } from '#base/rng.ts'
import { quantities, resourcesOf } from '#model/resources.ts'
import { recordAt } from '#model/trace/decode.ts'
import { TraceStore } from '#model/trace/store.ts'
import { simulate, startRun } from '#sim/simulate.ts'
import { fuzzRun } from '#verification/fuzz/fuzz.ts'
import { explain } from '#facts/why/explain.ts'
import { overviewIn, scenarioOf } from './overview.fixture.ts'
import { chapterRecords } from './summary.ts'
import { savedRun, seeds } from '#verification/truth/seeds.fixture.ts'
import { generatedRuns } from '#verification/truth/generatedRuns.fixture.ts'

const SEEDS = seeds(2, { nightly: 6 })

/** Everything that the page shows at a cursor. `completeOrdinal` tells whether more will merge into a row, and is left out. */
function shownAt(overview, cursor) {
  return overview.chaptersAt(cursor).map((chapter) => {
    const { rows, caption } = overview.bodyAt(chapter.id, cursor)
    const own = rows.map((row) => ({ ...row, completeOrdinal: 0, hops: row.hops.map((hop) => ({ ...hop, step: 0 })) }))
    return { ...chapter, caption, rows: own.sort((a, b) => (a.id < b.id ? -1 : 1)) }
  })
}

function stopsOf(overview) {
  const stops = []
  for (let stop = overview.nextStop(-1); stop; stop = overview.nextStop(stop.ordinal)) stops.push(stop)
  return stops
}

/** For each allocation with offers, the records from its trigger to its last offers message. Overlaps are joined. */
function allocationSpans(records) {
  const spans = []
  let trigger = 0
  for (const { i, cause, type, from, name } of records) {
    if (type === 'allocation') trigger = cause ?? i
    if (type !== 'sent' || from !== 'master' || !['ResourceOffersMessage', 'OFFERS'].includes(name)) continue
    const last = spans.at(-1)
    if (last && trigger <= last.to) last.to = i
    else spans.push({ from: trigger, to: i })
  }
  return spans
}

const launchedBy = (body) => (body.taskGroup?.tasks ?? [body.task]).map(({ taskId }) => taskId)
const sorted = (items) => [...new Set(items)].sort()

describe.each(SEEDS)('the Overview of seed %i', (seed) => {
  let made
  const run = () => {
    if (made) return made
    const { document } = fuzzRun(seed)
    generatedRuns.set(seed, document)
    const scenario = scenarioOf(document)
    const { trace } = simulate(scenario)
    const overview = overviewIn('en', trace, scenario)
    const end = trace.count - 1
    const records = Array.from({ length: trace.count }, (_, i) => recordAt(trace, i))
    const chapters = overview.chaptersAt(end)
    const rows = chapters.flatMap(({ id }) => overview.bodyAt(id, end).rows)
    return (made = { scenario, trace, overview, end, records, chapters, rows })
  }

  it('cites real records, among them every action and every launch', () => {
    const { records, chapters, rows } = run()
    expect(chapters.map(({ fromMs }) => fromMs)).toEqual(
      chapters.map(({ firstOrdinal }) => records[firstOrdinal].at).sort((a, b) => a - b),
    )
    expect(new Set(rows.map(({ id }) => id)).size).toBe(rows.length)
    for (const row of rows) {
      expect(row.records.filter((i) => records[i] === undefined)).toEqual([])
      expect(row.records.length, row.id).toBeGreaterThan(0)
      expect(row.shape === 'note' || row.records.some((i) => records[i].type === 'sent'), row.id).toBe(true)
    }
    const cited = new Set(rows.flatMap((row) => row.records))
    const wanted = records.filter(({ type, step }) => type === 'action' || step === 7)
    expect(wanted.filter(({ i }) => !cited.has(i))).toEqual([])
  })

  it('agrees with the trace on tasks, agents and amounts', () => {
    const { records, rows } = run()
    for (const row of rows.filter(({ repeat }) => repeat === null)) {
      const sent = row.records.map((i) => records[i])
      if (sent.every(({ step }) => step === 7) && row.tasks.length > 0) {
        expect(sorted(row.tasks), row.id).toEqual(sorted(sent.flatMap(({ body }) => launchedBy(body))))
        expect(sorted(row.agents), row.id).toEqual(sorted(sent.map(({ to }) => to)))
        const times = /× (\d+) on/.exec(row.label)?.[1]
        // Marathon's rows count instances, and an instance of a pod is one launch of several tasks.
        const instances = (row.owner?.app ? sorted(sent.map(({ body }) => launchedBy(body)[0])) : row.tasks).length
        if (times && !row.label.includes(',')) expect(Number(times), row.label).toBe(instances)
      }
      if (!row.label.startsWith('offers')) continue
      const offers = sent.flatMap(({ body }) => body.offers).filter(({ hostname }) => row.agents.includes(hostname))
      expect(sorted(offers.map(({ hostname }) => hostname)), row.id).toEqual(sorted(row.agents))
      const cpus = offers.map(({ resources }) => (quantities(resourcesOf(resources)).get('cpus') ?? 0) / 1000)
      const labelled = [...row.label.matchAll(/([\d.]+) CPU/g)].map(([, amount]) => Number(amount))
      const total = (amounts) => amounts.reduce((sum, n) => sum + n)
      expect(
        [total(cpus), ...cpus].some((n) => Math.abs(n - total(labelled)) < 0.001),
        row.id,
      ).toBe(true)
      if (row.order) expect(row.order.map(({ framework }) => `framework:${framework}`)).toContain(row.hops[0].to)
    }
  })

  it('ends each waiting or running app with the answer of explain', () => {
    const { scenario, trace, chapters, end } = run()
    const last = new Map(
      chapters.flatMap((one) => (one.owner?.app && one.outcome !== 'refused' ? [[one.subject, one]] : [])),
    )
    for (const [app, { outcome, why }] of last) {
      const found = explain({ trace, scenario, ordinal: end, at: trace.at[end] }, { app })
      if (outcome === 'waiting') expect(why, app).toBe(found.why)
      if (outcome === 'stopped') expect(found.instances.wanted, app).toBe(0)
    }
  })

  it.each(['en', 'zh'])('has complete texts in %s', (lang) => {
    const { scenario, trace, end } = run()
    for (const { title, remark, caption, rows } of shownAt(overviewIn(lang, trace, scenario), end)) {
      const headlines = [
        title,
        caption.headline,
        ...rows.flatMap((row) => [row.label, row.shortLabel, row.caption.headline]),
      ]
      expect(
        headlines.filter((text) => text.length < 2),
        title,
      ).toEqual([])
      const all = [
        ...headlines,
        remark,
        ...[caption, ...rows.map((row) => row.caption)].flatMap(({ sentences }) => sentences),
      ]
      expect(all.filter((text) => /\{\w+\}|undefined|NaN|Infinity|∞|  /.test(text))).toEqual([])
    }
  })

  it('stops at complete rows, forwards and backwards alike', () => {
    const { overview, end, chapters } = run()
    const stops = stopsOf(overview)
    expect(stops.slice(0, -1)).toEqual(stops.slice(1).map(({ ordinal }) => overview.previousStop(ordinal)))
    for (const { ordinal, chapterId: chapter, rowId: row } of stops.filter((_, k) => k % 3 === 0)) {
      expect(overview.defaultChapterAt(ordinal)).toBe(chapter)
      expect(overview.bodyAt(chapter, ordinal).rows.find(({ id }) => id === row)?.completeOrdinal, row).toBe(ordinal)
    }
    for (const { id, firstOrdinal } of chapters)
      expect(overview.settledAt(id) ?? end, id).toBeGreaterThanOrEqual(firstOrdinal)
  })

  it('shows at a cursor what a trace that ends there shows', () => {
    const { scenario, trace, overview, records } = run()
    const rng = makeRng(seed, 'cursors')
    const stops = stopsOf(overview)
    const allocations = allocationSpans(records)
    for (let k = 0; k < 6; k += 1) {
      const drawn = k % 2 === 0 ? nextInt(rng, 0, trace.count - 1) : stops[nextInt(rng, 0, stops.length - 1)].ordinal
      // The next test covers the cursors inside an allocation.
      const cursor = allocations.findLast(({ from, to }) => from <= drawn && drawn < to)?.to ?? drawn
      expect(shownAt(overview, cursor), `at ${cursor}`).toEqual(
        shownAt(overviewIn('en', trace.fork(cursor + 1), scenario), cursor),
      )
    }
  })

  it('looks ahead inside an allocation only for the notes that announce its offers', () => {
    const { scenario, trace, overview, records } = run()
    const rng = makeRng(seed, 'allocations')
    const allocations = allocationSpans(records)
    const rowIds = (chapters) => chapters.flatMap(({ rows }) => rows.map(({ id }) => id))
    const isAnnouncement = (id) => /\b(offerWait|shareComparison)-/.test(id)
    for (const { from, to } of allocations.filter((_, k) => k === 0 || nextInt(rng, 1, allocations.length) <= 2)) {
      const cursor = nextInt(rng, from, to - 1)
      const shownUntil = (last) => shownAt(overviewIn('en', trace.fork(last + 1), scenario), cursor)
      const shown = shownAt(overview, cursor)
      expect(shown, `at ${cursor}`).toEqual(shownUntil(to))
      const known = new Set(rowIds(shownUntil(cursor)))
      expect(rowIds(shown).filter((id) => !known.has(id) && !isAnnouncement(id))).toEqual([])
    }
  })

  it('is the same whether the trace grows or is there at once', () => {
    const { scenario, overview, end, chapters } = run()
    const growing = new TraceStore()
    const own = overviewIn('en', growing, scenario)
    const simulation = startRun({ ...scenario, untilMs: scenario.untilMs ?? 60_000 })
    for (let more = true; more;) {
      more = simulation.advance({ events: Math.ceil(end / 40) })
      growing.append(simulation.takeChunk())
      for (const { id, title } of own.chaptersAt(growing.count - 1)) if (title) own.settledAt(id)
      own.previousStop(growing.count)
    }
    expect(chapterRecords(own, end)).toEqual(chapterRecords(overview, end))
    expect(stopsOf(own)).toEqual(stopsOf(overview))
    expect(chapters.map(({ id }) => own.settledAt(id))).toEqual(chapters.map(({ id }) => overview.settledAt(id)))
  })
})

it('does not stop at an offer that gets its own row only after the answers', () => {
  const { scenario } = savedRun('other/parallel-offers')
  const overview = overviewIn('en', simulate(scenario).trace, scenario)
  for (const { ordinal, chapterId, rowId } of stopsOf(overview))
    expect(overview.bodyAt(chapterId, ordinal).rows.map(({ id }) => id)).toContain(rowId)
})

/** What a saved run shows at a cursor after all earlier stops have been read, and in a trace that ends there. */
function shownTwice(name: string, cursor: number) {
  const { scenario } = savedRun(`other/${name}`)
  const { trace } = simulate(scenario)
  const overview = overviewIn('en', trace, scenario)
  for (const { ordinal } of stopsOf(overview)) if (ordinal < cursor) shownAt(overview, ordinal)
  return [overview, overviewIn('en', trace.fork(cursor + 1), scenario)].map((one) => shownAt(one, cursor))
}

it.each([
  ['lost-registration', 1038],
  ['loss-after-chapter', 1350],
])('the caption about a lost message does not depend on what was read before: %s', (name, cursor) => {
  const [stepped, opened] = shownTwice(name, cursor)
  expect(stepped).toEqual(opened)
})

describe('known to be wrong: demand-without-scheduler', () => {
  let shown
  // An exception must not pass as the expected failure.
  beforeAll(() => void (shown = shownTwice('demand-without-scheduler', 384)), 120_000)
  it.fails('the cause at the first record of a wait depends on later records', () => expect(shown[0]).toEqual(shown[1]))
})
