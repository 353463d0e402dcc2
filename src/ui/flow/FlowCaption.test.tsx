// @vitest-environment happy-dom
// @module-tag long
import { flowSheetOf } from '#views/flow/sheet.ts'
import { historyOf } from '#facts/history/history.ts'
import { chooseTab } from '#store/session/level.ts'
import { playbackMoment } from '#store/session/session.ts'
import { act, screen } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { TaskStrips } from '../panels/inspect/machine/Strips.tsx'
import { renderInApp } from '../render.fixture.tsx'
import { useSession } from '../widgets/context.ts'
import { FlowCaption } from './FlowCaption.tsx'

const submit = (atMs, app) => ({ atMs, do: 'submitApp', framework: 'marathon', app: { cmd: 'sleep 9999', ...app } })
const WEB = submit(2000, { id: '/web', cpus: 1 })

function Page() {
  const box = useSession(({ openBox }) => openBox)
  return box ? <TaskStrips {...box} /> : <FlowCaption className="" />
}

async function flowAt(atMs, actions) {
  const { app, work, user } = await renderInApp(<Page />)
  const agents = [{ id: 'agent', count: 2, resources: 'cpus:4;mem:4096' }]
  const document = { version: 1, untilMs: 300_000, agents, frameworks: [{ id: 'marathon', kind: 'marathon' }], actions }
  await act(async () => {
    app.intents.openDocument(document, { name: '', base: null })
    chooseTab(app, 'flow')
    app.intents.setPlaying(false)
    work()
    app.playback.seekTime(atMs)
    work()
  })
  const now = playbackMoment(app.store.getState())
  const launch = flowSheetOf(now).rows.find(({ kind }) => kind === 'launch')
  const selectLaunch = () => act(async () => app.playback.selectRow({ ordinal: launch.records[0] }))
  return { app, user, now, selectLaunch }
}

it('a task’s popover stays at the present, like its box, while an earlier row is selected', async () => {
  const { app, now, selectLaunch } = await flowAt(20_000, [WEB])
  const [{ id, framework }] = historyOf(now).tasks
  await act(async () => app.intents.openBox({ id, framework }))
  const atPresent = document.body.textContent
  expect(atPresent).toMatch(/running/i)
  await selectLaunch()
  expect(document.body.textContent).toBe(atPresent)
})

it('offers to wait only outside Flow, and only until that time has passed', async () => {
  const job = submit(2000, { id: '/job', cpus: 4, instances: 2 })
  const { app } = await flowAt(30_000, [job, submit(10_000, { id: '/big', cpus: 4, instances: 2 })])
  const next = { event: 'taskEnds', outcome: 'more', atMs: 50_000, running: 1, wanted: 2, why: null }
  vi.spyOn(app.workers, 'knownReply').mockReturnValue({
    ok: true,
    answer: { fixes: [], launchesAnywayAtMs: null, next },
  })
  act(() => chooseTab(app, 0))
  act(() => app.store.setState({ playing: true }))
  await screen.findByText(/^Wait until 50/)
  act(() => chooseTab(app, 'flow'))
  expect(screen.queryByText(/^Wait until/)).toBeNull()
  act(() => chooseTab(app, 0))
  act(() => app.store.setState({ playing: true }))
  await screen.findByText(/^Wait until 50/)
  act(() => app.store.setState({ cursor: { ...app.store.getState().cursor, at: 51_000 } }))
  expect(screen.queryByText(/^Wait until/)).toBeNull()
})

it('an unfinished result is brief while it plays, and whole when paused', async () => {
  const { app } = await flowAt(60_000, [WEB, { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }])
  const partsShown = () =>
    [/No instance has been serving/, /Marathon does not know/, /so far/, /in the Overview/].map((text) =>
      text.test(document.body.textContent),
    )
  expect(partsShown()).toEqual([true, true, true, true])
  act(() => app.store.setState({ playing: true }))
  expect(partsShown()).toEqual([true, false, false, false])
})

const PATIENT = { timeout: 20_000 }
const pageText = () => document.body.textContent.replaceAll('\u00a0', ' ')

