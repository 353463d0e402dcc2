import { beforeEach, describe, expect, it, vi } from 'vitest'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { currentBranch } from '../session/session.ts'
import { liveStore } from './live.ts'
import { LiveLink } from './liveLink.ts'

const CLUSTER: ScenarioDocument = {
  version: 1,
  agents: [{ id: 'node', count: 3, resources: 'cpus:4;mem:4096;ports:[31000-31100]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
}
const submitted = (atMs: number, id: string) =>
  ({ atMs, do: 'submitApp', framework: 'marathon', app: { id, cmd: 'sleep 100', cpus: 0.1, mem: 32 } }) as const

/** A page connected to a server whose cluster has one app, `now` ms after the start of the cluster. */
async function beside(now = 3000) {
  const near = nearApp()
  const heard = new Map<string, (event: { data: string }) => void>() // The last listener of each event.
  const addEventListener = (name: string, hear: (event: { data: string }) => void): void => void heard.set(name, hear)
  vi.stubGlobal(
    'EventSource',
    class {
      addEventListener = addEventListener
      close = () => heard.clear()
    },
  )
  const tab = Object.assign(new EventTarget(), { hidden: false, querySelector: () => null })
  const setHidden = (hidden: boolean) => Object.assign(tab, { hidden }).dispatchEvent(new Event('visibilitychange'))
  vi.stubGlobal('document', tab)
  vi.stubGlobal('window', { addEventListener: () => undefined })
  const document = { ...CLUSTER, actions: [submitted(2000, '/first')], untilMs: now }
  vi.stubGlobal('fetch', async () => ({ ok: true, json: async () => document }))
  const opened = vi.spyOn(near.app.client, 'open')
  near.app.intents.openDocument(CLUSTER, { name: '', base: 'first-app' })
  near.work()
  new LiveLink(near.app).connect({ resumes: 'liveCluster' })
  const tell = (name: string, data: unknown): void => heard.get(name)?.({ data: JSON.stringify(data) })
  tell('session', { now, speed: 1, paused: false, edits: 1, talks: [] })
  await vi.waitFor(() => expect(liveStore.getState().shownIn).not.toBeNull())
  opened.mockClear()
  const branch = () => currentBranch(near.app.store.getState())
  return { ...near, tell, opened, branch, setHidden, isListening: () => heard.size > 0 }
}

describe('a page that follows a live cluster', () => {
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] })
    return () => {
      vi.useRealTimers()
      vi.unstubAllGlobals()
      liveStore.setState({ shownIn: null, followsPresent: false, isDisconnected: false, send: null, watch: null })
    }
  })

  it.each([
    [5000, ['notice.live']],
    [300_000, []],
  ])('is offered only after a recent request: at %i ms', (now, keys) => {
    const { app } = nearApp()
    const heard = new Map()
    vi.stubGlobal(
      'EventSource',
      class {
        addEventListener = (name, hear) => heard.set(name, hear)
      },
    )
    vi.stubGlobal('document', Object.assign(new EventTarget(), { hidden: false, querySelector: () => null }))
    vi.stubGlobal('window', { addEventListener: () => undefined })
    new LiveLink(app).connect()
    const talks = [{ atMs: 2000, who: 'curl', what: 'POST /v2/apps', status: 201 }]
    heard.get('session')({ data: JSON.stringify({ now, speed: 1, paused: false, edits: 1, talks }) })
    expect(app.store.getState().notices.map(({ key }) => key)).toEqual(keys)
  })

  it('does not restart its run before the run has reached its known end', async () => {
    const { opened, work, branch, tell } = await beside()
    vi.advanceTimersByTime(5000)
    tell('edit', submitted(7000, '/second'))
    vi.advanceTimersByTime(5000)
    expect(opened).not.toHaveBeenCalled()
    work()
    expect(opened).toHaveBeenCalledTimes(1)
    expect(branch().document.untilMs).toBeGreaterThanOrEqual(13_000)
    expect(branch().document.actions).toHaveLength(2)
    vi.advanceTimersByTime(3000)
    expect(opened).toHaveBeenCalledTimes(1)
  })

  it('starts playing a long session only when the run has reached its present', { tags: 'long' }, async () => {
    const { app, work, branch } = await beside(1_800_000)
    expect(app.store.getState().playing).toBe(false)
    work()
    const cursor = { at: 1_800_000, ordinal: branch().trace.ordinalAt(1_800_000) }
    await vi.waitFor(() => expect(app.store.getState().playing).toBe(true))
    expect([app.store.getState(), liveStore.getState()]).toMatchObject([
      { playing: true, cursor },
      { followsPresent: true },
    ])
  })

  it('follows an idle cluster whose run grows before the page has caught up', async () => {
    const { app, work } = await beside(240_000)
    vi.advanceTimersByTime(2000)
    for (let round = 0; round < 3; round += 1) {
      work()
      await new Promise((resolve) => setTimeout(resolve))
    }
    expect([app.store.getState().playing, liveStore.getState().followsPresent]).toEqual([true, true])
  })

  it('extends its document every second while the simulation keeps up', async () => {
    const { opened, work, branch } = await beside()
    work()
    opened.mockClear()
    for (let second = 0; second < 4; second += 1) {
      vi.advanceTimersByTime(1000)
      work()
    }
    expect(opened).toHaveBeenCalledTimes(4)
    expect(branch().halted).toBe('until')
  })

  it.each([
    ['notice.live.unreachable', () => Promise.reject(new TypeError('Failed to fetch'))],
    ['notice.live.refused', async () => new Response('<h1>Bad Gateway</h1>', { status: 502 })],
  ])('shows %s if an action does not reach the server', async (key, fetch) => {
    const { app } = await beside()
    vi.stubGlobal('fetch', fetch)
    liveStore.getState().send([submitted(0, '/second')])
    await vi.waitFor(() => expect(app.store.getState().notices.at(-1)?.key).toBe(key))
  })

  it('sends an action while paused, and gives its draft back if the server refuses it', async () => {
    const { app, work, branch } = await beside()
    work()
    app.intents.setPlaying(false)
    vi.advanceTimersByTime(5000)
    work()
    const before = branch().document
    const fetch = vi.fn(async () => Response.json({ message: 'full' }, { status: 507 }))
    vi.stubGlobal('fetch', fetch)
    app.intents.setDraft('submit', 'typed')
    expect(app.intents.act({ do: 'crashMaster' }, 'Crash')).toBe(true)
    app.intents.setDraft('submit', null)
    await vi.waitFor(() => expect(app.store.getState().drafts).toEqual({ submit: 'typed' }))
    expect([fetch.mock.calls[0][1].body, branch().document]).toEqual(['[{"do":"crashMaster"}]', before])
  })

  it('shows an action on a cluster that was paused just before the end of the page’s run', async () => {
    const { work, branch, tell } = await beside()
    work()
    vi.advanceTimersByTime(1000)
    work()
    const pausedAtMs = branch().document.untilMs - 200
    tell('now', { now: pausedAtMs, speed: 1, paused: true })
    tell('edit', submitted(pausedAtMs + 1, '/second'))
    vi.advanceTimersByTime(1000)
    expect(branch().document.actions).toHaveLength(2)
  })

  it('opens a branch for any other edit, and returns from it to the live cluster', async () => {
    const { app, work, branch } = await beside()
    work()
    const { id } = branch()
    app.intents.edit({ ...branch().document, seed: 7 }, 'Seed', id)
    vi.advanceTimersByTime(5000)
    expect(branch()).toMatchObject({ parent: id, document: { seed: 7 } })
    liveStore.getState().watch()
    await vi.waitFor(() => expect(branch().id).toBe(id))
    expect(app.store.getState().branchIds).toHaveLength(2)
  })

  it('stops its clock and refuses actions while the server is gone', async () => {
    const { app, work, opened, tell } = await beside()
    work()
    opened.mockClear()
    tell('error', null)
    vi.advanceTimersByTime(5000)
    expect(opened).not.toHaveBeenCalled()
    expect(app.intents.act({ do: 'crashMaster' }, 'Crash')).toBe(false)
    expect(app.store.getState().notices.at(-1).key).toBe('notice.live.unreachable')
    tell('session', { now: 9000, speed: 1, paused: false, edits: 1, talks: [] })
    expect(liveStore.getState().isDisconnected).toBe(false)
    expect(app.store.getState().notices.map(({ key }) => key)).not.toContain('notice.live.unreachable')
  })

  it.each([
    ['an edit', 70_000, [submitted(2000, '/first'), submitted(65_000, '/second')]],
    ['a reset', 3000, [submitted(2500, '/other')]],
  ])('closes its stream while hidden, and then catches up with %s', async (_, now, actions) => {
    const { work, branch, tell, setHidden, isListening } = await beside(60_000)
    work()
    vi.advanceTimersByTime(1000)
    work()
    setHidden(true)
    expect(isListening()).toBe(false)
    vi.stubGlobal('fetch', async () => ({ ok: true, json: async () => ({ ...CLUSTER, actions, untilMs: now }) }))
    setHidden(false)
    tell('session', { now, speed: 1, paused: false, edits: actions.length, talks: [] })
    await new Promise((resolve) => setTimeout(resolve))
    vi.advanceTimersByTime(1000)
    expect(branch().document.actions).toEqual(actions)
  })

  it('loads the document again after a failed download', async () => {
    const { tell } = await beside()
    const fetch = vi.fn(() => Promise.reject(new TypeError('Failed to fetch')))
    vi.stubGlobal('fetch', fetch)
    tell('edit', { atMs: 3001, do: 'call', framework: 'newcomer' })
    await new Promise((resolve) => setTimeout(resolve))
    vi.advanceTimersByTime(1000)
    expect(fetch).toHaveBeenCalledTimes(2)
  })
})
