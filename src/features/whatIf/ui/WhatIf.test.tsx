// @vitest-environment happy-dom
import { submitApp } from '#content/appActions.ts'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { runWhatIf } from '#features/whatIf/analysis/runTrial.ts'
import { headlineOf } from '#store/links/headline.ts'
import { linkViewOf, parseSelection } from '#store/links/linkView.ts'
import { openScenarioInput } from '#store/links/opening.ts'
import { currentBranch, makeSession } from '#store/session/session.ts'
import { watchedRowOf } from '#store/session/watchedRow.ts'
import { act, screen, waitFor } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { descriptionOf, fill, renderInApp } from '#ui/render.fixture.tsx'
import { redactedAppStore } from '#ui/shell/Exportable.tsx'
import { useSession } from '#ui/widgets/context.ts'
import { WhatIf } from './WhatIf.tsx'

const web = (more = {}) => submitApp(10_000, { id: '/web', cmd: './serve', cpus: 1, mem: 512, instances: 3, ...more })
const DEAD_HOST = { actions: [web(), { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }] }

function Slot() {
  const selection = useSession((session) => session.selection)
  return selection && <WhatIf selection={selection} />
}

function answerTo(question, maxRecords?: number) {
  const steps = runWhatIf(JSON.parse(question.text), question, maxRecords)
  for (;;) {
    const { done, value } = steps.next()
    if (done) return { ok: true, answer: value }
  }
}

const view = () => document.querySelector('[data-what-if]')
const values = () => [...document.querySelectorAll('[data-value]')].map((row) => row.dataset.value)
const sliderRow = () => document.querySelector('tr[data-chosen]')
const ownRow = () => document.querySelector('[data-tag=own]').closest('tr')
const conclusion = () => document.querySelector('[data-conclusion]').textContent.replaceAll('\u00a0', ' ')
const field = () => screen.getByRole('spinbutton', { name: 'Value' })

/** Opens the view at 30 s. The worker answers when the test tells it to. */
async function open(link, scenario = DEAD_HOST, atMs = 30_000) {
  const page = await renderInApp(<Slot />)
  const { app, work } = page
  const asked = []
  vi.spyOn(app.workers, 'askWorker').mockImplementation(
    (question, { signal }) => new Promise((resolve) => asked.push({ question, signal, resolve })),
  )
  await act(async () => {
    expect(openScenarioInput(app.opener, { ...PLAYGROUND, ...scenario })).toBe(true)
    work()
    app.playback.seekTime(atMs)
    work()
  })
  await act(async () => app.intents.select(parseSelection(link)))
  const pending = async () => {
    await waitFor(() => expect(asked.at(-1).signal.aborted).toBe(false), { interval: 2 })
    return asked.at(-1)
  }
  const answer = async (replyTo = answerTo) => {
    const { question, resolve } = await pending()
    await act(async () => resolve(replyTo(question)))
  }
  const answerAll = async () => {
    while (view().getAttribute('aria-busy') === 'true') await answer()
  }
  return { ...page, asked, pending, answer, answerAll }
}

it('keeps the last picture, aborts a stale trial, and reuses a known value', { tags: 'long' }, async () => {
  const { answerAll, pending, branch } = await open('what-if:missedPings')
  await answerAll()
  expect(values()).toEqual(['1', '2', '5', '10', '20'])
  expect(sliderRow().textContent).toContain('86 s')
  expect(sliderRow()).toBe(ownRow())
  fill(screen.getByRole('slider'), '15')
  const stale = await pending()
  expect(stale.question.value).toBe(15)
  expect(sliderRow().textContent).toContain('86 s')
  expect(sliderRow().dataset.value).toBeUndefined()
  fill(field(), '8')
  expect(stale.signal.aborted).toBe(true)
  await answerAll()
  await act(async () => stale.resolve(answerTo(stale.question)))
  expect(values()).toEqual(['8', '1', '2', '5', '10', '20'])
  expect(sliderRow().textContent).toContain('131 s')
  expect(sliderRow().querySelectorAll('[data-mark]')).toHaveLength(8)
  fill(field(), '2')
  expect({ ...sliderRow().dataset }).toMatchObject({ value: '2', least: '0', most: '3', running: '3' })
  expect(branch().document).toEqual({ ...PLAYGROUND, ...DEAD_HOST })
})

