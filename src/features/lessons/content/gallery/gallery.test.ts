// @module-tag long
import { describe, expect, it } from 'vitest'
import { sameJson } from '#base/json.ts'
import { findRecord } from '#views/search/findRecord.fixture.ts'
import { explain } from '#facts/why/explain.ts'
import { decodeLink } from '#model/link/decode.ts'
import { locatePosition, recordName } from '#model/link/moment.ts'
import { inflate } from '#model/link/platform.fixture.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import type { TraceRecord } from '#model/trace/records.ts'
import { scenarioWarnings } from '#model/warnings/scenario.ts'
import { explainWithFixes } from '#analysis/why/explainWithFixes.ts'
import { INCIDENTS } from './index.ts'
import { GALLERY_LINKS, LINKS_WITHOUT_PORT_INDEX } from './links.fixture.ts'
import { MOMENTS } from './moments.fixture.ts'
import { cured, curedRun, shown, type Played } from './runs.fixture.ts'

function incident(id: string) {
  const found = INCIDENTS.find((one) => one.id === id)
  if (!found) throw new Error(`there is no incident ${id}`)
  return found
}

/** Maximum change of a moment since its link was created: each additional message draws another latency. */
const LATENCY_MS = 5
/**
 * Larger changes: the docker executor now reports TASK_RUNNING with its second inspection, later than when the link
 * was created.
 */
const INSPECTED_MS: Readonly<Record<string, number>> = { 'one-minute-pull cures': 500 }

/** Virtual ms of the records with these values. */
function timesOf({ records }: Played, where: Readonly<Record<string, unknown>>): readonly number[] {
  const wanted = Object.entries(where)
  return records.flatMap((record) => {
    const values = record as unknown as Readonly<Record<string, unknown>>
    return wanted.every(([key, value]) => values[key] === value) ? [record.at] : []
  })
}

function momentIn({ document, trace }: Pick<Played, 'document' | 'trace'>, at: number, ordinal = trace.ordinalAt(at)) {
  const scenario = parseScenario(document)
  if (!scenario.ok) throw new Error(JSON.stringify(scenario.error))
  return { trace, scenario: scenario.value, ordinal, at }
}

function running(run: Played, task: RegExp): readonly number[] {
  const isIt = (record: TraceRecord): boolean =>
    record.type === 'task' &&
    record.state === 'TASK_RUNNING' &&
    record.seenBy === 'scheduler' &&
    record.reason === null &&
    task.test(record.task)
  return run.records.filter(isIt).map(({ at }) => at)
}

/** Times of the allocation runs with a grant to a framework. */
function granted({ records }: Played, framework: string): readonly number[] {
  return records.flatMap((record) =>
    record.type === 'allocation' && record.grants.some((grant) => grant.framework === framework) ? [record.at] : [],
  )
}

