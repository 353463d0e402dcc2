// @module-tag long
import { describe, expect, it } from 'vitest'
import { once } from '#base/once.ts'
import { recordAt } from '#model/trace/decode.ts'
import { fuzzRun } from '#verification/fuzz/fuzz.ts'
import { seeds } from '#verification/truth/seeds.fixture.ts'
import { runOf, WORDS } from './diagram.fixture.ts'

const BUILT_IN = ['bcs-crash', 'bcs-stop', 'idea-10-crashes', 'idea-8-lost-messages', 'operators-day']
/** One of its chapters has a lane for an executor's driver, but none for the executor. */
const DRIVER_ONLY_SEED = 20_830_002
/** A chapter begins while an executor's first message is in flight. */
const EARLY_MESSAGE_SEED = 20_843_002
const RUNS = [...seeds(2, { nightly: 8 }), DRIVER_ONLY_SEED, EARLY_MESSAGE_SEED, ...BUILT_IN]
const TRANSIENT = /^(?:execdriver|executor|task|process):/

describe.each(RUNS)('the lifelines and bars of seed %s', (seed) => {
  const made = once(() => {
    const run = runOf(typeof seed === 'number' ? fuzzRun(seed).document : seed)
    const records = Array.from({ length: run.trace.count }, (_, i) => recordAt(run.trace, i))
    const views = [{ depth: 1 }, { depth: 2 }, { depth: 3, follow: { kind: 'all' } }] as const
    const chapters = views.flatMap((view) =>
      run
        .diagram(view)
        .chaptersAt(run.end)
        .map(({ id }) => run.rows(view, run.end, id)),
    )
    return { ...run, records, chapters }
  })

  it('let no delivered message touch a lifeline outside its life', () => {
    const { records, chapters } = made()
    for (const row of chapters.flat()) {
      const [[hop], message] = [row.hops, records[row.records[0]]]
      if (hop?.fate !== 'arrived' || message.type !== 'sent') continue
      // A late message leaves its sender in an earlier row.
      for (const end of row.remark ? ['to'] : ['from', 'to']) {
        if (!TRANSIENT.test(message[end])) continue
        const lane = hop[end].replace('execdriver', 'executor')
        const lives = row.spans.filter((span) => !span.bar && span.lane === lane && span.begins !== 'below')
        const id = message[end].replace('execdriver', 'executor')
        // Of many lives on one lane, a row lists only a few.
        expect(lives.length >= 4 || lives.some((life) => life.id === id), `${row.id} ${row.label}`).toBe(true)
      }
    }
  })

  it('begin and end in the rows of their records', () => {
    const { records, chapters } = made()
    for (const rows of chapters)
      for (const [index, { id, spans, fold }] of rows.entries())
        for (const { start, end, begins, ends, bar } of spans) {
          const timeOf = (some) => some.find((row) => row.atMs !== undefined && !row.fold)?.atMs
          // A step can take 1 ms, and a lifeline reaches down to the arrival of its last message.
          for (const record of [begins && start, bar && ends && end].filter((i) => typeof i === 'number')) {
            expect(records[record].at, id).toBeGreaterThanOrEqual(timeOf(rows.slice(0, index).toReversed()) ?? 0)
            if (!fold)
              expect(records[record].at, id).toBeLessThanOrEqual((timeOf(rows.slice(index + 1)) ?? Infinity) + 1)
          }
        }
  })

  it('have their true ends', () => {
    const { trace, records, chapters } = made()
    const nextOfMachine = (from: number, test: (i: number) => boolean): number | null => {
      for (let i = from + 1; i < trace.count; i += 1)
        if (trace.from[i] === trace.from[from] && (test(i) || (records[i].type === 'state' && records[i].to === '')))
          return i
      return null
    }
    const trueEndOf = ({ start, bar }): number | null => {
      if (!bar) return nextOfMachine(start, () => false)
      const { name } = records[start]
      const isRetry = (i: number) => name === 'statusUpdateRetry' && trace.timerEventOf(i) !== 'cancelled'
      return nextOfMachine(start, (i) => records[i].type === 'timer' && records[i].name === name && !isRetry(i))
    }
    for (const rows of chapters)
      for (const row of rows)
        for (const span of row.spans.filter(({ start, begins, label }) => start >= 0 && (begins || label))) {
          const { start, end, bar, label } = span
          if (bar && records[start].type === 'state') {
            // A pull can outlast the container that began it, but not its own due time.
            expect(records[start].to).toMatch(/pulling$/)
            const dueMs = trace.due[nextOfMachine(start, (i) => records[i].name === 'imagePull')]
            const hasFired = end !== null && records[end].type === 'timer' && trace.timerEventOf(end) === 'fired'
            if (hasFired) expect(records[end].at).toBe(dueMs)
            else expect(records[end]?.at ?? rows.at(-1).atMs ?? 0).toBeLessThanOrEqual(dueMs)
          } else if (end !== null) expect(end, row.id).toBe(trueEndOf(span))
          else expect(records[trueEndOf(span)]?.at ?? Infinity, row.id).toBeGreaterThanOrEqual(rows.at(-1).atMs ?? 0)
          if (bar && label?.includes('·')) expect(label).toContain(WORDS.duration(records[end].at - records[start].at))
        }
  })

  it('name each bar, and call nothing a timer', () => {
    for (const rows of made().chapters) {
      const named = new Set(
        rows
          .flatMap((row) => row.spans.filter((span) => span.label || (span.ends && row.records[0] === span.end)))
          .map(({ id }) => id),
      )
      expect(
        rows.flatMap(({ spans }) => spans).filter(({ id, bar, begins }) => bar && begins && !named.has(id)),
      ).toEqual([])
      const labels = rows.flatMap(({ label, spans }) => [label, ...spans.flatMap((span) => span.label || [])])
      expect(labels.filter((label) => /timer|undefined|^ | $| {2}/.test(label))).toEqual([])
    }
  })
})