it('states its conclusion, which is also the headline of a link', { tags: 'long' }, async () => {
  const { app, answerAll } = await open('what-if:missedPings')
  const headline = () => headlineOf(app.store.getState())?.headline.replaceAll('\u00a0', ' ')
  expect([conclusion(), headline()]).toEqual(['Simulating…', undefined])
  await answerAll()
  expect(conclusion()).toBe('With 5 missed pings, /web is down for 86 s; with 2 pings, it is down for 41 s')
  fill(field(), '17')
  expect([conclusion(), headline()]).toEqual([expect.stringMatching(/^With 5 missed/), undefined])
  await answerAll()
  expect(conclusion()).toBe('With 17 missed pings, /web is down for 266 s instead of 86 s')
  expect(headline()).toBe(conclusion())
})

it('gives the reason for an invalid value, and waits longer for a large one', { tags: 'long' }, async () => {
  const { answerAll } = await open('what-if:missedPings')
  for (const text of ['0', '1.5', '']) {
    fill(field(), text)
    expect(descriptionOf(field())).toBe('Enter a whole number from 1 to 1,000,000.')
    expect(screen.getByRole('button', { name: /^Watch it/ }).textContent).toBe('Watch it with 5')
  }
  fill(field(), '40')
  await answerAll()
  expect(sliderRow().textContent).toContain('10.2 min')
  fill(field(), '1000')
  await answerAll()
  expect(sliderRow().textContent).toContain('still down')
})

it('says in its row that a trial has failed or is over the budget, and goes on', { tags: 'long' }, async () => {
  const { answer, answerAll } = await open('what-if:missedPings')
  await answer()
  await answer(() => ({ ok: false, answer: 'out of memory' }))
  await answer((question) => answerTo(question, 100))
  await answerAll()
  expect(screen.getAllByRole('row')[1].textContent).toContain('The simulation failed: out of memory')
  expect(screen.getAllByRole('row')[2].textContent).toContain('too large to simulate')
  expect(values()).toEqual(['5', '10', '20'])
})

it(
  'leaves out the usual values that Marathon refuses, and gives its reason for a typed one',
  { tags: 'long' },
  async () => {
    const upgradeStrategy = { minimumHealthCapacity: 0, maximumOverCapacity: 0 }
    const single = web({ instances: 1, labels: { MARATHON_SINGLE_INSTANCE_APP: 'true' }, upgradeStrategy })
    const { answerAll } = await open('what-if:minimumHealthCapacity', { actions: [single] })
    await answerAll()
    expect(screen.getAllByRole('row')).toHaveLength(2)
    fill(field(), '50')
    expect(screen.getByRole('alert').textContent).toMatch(/^This value was rejected: .*minimumHealthCapacity/)
    expect(screen.getByRole('button', { name: /^Watch it/ }).disabled).toBe(true)
  },
)

it(
  'leaves out the actions after the cursor, and says if the setting makes no difference',
  { tags: 'long' },
  async () => {
    const { answerAll } = await open('what-if:missedPings', {
      actions: [web(), { ...DEAD_HOST.actions[1], atMs: 31_000 }],
    })
    await answerAll()
    expect(screen.getByRole('status').textContent).toBe('No difference for /web from 10 s to 350 s.')
    expect(view().textContent).toContain('This setting needs a dead or cut-off host.')
    expect(conclusion()).toBe('With every value shown, /web is never down')
    expect(screen.getByRole('link').textContent).toMatch(/^Example/)
    expect(
      screen
        .getAllByRole('option')
        .slice(0, 3)
        .map(({ value }) => value),
    ).toEqual(['cpus', 'mem', 'missedPings'])
  },
)

it('offers to switch to another app whose rows differ', { tags: 'long' }, async () => {
  const api = web({ id: '/api', instances: 1, constraints: [['hostname', 'IS', 'agent-3']] })
  const { answerAll, user } = await open('what-if:missedPings:/api', {
    actions: [...DEAD_HOST.actions, { ...api, atMs: 12_000 }],
  })
  await answerAll()
  expect(screen.getByRole('status').textContent).toContain('No difference for /api from 20 s to 360 s, but /web')
  expect(screen.getAllByText('/web is worse off')).toHaveLength(2)
  await user.click(screen.getByRole('button', { name: 'Show /web' }))
  await answerAll()
  expect(ownRow().textContent).toContain('86 s')
})