describe('the gallery', () => {
  it('has at least ten incidents, each with a public source and texts in both languages', () => {
    expect(INCIDENTS.length).toBeGreaterThanOrEqual(10)
    expect(new Set(INCIDENTS.map(({ id }) => id)).size).toBe(INCIDENTS.length)
    for (const { sources, title, story, rootCause, cureText } of INCIDENTS) {
      expect(sources.length).toBeGreaterThan(0)
      for (const source of sources) expect(source).toMatch(/^[\w-]+\/[\w-]+#\d+ .*\(.*\d{4}-\d{2}/)
      for (const text of [title, story, rootCause, cureText]) {
        expect(text.en.length).toBeGreaterThan(5)
        expect(text.zh).toMatch(/\p{Script=Han}/u)
      }
    }
  })

  it.each(INCIDENTS)('$id: both runs violate no invariant and contain the opened moment', (one) => {
    for (const [run, moment] of [
      [shown(one), MOMENTS[one.id].problem],
      [curedRun(one), MOMENTS[one.id].cure],
    ] as const) {
      expect(run.records.filter(({ type }) => type === 'broken')).toEqual([])
      expect(findRecord(run.trace, moment)).toBeGreaterThanOrEqual(0)
    }
  })

  it.each(GALLERY_LINKS)(
    'the link of $id ($run) still opens the same scenario and moment',
    async ({ id, run, link }) => {
      const one = incident(id)
      const opened = await decodeLink(link, inflate, () => undefined)
      expect(opened.problems).toEqual([])
      const document = run === 'shows' ? one.document : cured(one)
      // Only the title may have changed.
      const untitled = (one: ScenarioDocument) => minimalDocument({ ...one, title: '' })
      if (!opened.scenario) throw new Error('the link has no scenario')
      expect(sameJson(untitled(opened.scenario.document), untitled(document))).toBe(true)
      const { trace } = run === 'shows' ? shown(one) : curedRun(one)
      if (!opened.position) throw new Error('the link has no position')
      // If the run has changed, the link still opens the same record, by name and time.
      const { ordinal, how } = locatePosition(trace, opened.position)
      expect(how).not.toBe('lost')
      expect(recordName(trace, ordinal)).toBe(opened.position.name)
      const moved = Math.abs((trace.at[ordinal] as number) - opened.position.at)
      expect(moved).toBeLessThanOrEqual(INSPECTED_MS[`${id} ${run}`] ?? LATENCY_MS)
      expect(link.length).toBeLessThan(2000)
    },
  )

  it.each(LINKS_WITHOUT_PORT_INDEX)('the earlier link of $id ($run) opens with a warning', async ({ link }) => {
    const { problems, scenario } = await decodeLink(link, inflate, () => undefined)
    const warnings = scenarioWarnings(scenario.document, parseScenario(scenario.document).value, Infinity)
    expect([problems, warnings.map(({ code }) => code)]).toEqual([[], ['checkWithoutPort']])
  })

  it('has a kept link for each of its runs', () => {
    const kept = GALLERY_LINKS.map(({ id, run }) => `${id} ${run}`)
    expect(kept.toSorted()).toEqual(INCIDENTS.flatMap(({ id }) => [`${id} cures`, `${id} shows`]).toSorted())
  })
})

/** Waiting apps, with a moment of the run that shows it and the first reason. */
const WAITING = [
  ['hoarded-offers', '/web', 60_000, 'HeldByOthers'],
  ['half-the-cluster-free', '/big', 60_000, 'InsufficientCpus'],
  ['impossible-spread', '/spread', 60_000, 'UnfulfilledConstraint'],
  ['port-10000', '/lb', 40_000, 'InsufficientPorts'],
  ['wrong-role', '/lb', 25_000, 'UnfulfilledRole'],
  ['second-seat', '/one', 60_000, 'InsufficientCpus'],
  ['long-backoff', '/job', 120_000, 'Backoff'],
  ['quota-is-a-limit', '/web', 40_000, 'QuotaLimit'],
  ['public-agents', '/proxy', 40_000, 'OtherRole'],
] as const

/** Apps whose instances have an agent but do not run properly there. */
const PLACED = ['dead-node /web', 'never-ready /web', 'one-minute-pull /img', 'sick-watchman /shop']

it('every app that waits where an incident opens or ends is explained below', () => {
  const waiting = INCIDENTS.flatMap((one) => {
    const { document, trace } = shown(one)
    const apps = document.actions?.flatMap((action) => (action.do === 'submitApp' ? [String(action.app['id'])] : []))
    const moments = [findRecord(trace, MOMENTS[one.id].problem), trace.count - 1]
    const waits = (app: string): boolean =>
      moments.some((record) => {
        const { why, since } = explain(momentIn({ document, trace }, trace.at[record] as number, record), { app })
        return why !== null && since !== null
      })
    return (apps ?? []).filter(waits).map((app) => `${one.id} ${app}`)
  })
  expect(waiting.toSorted()).toEqual([...WAITING.map(([id, app]) => `${id} ${app}`), ...PLACED].toSorted())
})

describe.each(WAITING)('%s: %s', (id, app, at, why) => {
  const { document, trace } = shown(incident(id))
  const explained = explainWithFixes(document, momentIn({ document, trace }, at), { app })

  it(`waits for ${why}, and a new run finds a fix unless the program is broken`, () => {
    expect(explained).toMatchObject({ waiting: true, why })
    expect(explained.fixes.length > 0).toBe(id !== 'long-backoff')
    expect(explained.failures?.broken ?? false).toBe(id === 'long-backoff')
  })

  // An app that fails repeatedly is launched sooner with the cure, and then waits again.
  const heals = id !== 'long-backoff'
  it(heals ? 'does not wait when it is cured' : 'waits again when it is cured', () => {
    const run = curedRun(incident(id))
    const end = run.trace.at[run.trace.count - 1] as number
    const last = explainWithFixes(run.document, momentIn(run, end), { app })
    expect(last).toMatchObject({ waiting: !heals })
  })
})

describe('the problems of the incidents', () => {
  it('hoarded-offers: Marathon gets no offers until the hoarded ones are rescinded', () => {
    const one = incident('hoarded-offers')
    expect(granted(shown(one), 'marathon').filter((at) => at > 5000)).toEqual([])
    expect(timesOf(curedRun(one), { type: 'sent', name: 'RescindResourceOfferMessage' }).length).toBeGreaterThan(0)
    expect(running(curedRun(one), /^web/)).toHaveLength(1)
  })

  it('blocked-callback: the other framework waits until the blocked decline is sent', () => {
    const one = incident('blocked-callback')
    expect(running(shown(one), /^job$/)[0]).toBeGreaterThan(55_000)
    expect(running(curedRun(one), /^job$/)[0]).toBeLessThan(8000)
  })

  it('endless-no: a declined agent is offered again after six seconds, and not within a minute with a filter of 120 s', () => {
    const one = incident('endless-no')
    const declines = { type: 'sent', name: 'DECLINE' }
    expect(timesOf(shown(one), declines).length).toBeGreaterThan(4 * timesOf(curedRun(one), declines).length)
    const rounds = [...new Set(granted(shown(one), 'chronos'))]
    expect(rounds.length).toBeGreaterThan(10)
    expect(granted(curedRun(one), 'chronos').every((at) => at < 3000)).toBe(true)
  })

  it('many-idle-one-hungry: the builder gets no offers after the idle frameworks registered, until they decline for longer', () => {
    const one = incident('many-idle-one-hungry')
    expect(granted(shown(one), 'builder').filter((at) => at > 11_000)).toEqual([])
    expect(running(shown(one), /^b$/)).toEqual([])
    expect(running(curedRun(one), /^b$/)[0]).toBeLessThan(40_000)
  })

  it('second-seat: the second restart is refused with 409', () => {
    const answers = timesOf(shown(incident('second-seat')), { type: 'sent', name: '409' })
    expect(answers).toHaveLength(1)
    expect(answers[0]).toBeGreaterThanOrEqual(40_000)
  })

  it('one-minute-pull: the agent waits a minute for the executor; with ten minutes the first launch succeeds', () => {
    const one = incident('one-minute-pull')
    const failed = { type: 'task', state: 'TASK_FAILED', seenBy: 'agent' }
    const show = shown(one).records.find((record) => record.type === 'task' && record.state === 'TASK_FAILED')
    expect(show).toMatchObject({ seenBy: 'agent', reason: 'REASON_CONTAINER_LAUNCH_FAILED' })
    expect(timesOf(shown(one), failed)[0]).toBeLessThan(70_000)
    expect(running(shown(one), /_app\.2$/)).toHaveLength(1)
    expect(timesOf(curedRun(one), failed)).toEqual([])
    expect(running(curedRun(one), /_app\.1$/)).toHaveLength(1)
  })

  it('early-revive: the decline arrives after the revive and delays the task for 120 s; a second revive ends the filter', () => {
    const one = incident('early-revive')
    const [decline = 0] = timesOf(shown(one), { type: 'delivered', name: 'DECLINE' })
    const [revive = 0] = timesOf(shown(one), { type: 'delivered', name: 'REVIVE' })
    expect(decline).toBeGreaterThan(revive)
    expect(running(shown(one), /^t$/)[0]).toBeGreaterThan(124_000)
    expect(running(curedRun(one), /^t$/)[0]).toBeLessThan(9500)
  })

  it('long-backoff: the delay after each failure doubles until it is reset', () => {
    const one = incident('long-backoff')
    const failed = timesOf(shown(one), { type: 'task', state: 'TASK_FAILED', seenBy: 'scheduler' })
    const launched = timesOf(shown(one), { type: 'sent', name: 'ACCEPT' })
    const delays = failed.flatMap((at) => {
      const next = launched.find((launch) => launch > at)
      return next === undefined ? [] : [Math.round((next - at) / 1000)]
    })
    expect(delays.length).toBeGreaterThanOrEqual(4)
    for (const [k, delay] of delays.entries()) {
      expect(delay).toBeGreaterThanOrEqual(10 * 2 ** k)
      expect(delay).toBeLessThan(10 * 2 ** k + 8)
    }
    const freed = timesOf(curedRun(one), { type: 'sent', name: 'ACCEPT' }).find((at) => at > 100_000)
    expect(freed).toBeLessThan(108_000)
    expect(launched.find((at) => at > 100_000)).toBeGreaterThan(160_000)
  })

  it('zero-seconds: the framework is removed as soon as its scheduler disconnects, or kept for a week', () => {
    const one = incident('zero-seconds')
    const shutdown = { type: 'sent', name: 'ShutdownFrameworkMessage' }
    expect(timesOf(shown(one), shutdown)[0]).toBeLessThan(10_100)
    expect(timesOf(shown(one), { type: 'sent', name: 'FrameworkErrorMessage' }).at(-1)).toBeGreaterThan(15_000)
    expect(timesOf(curedRun(one), { type: 'sent', name: 'FrameworkErrorMessage' }).filter((at) => at > 15_000)).toEqual(
      [],
    )
    expect(timesOf(curedRun(one), shutdown)).toEqual([])
  })

  it('two-of-the-same: lost after about 90 s, seen running again, and one instance is killed', () => {
    const one = incident('two-of-the-same')
    const [lost = 0] = timesOf(shown(one), { type: 'task', task: 'j1', state: 'TASK_LOST', seenBy: 'scheduler' })
    expect(lost).toBeGreaterThan(75_000)
    expect(lost).toBeLessThan(96_000)
    const back = { type: 'task', task: 'j1', state: 'TASK_RUNNING', seenBy: 'scheduler' }
    expect(timesOf(shown(one), back).filter((at) => at > 120_000)).toHaveLength(1)
    const killed = { type: 'task', task: 'j1', state: 'TASK_KILLED', seenBy: 'scheduler' }
    expect(timesOf(curedRun(one), killed)).toHaveLength(1)
  })

  it('sick-watchman: six kills although every process is healthy; none if ten failures are allowed', () => {
    const one = incident('sick-watchman')
    const kills = timesOf(shown(one), { type: 'sent', name: 'KILL', from: 'driver:marathon' })
    expect(kills.length).toBeGreaterThanOrEqual(6)
    expect(kills.every((at) => at > 60_000 && at < 101_000)).toBe(true)
    expect(timesOf(curedRun(one), { type: 'sent', name: 'KILL', from: 'driver:marathon' })).toEqual([])
  })
})