/** Plays on from a later moment, without the renewal of the result that comes once a second. */
async function playingFlow(untilMs, actions) {
  const { app, now } = await flowAt(untilMs, actions)
  const intervals = vi.spyOn(globalThis, 'setInterval').mockReturnValue(0)
  onTestFinished(() => intervals.mockRestore())
  return (at) =>
    act(async () => app.store.setState({ playing: true, cursor: { at, ordinal: now.trace.ordinalAt(at) } }))
}

it('the duration of an outage follows the clock', async () => {
  const playAt = await playingFlow(60_000, [WEB, { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }])
  for (const seconds of [31, 34]) {
    await playAt(20_000 + 1000 * seconds)
    await expect.poll(pageText, PATIENT).toContain(`has been serving for ${seconds} s`)
  }
})

it('the narration of an upgrade counts the replaced instances', async () => {
  const healthChecks = [{ protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 5 }]
  const app = { id: '/web', healthChecks, upgradeStrategy: { minimumHealthCapacity: 0.6, maximumOverCapacity: 0 } }
  const upgrade = { atMs: 20_000, do: 'updateApp', framework: 'marathon', app }
  const playAt = await playingFlow(60_000, [submit(2000, { id: '/web', cpus: 1, instances: 3 }), upgrade])
  await playAt(23_000)
  await expect.poll(pageText, PATIENT).toContain('Update /web: 0 of 3 replaced')
  await playAt(29_000)
  await expect.poll(pageText, PATIENT).toContain('Update /web: 1 of 3 replaced')
})

it('a task’s new status renews the result at once', async () => {
  const db = submit(2000, {
    id: '/db',
    container: { type: 'DOCKER', docker: { image: 'postgres:16' } },
    healthChecks: [{ protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 10 }],
  })
  const playAt = await playingFlow(40_000, [db])
  await playAt(10_000)
  await expect.poll(pageText, PATIENT).toContain('/db is launching')
  await playAt(40_000)
  await expect.poll(pageText, PATIENT).toContain('/db is running')
})

it('a result knows an accept from the moment that it is drawn', async () => {
  const { app, now } = await flowAt(30_000, [WEB, { atMs: 20_000, do: 'drainAgent', agent: 'agent-1' }])
  const intervals = vi.spyOn(globalThis, 'setInterval').mockReturnValue(0)
  onTestFinished(() => intervals.mockRestore())
  const { rows } = flowSheetOf(now)
  const accept = rows.findLastIndex(({ kind }) => kind === 'accept')
  const playTo = ({ stop: ordinal }) =>
    act(async () => app.store.setState({ playing: true, cursor: { ordinal, at: now.trace.at[ordinal] } }))
  await playTo(rows[accept - 2])
  await expect.poll(pageText, PATIENT).toContain('/web is down')
  await playTo(rows[accept - 1])
  act(() => app.playback.status.setState({ flight: { stop: { ordinal: rows[accept].stop }, durationMs: 750 } }))
  await expect.poll(pageText, PATIENT).toContain('An offer was accepted')
})

it('a step to an awaited offer explains it, instead of saying that it has not come', async () => {
  const { app, now } = await flowAt(30_000, [WEB, { atMs: 20_000, do: 'drainAgent', agent: 'agent-1' }])
  const { stop: ordinal } = flowSheetOf(now).rows.findLast(({ kind }) => kind === 'offer')
  await act(async () => app.intents.seek({ ordinal, at: now.trace.at[ordinal] }))
  await expect.poll(pageText, PATIENT).toContain('The master offers agent-2')
  expect(pageText()).not.toContain('has not come yet')
})

it('a selected row offers Continue only while paused, which a live cluster is not', async () => {
  const { app, user, selectLaunch } = await flowAt(20_000, [WEB])
  await selectLaunch()
  expect(screen.queryByText('Continue')).not.toBeNull()
  act(() => app.store.setState({ playing: true }))
  expect(screen.queryByText('Continue')).toBeNull()
  await user.click(screen.getByText('Close'))
  expect(app.store.getState()).toMatchObject({ selection: null, playing: true })
})