const UPGRADE = { atMs: 20_000, do: 'updateApp', framework: 'marathon', app: { id: '/web', cmd: './v2' } }

it('keeps the chosen app for another setting, and the shown one if it has an event', { tags: 'long' }, async () => {
  const healthChecks = [{ protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 0 }]
  const { user } = await open('what-if', {
    actions: [web({ healthChecks }), UPGRADE, { ...web({ id: '/api' }), atMs: 25_000 }],
  })
  const subjectAfter = async (setting) => {
    await user.selectOptions(screen.getAllByRole('combobox')[0], setting)
    return /\/\w+/.exec(screen.getAllByRole('columnheader')[1].textContent)[0]
  }
  expect(await subjectAfter('mem')).toBe('/api')
  expect(await subjectAfter('maximumOverCapacity')).toBe('/web')
  expect(await subjectAfter('cpus')).toBe('/web')
  await user.selectOptions(screen.getByRole('combobox', { name: 'App or framework' }), '/api')
  expect(await subjectAfter('gracePeriod')).toBe('/web')
  expect(await subjectAfter('maximumOverCapacity')).toBe('/api')
  await user.click(screen.getByRole('button', { name: 'Show /web' }))
  expect(await subjectAfter('mem')).toBe('/web')
})

it('fits the axis to a short upgrade', { tags: 'long' }, async () => {
  const { answerAll } = await open('what-if:maximumOverCapacity', { actions: [web(), UPGRADE] })
  await answerAll()
  const paths = [...document.querySelectorAll('[data-layer=serving]')].map((path) => path.getAttribute('d'))
  const lastChanges = paths.map((path) => Number([...path.matchAll(/H([\d.]+)/g)].at(-2)[1]))
  expect(Math.max(...lastChanges)).toBeGreaterThan(800)
})

it('waits for an upgrade that is slow but not stuck', { tags: 'long' }, async () => {
  const healthChecks = [{ protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 0, intervalSeconds: 30 }]
  const app = { id: '/web', env: { MESOSCOPE_HEALTHY_AFTER: '110' }, healthChecks }
  const actions = [
    web({ instances: 4, upgradeStrategy: { minimumHealthCapacity: 0.75, maximumOverCapacity: 0 } }),
    { atMs: 20_000, do: 'updateApp', framework: 'marathon', app },
  ]
  const { answerAll } = await open('what-if', { actions })
  await answerAll()
  expect(view().dataset.whatIf).toBe('minimumHealthCapacity')
  expect(ownRow().textContent).toMatch(/48\d s/)
})

it('computes the rows of a large cluster on request, and can be stopped', { tags: 'long' }, async () => {
  const agents = [...PLAYGROUND.agents, { id: 'late', count: 500, startAtMs: 9_000_000 }]
  const { user, asked, answer, pending } = await open('what-if:missedPings', { ...DEAD_HOST, agents })
  await user.hover(view())
  expect(asked).toEqual([])
  await user.click(screen.getByRole('button', { name: 'Compute the rows' }))
  await answer()
  const { signal } = await pending()
  expect(screen.getAllByRole('progressbar')).toHaveLength(1)
  await user.click(screen.getByRole('button', { name: 'Stop' }))
  expect([signal.aborted, values()]).toEqual([true, ['5']])
})

it.each([
  ['what-if:constructor', 'unknownSetting'],
  ['what-if:cpus:/nobody', 'unknownSubject'],
  ['what-if:gracePeriod:/web', 'noSubject'],
])('gives the reason for the link %s', async (link, problem) => {
  const { selection, notices } = (await open(link)).app.store.getState()
  expect([selection, notices.at(-1).key]).toEqual([null, `notice.whatIf.${problem}`])
})

it('closes while a challenge hides its cause', async () => {
  const { app } = await open('what-if:missedPings')
  await act(async () => app.panels.setState({ lesson: { parts: [{ goal: { cause: {} } }] }, part: 0 }))
  expect([view(), app.store.getState().notices.at(-1).key]).toEqual([null, 'notice.whatIf.hidden'])
})

it('reads a replay that an earlier release has stored as a row', () => {
  const from = {
    is: 'text',
    feature: 'caption',
    key: 'spread.branch',
    parts: { framework: 'marathon', app: '/web', faultMs: 20_000 },
  }
  expect(watchedRowOf({ made: { lang: 'en', from } })).toEqual({
    setting: 'perHost',
    subject: '/web',
    fromMs: 20_000,
    lastChangeMs: 20_000,
  })
})

