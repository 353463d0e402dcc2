// @module-tag long
import { TWO_FRAMEWORKS } from '#content/scenarios/two-frameworks.ts'
import { describe, expect, it } from 'vitest'
import { runOf, WORDS } from '#views/diagram/diagram.fixture.ts'
import { drfOrderAfter, drfOrderForGrant } from '#facts/drf/order.ts'
import { experimentsAt } from '../suggestions/experiments.ts'
import { momentAt } from '#views/moment/moment.ts'
import { overviewOf, scanOf } from '../chapters/overview.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { act, compete } from './contest.fixture.ts'
import { hasLongQueue } from './contest.ts'

describe('two teams', () => {
  const even = compete([4, 4, 4].map((cpus) => [cpus, 4096]))
  const { trace, scenario, ordinal, overview } = even

  it('are bound by different resources, and have one chapter in the page only', () => {
    const dominant = drfOrderAfter(trace, ordinal).entries.map((entry) => [entry.framework, entry.dominant])
    expect(Object.fromEntries(dominant)).toMatchObject({ builds: 'cpus', reports: 'mem' })
    expect(overview.chaptersAt(ordinal).map(({ label }) => label)).toEqual([
      'The cluster starts',
      'Submit /web',
      'builds and reports compete',
    ])
    expect(overviewOf(trace, scenario, WORDS).chaptersAt(ordinal).length).toBeGreaterThan(10)
  })

  it('have long queues, unlike the app', () => {
    const scan = scanOf(trace, scenario)
    const queued = scan.chapters.filter((chapter) => hasLongQueue(scan, chapter, ordinal))
    expect(new Set(queued.map(({ workload }) => workload.framework))).toEqual(new Set(['builds', 'reports']))
  })

  it('have a row at each stop, whose decision names the same winner, and Back retraces Next', () => {
    let decisions = 0
    for (let stop = overview.nextStop(even.chapter.firstOrdinal); stop.ordinal < ordinal;) {
      const now = { ...even, ordinal: stop.ordinal, at: trace.at[stop.ordinal] }
      const { row, decision } = momentAt(now, { ...DEFAULT_VIEW, figure: 'overview' }, WORDS)
      expect(row.id).toBe(stop.rowId)
      if (row.label.startsWith('offers')) {
        expect(row.label).toContain(
          `to ${drfOrderForGrant(trace, decision.allocation, decision.grant).grant.framework}:`,
        )
        decisions += 1
      }
      if (row.label.includes('finished')) expect(decision).toBeNull()
      stop = overview.nextStop(now.ordinal)
      expect(overview.previousStop(stop.ordinal).ordinal).toBe(now.ordinal)
    }
    expect(decisions).toBeGreaterThan(10)
  })

  it('follow the suggested limit', () => {
    const limit = experimentsAt(even).find((experiment) => experiment.kind === 'limit')
    expect('action' in limit && act(even, limit.action).chapter.result).toContain(
      `${even.chapter.result.split(',')[0]} → 2,`,
    )
  })

  it('are held by that limit, whatever their weight', () => {
    const limited = act(even, experimentsAt(even).find(({ kind }) => kind === 'limit').action)
    const { chapter, text } = act(limited, { do: 'setWeight', role: 'builds', weight: 3 })
    expect(chapter.result).not.toContain('→')
    expect(text).toMatch(/builds is limited by its quota of 2.CPUs.*A weight cannot override/)
  })

  it('step back while an app recovers from a fault', () => {
    const { chapter, overview: later } = act(even, { do: 'powerOff', agent: 'agent-1' }, 170_000)
    expect(chapter.subject).toBe('/web')
    const chapters = later.chaptersAt(Infinity).slice(-3)
    expect(chapters.map(({ label }) => label)).toEqual([
      'agent-1 loses power',
      'builds and reports compete',
      '/web loses 3 instances on agent-1',
    ])
    expect(later.defaultChapterAt(later.previousStop(Infinity).ordinal)).toBe(chapters[1].id)
  })
})

it.each([
  ['two-frameworks', 'memory-hungry and cpu-hungry compete: memory-hungry 3, cpu-hungry 2'],
  ['weighted-roles', 'fwB and fwA compete: fwB 4, fwA 2'],
])('%s ends on its split', (id, line) => {
  const { diagram, end } = runOf(id)
  const [_start, ...others] = diagram({ figure: 'overview' }).chaptersAt(end)
  expect(others.map(({ label, result }) => `${label}: ${result}`)).toEqual([line])
})

it.each([
  ['B', 'The new weight changes nothing, because no task has ended since'],
  ['C', 'None of these frameworks is in role C'],
])('says why a weight for role %s moves nothing', (role, reason) => {
  const paper = { document: { ...TWO_FRAMEWORKS, untilMs: 60_000 }, at: 8200 }
  const { chapter, text } = act(paper, { do: 'setWeight', role, weight: 3 }, 10_000)
  expect(chapter.result).toBe('still memory-hungry 3, cpu-hungry 2')
  expect(text).toContain(reason)
})
