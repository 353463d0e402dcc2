// @vitest-environment happy-dom
import { readFileSync } from 'node:fs'
import { APP } from '#analysis/loss/launches.fixture.ts'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { existingApps } from '#narration/cluster/apps.ts'
import { planAt } from '#features/whatIf/narration/plan.ts'
import { watchRow } from '#features/whatIf/store/watch.ts'
import { branchNameOf } from '#features/whatIf/ui/wording.ts'
import { liveStore } from '#store/live/live.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { userOf, WEB } from '../acting/user.fixture.ts'
import { exampleFields } from '../panels/act/submit/examples.ts'
import { appFromShortForm } from '../panels/act/submit/shortForm.ts'
import { renderInApp } from '../render.fixture.tsx'
import { AppContext, WordsContext } from '../widgets/context.ts'
import { useMoment } from '../widgets/useMoment.ts'
import { DiagramCaption } from './Caption.tsx'
import { MomentText } from './MomentText.tsx'

const Text = () => <MomentText moment={useMoment()} />

const THREE_LAUNCHES = {
  version: 1,
  agents: [{ id: 'node', count: 2 }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: ['/a', '/b', '/c'].map((id, n) => ({
    atMs: 10_000 * (n + 1),
    do: 'submitApp',
    framework: 'marathon',
    app: { id, cmd: 'serve', cpus: 0.1, mem: 32 },
  })),
  untilMs: 40_000,
}

it('keeps each headline for 0.9 s while a live session catches up', { tags: 'long' }, async () => {
  const { app, work, branch } = await renderInApp(<Text />)
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  onTestFinished(() => void vi.useRealTimers())
  onTestFinished(() => liveStore.setState({ shownIn: null, followsPresent: false }))
  await act(async () => {
    app.intents.openDocument(THREE_LAUNCHES, { name: '', base: null })
    app.intents.setView({ figure: 'overview' })
    app.playback.toEnd()
    work()
  })
  await act(async () => {
    const { workspace, current } = app.store.getState()
    liveStore.setState({ shownIn: { workspace, branch: current }, followsPresent: true })
    app.intents.seek({ ordinal: branch().trace.ordinalAt(9000), at: 9000 })
    onTestFinished(app.playback.start())
    app.intents.setPlaying(true)
  })
  const shown = []
  for (let ms = 0; ms < 15_000; ms += 50) {
    const text = screen.getByRole('heading').textContent
    if (text !== shown.at(-1)?.text) shown.push({ text, ms })
    await act(() => vi.advanceTimersByTimeAsync(50))
  }
  expect(shown.map(({ text }) => text).join()).toMatch(/\/a.*\/b/)
  expect(shown.slice(1).filter(({ ms }, n) => shown[n + 2]?.ms - ms < 900)).toEqual([])
})

const textOf = (selector = '[data-caption]') => document.querySelector(selector)?.textContent.replaceAll('\u00a0', ' ')

/** The caption of a built-in scenario at its start, or of a document at its end. */
async function captionOf(scenario) {
  const user = await userOf(typeof scenario === 'string' ? scenario : 'playground')
  const { app, work, watch } = user
  app.intents.setSpeed(16)
  if (typeof scenario !== 'string') {
    app.intents.openDocument(scenario, { name: '', base: null })
    for (const step of [work, () => app.playback.toEnd(), work]) step()
  }
  onTestFinished(cleanup)
  /** Makes a move, and waits until playback has paused and the caption has its lazy parts and their answers. */
  const rest = async (move): Promise<void> => {
    await act(async () => void move())
    for (let round = 0; round < 5; round += 1)
      await act(async () => {
        await watch()
        await vi.advanceTimersByTimeAsync(400)
      })
  }
  await rest(() =>
    render(
      <AppContext value={app}>
        <WordsContext value={WORDS}>
          <DiagramCaption />
        </WordsContext>
      </AppContext>,
    ),
  )
  return {
    ...user,
    rest,
    perform: (draft) => rest(() => user.act(draft)),
    press: (name) => rest(() => fireEvent.click(screen.getByRole('button', { name }))),
    actions: () => user.branch().document.actions.map((action) => action.do),
    firstApp: () => existingApps(user.branch().trace, user.moment().now.ordinal)[0].point,
  }
}

it('names the later action that a branch leaves out, which can be kept', { tags: 'long' }, async () => {
  const { app, rest, perform, press, actions } = await captionOf('playground')
  await perform(WEB)
  await press('Power off agent-1')
  await rest(() => app.playback.seekTime(15_000))
  await perform({ do: 'addAgent', agent: { id: 'agent-4' } })
  expect(textOf('[data-left-out]')).toContain('leaves out “Power off agent-1” at 20 s')
  expect(actions()).toEqual(['submitApp', 'addAgent'])
  await press('Keep my later action')
  expect(textOf()).toContain('was down')
  expect([textOf('[data-left-out]'), actions()]).toEqual([undefined, ['submitApp', 'addAgent', 'powerOff']])
  await rest(() => app.intents.undo())
  expect(textOf('[data-left-out]')).toContain('Power off agent-1')
})

it('tells a power-off as an outage, and its repair as none', { tags: 'long' }, async () => {
  const { perform, press } = await captionOf('playground')
  await perform(WEB)
  await press('Power off agent-1')
  expect(textOf('h2[data-impact="/web"][data-trouble]')).toBe('/web was down for 86 s')
  expect(textOf()).toContain('After agent-1 lost power')
  await press('Restart agent-1')
  expect(textOf()).toContain('After agent-1 restarted')
  expect(textOf()).not.toContain('fail')
  expect(textOf('[data-impact], h2[data-trouble]')).toBeUndefined()
})

it('restarts a crashed Marathon, and says only at the first result that it pauses', { tags: 'long' }, async () => {
  const { perform, press, firstApp } = await captionOf('playground')
  await perform(WEB)
  expect(textOf()).toContain('Paused at this result')
  await perform({ do: 'crashScheduler', framework: 'marathon' })
  await press('Restart Marathon')
  expect(textOf('[data-paused]')).toContain('After Marathon restarted')
  expect(textOf()).not.toMatch(/Restart Marathon|Paused at this result/)
  expect(firstApp().running).toBe(3)
})

describe('the figures before and now', { tags: 'long' }, () => {
  it('compare a weight that is replayed from the start with equal weights', async () => {
    const { perform, press } = await captionOf('fair-shares')
    await press(/^Watch/)
    for (const weight of [2, 3]) {
      await perform({ do: 'setWeight', role: 'analytics', weight })
      expect(textOf()).toMatch(new RegExp(`weight to ${weight}.*The new weight changes nothing`))
    }
    await press('Replay with this weight from the start')
    expect(textOf()).toMatch(/4 tasks for analytics, 1 for builds.*The weights won analytics/)
    expect(textOf()).toMatch(/weight 1.*analytics 3/)
  })

  it('show that the replay of the upgrade example is fast and safe', async () => {
    const { press } = await captionOf('rolling-upgrade')
    await press(/^Watch/)
    await press('Replay, starting the new instances first')
    expect(textOf('[data-watched]')).toMatch(/2[01] s/)
    expect(textOf('[data-watched]')).toContain('at worst 4 of 4')
    expect(textOf('[data-result]')).toMatch(/safe\? Yes: the upgrade took 2[01] s instead of 84 s/)
  })

  it('name their app if the headline is about another', async () => {
    const submissions = [
      { id: '/cron', cmd: 'serve', cpus: 1 },
      { id: '/shop', cmd: 'serve', cpus: 1, instances: 3, constraints: [['hostname', 'UNIQUE']] },
    ].map((app) => ({ ...WEB, atMs: 10_000, app }))
    const actions = [...submissions, { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }]
    const { app, rest, moment, branch } = await captionOf({ ...PLAYGROUND, actions, untilMs: 130_000 })
    const { value: plan } = planAt(moment().now, branch().document, WORDS, { setting: 'missedPings', subject: '/cron' })
    await rest(() => watchRow(app, plan, 2, branchNameOf(WORDS.with('whatIf'), plan, 2)))
    expect(textOf('h2')).toContain('/shop')
    const figures = [...document.querySelectorAll('[data-watched] dd')].map(({ textContent }) => textContent)
    expect(figures).toEqual(Array(2).fill(expect.stringMatching(/^\/cron: down for/)))
  })
})

describe('an app in trouble', { tags: 'long' }, () => {
  const storedCase = (name: string) => ({
    untilMs: 60_000,
    ...JSON.parse(readFileSync(`${import.meta.dirname}/../../analysis/why/__cases__/statements/${name}.json`, 'utf8')),
  })

  it.each([
    ['spread', /^Add an agent with zone east/, 8],
    ['bothroles', /^Also accept resources of role edge/, 6],
  ])('has a fix that acts now, and reaches the stated count: %s', async (name, fix, count) => {
    const { press, firstApp } = await captionOf(storedCase(name))
    expect(screen.getByRole('button', { name: fix }).textContent).toContain(`all ${count} are running within`)
    await press(fix)
    expect(firstApp().running).toBe(count)
  })

  it('says that it keeps failing, and its chapter has the exit code', async () => {
    const { perform, moment, branch } = await captionOf('playground')
    await perform({ ...WEB, app: appFromShortForm(exampleFields('crash', branch().scenario)) })
    expect(textOf()).toContain('keeps failing')
    expect(moment().result.chapter.result).toContain('exited with code 1')
  })

  it('has the fix of a crash loop, and no forecast that it fails again', async () => {
    await captionOf(storedCase('next-attempt'))
    expect(textOf()).toContain('Give it 768 MB of memory')
    expect(textOf('[data-next]')).toBeUndefined()
  })

  it.each([
    ['extends the run', [], []],
    ['branches if a later action is in the way', [{ atMs: 250_000, do: 'crashMaster' }], ['Nobody acts after 200 s']],
  ])('has a button that goes to what happens next, and %s', async (_, later, branchNames) => {
    const unreachableStrategy = { inactiveAfterSeconds: 60, expungeAfterSeconds: 60 }
    const resources = 'cpus:4;mem:4096'
    const { app, press, actions, firstApp, at } = await captionOf({
      version: 1,
      agents: [{ id: 'agent', count: 2, resources }],
      frameworks: [{ id: 'marathon', kind: 'marathon' }],
      actions: [
        { ...WEB, atMs: 5000, app: { id: '/pay', cmd: 'serve', cpus: 3, instances: 2, unreachableStrategy } },
        { atMs: 20_000, do: 'cutLink', between: ['agent-1', 'master'] },
        { atMs: 30_000, do: 'addAgent', agent: { id: 'agent-3', resources } },
        ...later,
      ],
      untilMs: 200_000,
    })
    expect(textOf()).toContain('its next reconciliation, and 3 instances are serving instead of 2 at 616')
    await press(/^Wait until 616/)
    expect([Math.round(at() / 1000), firstApp().running]).toEqual([616, 2])
    expect(actions()).not.toContain('crashMaster')
    const [, ...branches] = Object.values(app.store.getState().branches)
    expect(branches.map(({ name }) => name.replaceAll('\u00a0', ' '))).toEqual(branchNames)
  })
})

describe('the loss of the marked message', { tags: 'long' }, () => {
  async function atDeliveryOf(name: string, scenario) {
    const page = await captionOf(scenario)
    const { trace } = page.branch()
    const ordinal = trace.name.findIndex((_, i) => trace.typeOf(i) === 'delivered' && trace.nameAt(i) === name)
    await page.rest(() => {
      page.app.intents.setView({ depth: 1 })
      page.app.playback.jumpToRecord(ordinal)
    })
    return page
  }

  it('has only its button outside a launch', async () => {
    await atDeliveryOf('FrameworkRegisteredMessage', APP)
    expect(screen.queryByText('Lose this message')).not.toBeNull()
    expect(textOf('[data-if-lost]')).toBeUndefined()
  })

  it('is simulated on request in a large cluster, which can be cancelled', async () => {
    const agents = [{ ...APP.agents[0], count: 500 }]
    const { app, press } = await atDeliveryOf('RunTaskMessage', { ...APP, agents, untilMs: 15_000 })
    vi.mocked(app.workers.ask).mockReturnValue(new Promise(() => {}))
    await press('Simulate the loss')
    expect(screen.queryByRole('progressbar')).not.toBeNull()
    await press('Cancel')
    expect(screen.queryByText('Simulate the loss')).not.toBeNull()
  })
})
