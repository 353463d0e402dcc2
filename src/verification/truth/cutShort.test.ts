// @module-tag long
/** Stops each generated run at several times, and compares the summaries. */
import { wordsFor } from '#content/locales/allLanguages.ts'
import { summaryOverviewOf } from '#narration/contest/summaryOverview.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { chapterFacts, scanOf } from '#narration/chapters/overview.ts'
import { chapterHeading } from '#narration/chapters/summary.ts'
import { simulate } from '#sim/simulate.ts'
import { max } from 'd3'
import { describe, expect, it } from 'vitest'
import { HAS_NIGHTLY_SEEDS, savedRun, seeds } from './seeds.fixture.ts'
import { userRun } from './userRun.fixture.ts'

const WORDS = wordsFor('en', 'chapters')
const CUTS = [0.3, 0.5, 0.7, 0.85, 1]
/** A launch is told again if the app fails within this time. */
const SETTLE_MS = 15_000

/** The summary's lines by id. `toMs` is the last time that a line speaks of, and infinite while an outage goes on. */
function linesAt(document, untilMs: number) {
  const scenario = scenarioOf({ ...document, actions: document.actions.filter(({ atMs }) => atMs <= untilMs), untilMs })
  const { trace } = simulate(scenario)
  const end = trace.count - 1
  const overview = summaryOverviewOf(trace, scenario, WORDS)
  const periodsById = new Map(chapterFacts(trace, scenario, WORDS, end).map(({ id, periods }) => [id, periods]))
  const entries = overview.chaptersAt(end).map((chapter) => {
    const { id, fromMs, toMs } = chapter
    const periods = (periodsById.get(id) ?? []).flatMap(([, ofApp]) => ofApp)
    const log = scanOf(trace, scenario).chaptersById.get(id)
    const line = {
      heading: `${fromMs}–${toMs} ms ${chapterHeading(chapter)}`,
      details: overview.detailsAt(id, end),
      hasEnded: Boolean(log?.endAt(end)),
      failureCount: log?.failures.length,
      headingToMs: toMs,
      toMs: max([toMs, ...periods.map((period) => period.toMs ?? Infinity)]),
    }
    return [id, line] as const
  })
  return { untilMs, lines: new Map(entries) }
}

let comparedLines = 0

function expectFinishedLinesToStay(document) {
  const cuts = CUTS.map((share) => linesAt(document, Math.round(share * document.untilMs)))
  for (const [index, { untilMs, lines }] of cuts.entries())
    for (const later of cuts.slice(index + 1))
      for (const [id, line] of lines) {
        const then = later.lines.get(id)
        const isPast = (ms = Infinity): boolean => ms + SETTLE_MS < untilMs
        const where = `cut at ${untilMs} and ${later.untilMs} ms`
        // A crash loop is one line, which goes on for as long as the replacements fail too.
        const hasEnded = line.hasEnded && !(line.failureCount > 0 && then?.failureCount > line.failureCount)
        // A chapter without an end, such as a fault's, is finished if the later run adds no event to it.
        if (!isPast(line.headingToMs) || !(hasEnded || isPast(then?.headingToMs))) continue
        expect(then?.heading, where).toBe(line.heading)
        if (isPast(line.toMs) && isPast(then.toMs))
          expect(then.details, `${line.heading}, ${where}`).toEqual(line.details)
        comparedLines += 1
      }
}

it.each(seeds(6, { nightly: 200 }))('a finished line has the same text at all later cuts: seed %i', (seed) => {
  expectFinishedLinesToStay(userRun(seed).document)
})

it.runIf(HAS_NIGHTLY_SEEDS)('the runs have many finished lines', () => {
  expect(comparedLines).toBeGreaterThan(500)
})

describe('above 100 agents', () => {
  /** The added agents are too small for most apps, which therefore still have to wait. */
  const enlarged = (document) => ({
    ...document,
    agents: [...document.agents, { id: 'small', count: 101, resources: 'cpus:0.25;mem:64' }],
  })

  it.each(seeds(2, { nightly: 60 }))('a finished line has the same text at all later cuts: seed %i', (seed) => {
    expectFinishedLinesToStay(enlarged(userRun(seed).document))
  })

  it('a later fault does not change the cause in the line of a wait', () => {
    const document = enlarged(savedRun('sentences/from-on').document)
    for (const untilMs of [30_000, 60_000]) {
      const headings = [...linesAt(document, untilMs).lines.values()].map(({ heading }) => heading)
      expect(headings.find((heading) => heading.includes('/web'))).toMatch(/is waiting: no agent has 2\sCPUs free/)
    }
  })
})
