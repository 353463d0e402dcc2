// @module-tag long
/** What the result, the chapters, the tracks and Try next say when an action meets the effects of earlier ones. */
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { runOf, WORDS } from '#views/diagram/diagram.fixture.ts'
import { experimentsAt } from '#narration/suggestions/experiments.ts'
import { incidentAt } from '#views/incident/incident.fixture.ts'
import { momentAt } from '#views/moment/moment.ts'
import { LONG_SESSION } from '#narration/result/longSession.fixture.ts'
import { after, START, submit } from '#narration/result/result.fixture.ts'
import { resultAt } from '#narration/result/result.ts'
import { resultLines } from '#narration/result/resultText.fixture.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { appStateAt } from '#facts/why/appState.ts'
import { historyOf } from '#facts/history/history.ts'
import { describe, expect, it } from 'vitest'
import { appStatusText } from '../panels/inspect/apps/statusLine.ts'
import { userOf, WEB } from './user.fixture.ts'

const framework = 'marathon'
const CHECKED = { healthChecks: [{ protocol: 'HTTP', portIndex: 0, intervalSeconds: 2, gracePeriodSeconds: 3000 }] }
const breakVersion = { do: 'updateApp', framework, app: { id: '/web', env: { MESOSCOPE_HEALTHY_AFTER: 'never' } } }
const link = (name: string) => ({ do: name, between: ['master', 'agent-1'] })

describe('in a long session', () => {
  const { trace, scenario } = runOf(LONG_SESSION)
  const nowAt = (at: number) => ({ trace, scenario, at, ordinal: trace.ordinalAt(at) })
  const linesAt = (at: number) => resultLines(resultAt(nowAt(at), WORDS)).map((line) => line.replaceAll('\u00a0', ' '))

  function countsOfShop(at: number, run = { trace, scenario }) {
    const now = { trace: run.trace, scenario: run.scenario, at, ordinal: run.trace.ordinalAt(at) }
    const chapters = pageOverviewOf(run.trace, run.scenario, WORDS).chaptersAt(now.ordinal)
    return {
      chapter: chapters.findLast(({ owner }) => owner?.app === '/shop').result,
      track: appStatusText(WORDS, appStateAt(now, appAt(run.trace, framework, '/shop', now.ordinal)), null).short,
    }
  }

  it('the recovery of an old instance does not hide a broken release', () => {
    // The replacement passes its first health check at 1,095 s, during the upgrade.
    const { tasks } = historyOf(nowAt(1_060_000)).workload('/shop', framework)
    const failure = {
      atMs: 1_060_000,
      do: 'failTask',
      task: tasks.findLast(({ steps }) => steps[0].atMs < 1_060_000).id,
    }
    const actions = [...LONG_SESSION.actions, failure].toSorted((a, b) => a.atMs - b.atMs)
    const run = runOf({ ...LONG_SESSION, actions, untilMs: 1_104_000 })
    const nowOfRun = (at: number) => ({
      trace: run.trace,
      scenario: run.scenario,
      at,
      ordinal: run.trace.ordinalAt(at),
    })
    const lines = resultLines(resultAt(nowOfRun(1_097_000), WORDS)).map((line) => line.replaceAll('\u00a0', ' '))
    expect(lines.slice(0, 2)).toEqual(['After /shop was updated', 'Version 2 of /shop is unhealthy'])
    expect(lines.join('\n')).toContain('/shop: was degraded for 35 s')
    const moment = momentAt(nowOfRun(1_103_500), { ...DEFAULT_VIEW, figure: 'overview' }, WORDS)
    const rows = incidentAt(moment, 12).open.flatMap((chapter) => chapter.rows)
    expect(rows.find(({ label }) => label === 'old /shop passes its health check')).not.toHaveProperty('waited')
    expect(rows.map(({ label }) => label).join()).not.toContain('until the health check passes')
  })

  it('the result, the chapter and the track have one count', () => {
    expect(linesAt(1_021_000)).toContain('/shop: only 2 of 5 serving')
    const actions = LONG_SESSION.actions.filter(({ atMs }) => atMs < 1_016_000)
    const withoutCrash = runOf({ ...LONG_SESSION, actions, untilMs: 1_025_000 })
    expect(countsOfShop(1_021_000, withoutCrash)).toEqual({ chapter: '2 of 5 serving', track: '2 of 5 serving' })
  })

  it('a crashed agent comes before a pending health check', () => {
    const chapter = 'waiting: 2 instances on agent-2 are out of contact'
    expect(countsOfShop(1_021_000)).toEqual({ chapter, track: '2 of 5 serving' })
  })

  it('a stuck upgrade counts the old instances that are serving', () => {
    expect(countsOfShop(1_097_000)).toEqual({
      chapter: '5 of 5 serving, all old',
      track: '5 of 5 serving',
    })
  })

  it('a destroyed app gets no advice and no line', () => {
    const repairsAt = (at: number) => experimentsAt(nowAt(at)).flatMap((one) => one.action?.do ?? [])
    expect(repairsAt(1_109_000)).toContain('repairLaunches')
    expect(repairsAt(1_110_116)).not.toContain('repairLaunches')
    expect(linesAt(1_110_116)).toEqual(['After the request to destroy /nginx', '/nginx is gone'])
  })
})

