// @vitest-environment happy-dom
import { CUT_OFF } from '#views/timeline/stories.fixture.ts'
import { pointAtTimeline, timelineView } from '#store/session/timelineView.ts'
import { act, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { Timeline } from './Timeline.tsx'

beforeEach(() => void vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(1366))
afterEach(() => {
  vi.restoreAllMocks()
  timelineView.setState(timelineView.getInitialState())
})

const tracks = (kind: string) =>
  [...document.querySelectorAll(`[data-kind=${kind}]`)].map((row) => row.getAttribute('data-track'))
const drawn = () => document.querySelector('[data-rows]')?.textContent

async function cutOffAt(atMs: number, changes = {}) {
  const page = await renderInApp(<Timeline screenSize="desktop" />)
  const seek = (ms: number) =>
    act(() => {
      page.app.playback.seekTime(ms)
      page.work()
    })
  act(() => {
    page.app.intents.openDocument({ ...CUT_OFF, ...changes }, { name: '', base: null })
    page.work()
  })
  seek(atMs)
  return { ...page, seek }
}

describe('the timeline', () => {
  it('draws nothing that the user has not seen, and keeps what was seen', { tags: 'long' }, async () => {
    const { seek } = await cutOffAt(20_000)
    await waitFor(() => expect(tracks('workload')).toEqual(['/shop', '/cache']))
    expect([tracks('component'), tracks('instance')]).toEqual([[], []])
    seek(200_000)
    await waitFor(() => expect(drawn()).toMatch(/3 of 3 serving; the master count(s|ed) only 2/))
    const before = drawn()
    seek(1000)
    await waitFor(() => expect(screen.getByRole('slider').getAttribute('aria-valuenow')).toBe('1000'))
    expect(drawn()).toBe(before)
  })

  it('gives the app of the caption a track, but not during a drag', { tags: 'long' }, async () => {
    const actions = Array.from({ length: 10 }, (_, k) => ({
      atMs: 10_000 * (k + 1),
      do: 'submitApp',
      framework: 'marathon',
      app: { id: `/app-${k + 1}`, cmd: 'sleep infinity', cpus: 0.1, mem: 32 },
    }))
    const { app, seek } = await cutOffAt(109_000, { actions })
    await waitFor(() => expect(tracks('workload')).toContain('/app-10'))
    expect(tracks('workload')).not.toContain('/app-1')
    seek(19_000)
    await waitFor(() => expect(tracks('workload')).toContain('/app-1'))
    act(() => app.panels.setState({ scrubbing: true }))
    seek(29_000)
    await waitFor(() => expect(screen.getByRole('slider').getAttribute('aria-valuenow')).toBe('29000'))
    expect(tracks('workload')).toContain('/app-1')
    act(() => app.panels.setState({ scrubbing: false }))
    await waitFor(() => expect(tracks('workload')).toContain('/app-2'))
    expect(tracks('workload')).not.toContain('/app-1')
  })

  it('unfolds and frames what a lesson points at, and shows markers', async () => {
    const { app } = await cutOffAt(20_000)
    act(() => pointAtTimeline([{ track: '/cache' }]))
    await waitFor(() => expect(tracks('instance')).toEqual(['/cache', '/cache']))
    expect(document.querySelectorAll('[data-timeline-subject]')).toHaveLength(1)
    act(() => app.intents.setMarkers([{ ...app.store.getState().cursor, name: 'all is well' }]))
    expect(document.querySelector('[data-ruler]')?.textContent).toContain('all is well')
  })

  it('gives an app a head with its state at the cursor, also before it was submitted', { tags: 'long' }, async () => {
    const { seek } = await cutOffAt(20_000)
    const head = () => document.querySelector('[data-app="/shop"]')
    await waitFor(() => expect(head()?.textContent).toContain('3 of 3 running on 3 agents'))
    seek(0)
    await waitFor(() => expect(head()).toBeNull())
    expect(screen.getAllByText('not submitted yet')).toHaveLength(2)
  })

  it('shows a crash of Marathon in the head of an app, until the app is destroyed', { tags: 'long' }, async () => {
    const framework = 'marathon'
    const actions = [
      { atMs: 5000, do: 'submitApp', framework, app: { id: '/web', cmd: 'sleep infinity', cpus: 1, mem: 64 } },
      { atMs: 10_000, do: 'crashScheduler', framework },
      { atMs: 20_000, do: 'restartScheduler', framework },
      { atMs: 40_000, do: 'destroyApp', framework, app: '/web' },
    ]
    const { seek } = await cutOffAt(15_000, { actions })
    const head = () => document.querySelector('[data-app="/web"]')
    await waitFor(() => expect(head()?.textContent).toContain('Marathon is down'))
    seek(35_000)
    await waitFor(() => expect(head()?.textContent).toMatch(/1 of 1 running on \S/))
    seek(60_000)
    await waitFor(() => expect(head()).toBeNull())
  })

  it('has the track of a component only on request, or for a lesson', { tags: 'long' }, async () => {
    await cutOffAt(200_000)
    await waitFor(() => expect(tracks('workload')).toHaveLength(2))
    expect(tracks('component')).toEqual([])
    expect(document.querySelectorAll('[data-ruler] [data-variant=fault]')).toHaveLength(1)
    act(() => pointAtTimeline([{ track: 'agent-1' }]))
    expect(tracks('component')).toEqual(['agent-1'])
    act(() => pointAtTimeline([]))
    act(() => timelineView.setState({ showsAllTracks: true }))
    expect(tracks('component')).toEqual(['agent-1'])
  })

  it('unfolds for an app that a lesson points at', async () => {
    await cutOffAt(20_000)
    act(() => timelineView.setState({ isFolded: true }))
    expect(document.querySelector('[data-app]')).toBeNull()
    act(() => pointAtTimeline([], ['/ca*']))
    await waitFor(() => expect(tracks('details')).toEqual(['/cache']))
    expect(document.querySelector('[data-app="/cache"]')).not.toBeNull()
  })

  it('shows both sides of a comparison, in a low window on request', async () => {
    const { app, branch, work } = await cutOffAt(20_000)
    const first = branch().id
    act(() => {
      app.intents.branchHere('copy')
      work()
      app.intents.compareWith(first)
    })
    expect(tracks('workload')).toEqual([])
    act(() => timelineView.setState({ isFolded: false, heightPx: 200 }))
    await waitFor(() => expect(tracks('workload')).toEqual(['/shop', '/cache', '/shop', '/cache']))
    expect(screen.getByRole('region', { name: 'Apps' }).textContent).toMatch(/copy.*main/)
  })
})
