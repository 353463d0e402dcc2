// @vitest-environment happy-dom
import { liveStore } from '#store/live/live.ts'
import { act, screen } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { useMoment } from '../widgets/useMoment.ts'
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