describe('with a broken release', () => {
  const broken = after(START, submit('/web', { instances: 2, ...CHECKED }), breakVersion)

  it('an outage that still lasts comes first', () => {
    const { result } = after(broken, { do: 'powerOff', agent: 'agent-1' })
    expect(result.headline).toMatch(/^\/web (?:is down|has only)/)
  })

  it('an old instance that recovers later does not make the headline', () => {
    const [task] = broken.result.subject.tasks
    const setHealth = (healthy: boolean) => ({ do: 'setHealth', task: task.id, healthy })
    const { actions } = broken.document
    const atMs = Math.ceil(broken.at) + 1000
    const { trace, scenario, end } = runOf({
      ...broken.document,
      actions: [...actions, { ...setHealth(false), atMs }, { ...setHealth(true), atMs: atMs + 2500 }],
      untilMs: atMs + 20_000,
    })
    const result = resultAt({ trace, scenario, ordinal: end, at: trace.at[end] }, WORDS)
    expect(result).toMatchObject({ headline: 'Version 2 of /web is unhealthy', isTrouble: true })
    expect(resultLines(result).join()).toContain('/web: was degraded')
  })
})

describe('in a run with a time limit', () => {
  const SLOW = {
    healthChecks: [{ protocol: 'COMMAND', command: { value: 'true' } }],
    env: { MESOSCOPE_HEALTHY_AFTER: '40' },
  }
  const scale = { do: 'scaleApp', framework, app: '/web', instances: 5 }

  /** Each action meets a run that would end within the usual 30 s after it. */
  async function play(app, actions, hasLimit: boolean) {
    const user = await userOf()
    await user.act({ ...WEB, app: { ...WEB.app, ...app } })
    const results = []
    for (const action of actions) {
      if (hasLimit)
        user.app.intents.edit({ ...user.branch().document, untilMs: Math.ceil(user.at()) + 20_000 }, 'limit')
      user.work()
      await user.act(action)
      results.push(user.read())
    }
    user.leave()
    return { results, document: user.branch().document }
  }

  it.each([
    ['a slow launch', SLOW, [scale], /^\/web is running/],
    [
      'a cut link and its repair',
      { constraints: [['hostname', 'UNIQUE']], instances: 3 },
      [link('cutLink'), link('healLink')],
      /^\/web stayed up/,
    ],
  ])('%s has the results that it has without one', async (_, app, actions, headline) => {
    const { results } = await play(app, actions, true)
    expect(results).toEqual((await play(app, actions, false)).results)
    expect(results.at(-1)[1]).toMatch(headline)
  })

  it('an action with a prompt outcome adds no more than the usual time', async () => {
    const { untilMs, actions } = (await play({}, [scale], true)).document
    expect(untilMs - actions.at(-1).atMs).toBe(30_000)
  })
})

it('opens the chapter of a power failure, not an earlier wait that has stood still since the master crashed', async () => {
  const user = await userOf()
  await user.act({ ...WEB, app: { ...WEB.app, instances: 4, constraints: [['hostname', 'UNIQUE']] } })
  await user.act({ do: 'crashMaster' })
  await user.act({ do: 'powerOff', agent: 'agent-1' })
  expect(user.moment().chapter.label).toBe('agent-1 loses power')
})