it('shows how long the app had its fewest instances if all rows stay degraded', { tags: 'long' }, async () => {
  const { answerAll } = await open('what-if:missedPings', { actions: [web({ instances: 9 }), DEAD_HOST.actions[1]] })
  await answerAll()
  const worst = [...document.querySelectorAll('[data-value]')].map(
    (row) => /5 of 9 for (\d+)/.exec(row.textContent)?.[1],
  )
  expect(worst).toEqual(['26', '41', '86', '161', '311'])
  expect(view().textContent).not.toContain('No difference')
})

it('tells apart the apps of two Marathons that have one id, also in a watched row', { tags: 'long' }, async () => {
  const frameworks = ['marathon', 'second'].map((id) => ({ id, kind: 'marathon' }))
  const actions = [web({ cpus: 0.25 }), { ...web({ cpus: 0.5 }), atMs: 15_000, framework: 'second' }]
  const { app, user, work, answerAll } = await open('what-if:cpus', { frameworks, actions })
  const subjects = () => screen.getByRole<HTMLSelectElement>('combobox', { name: 'App or framework' })
  expect([...subjects().options].map(({ text }) => text)).toEqual(['/web (marathon)', '/web (second)'])
  for (const [name, cpus] of [
    ['/web (marathon)', '0.25'],
    ['/web (second)', '0.5'],
  ]) {
    await user.selectOptions(subjects(), name)
    await answerAll()
    expect([subjects().value, ownRow().dataset.value]).toEqual([name, cpus])
  }
  fill(field(), '1')
  await answerAll()
  await user.click(screen.getByRole('button', { name: /^Watch it with 1/ }))
  await act(async () => work())
  const { branches, current } = app.store.getState()
  expect(branches[current].document.actions.map((action) => action.app.cpus)).toEqual([0.25, 1])
  expect(watchedRowOf(branches[current])).toMatchObject({ setting: 'cpus', subject: '/web (second)' })
})

it('gives the cause of the wait if the values make no difference', { tags: 'long' }, async () => {
  const actions = [
    web({ constraints: [['hostname', 'UNIQUE']] }),
    { atMs: 20_000, do: 'powerOff', agent: 'agent-1' },
    { atMs: 110_000, do: 'restartAgent', agent: 'agent-1' },
  ]
  const { answerAll } = await open('what-if:missedPings', { actions }, 130_000)
  await answerAll()
  expect(view().querySelector('output').textContent).toMatch(
    /\/web had to wait in this run: its constraint hostname:UNIQUE/,
  )
})

it('keeps the chosen value and its rows for a redacted picture, and in a link', { tags: 'long' }, async () => {
  const { app, asked, answerAll } = await open('what-if:missedPings')
  await fill(field(), '7')
  await answerAll()
  const [text, questions] = [view().textContent, asked.length]
  const session = app.store.getState()
  const { document: redacted } = redactForSharing(currentBranch(session).document)
  const branch = { ...currentBranch(session), document: redacted }
  const store = makeSession({ ...session, branches: { [branch.id]: branch } })
  onTestFinished(() => redactedAppStore.setState({ app: null }))
  for (const exported of [{ ...app, store }, null]) {
    await act(async () => redactedAppStore.setState({ app: exported }))
    expect(view().textContent).toBe(text)
  }
  // The slider's other stops may be asked for ahead at any time, but no row that is shown.
  const askedLater = asked.slice(questions).map(({ question }) => String(question.value))
  expect(askedLater.filter((value) => values().includes(value))).toEqual([])
  expect(linkViewOf(session).selection).toBe('what-if:missedPings@7')
})

it.each([
  ['what-if:missedPings@7:/web', '7', []],
  ['what-if:missedPings@0.5', '5', ['notice.whatIf.badValue']],
  ['what-if:missedPings@none', '5', ['notice.whatIf.badValue']],
  ['what-if:missedPings@many', '5', ['notice.whatIf.badValue']],
])('opens %s with the value %s', async (link, value, notices) => {
  const { app } = await open(link)
  expect(field().value).toBe(value)
  expect(app.store.getState().notices.map(({ key }) => key)).toEqual(notices)
})
