// @vitest-environment happy-dom
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { openScenarioInput } from '#store/links/opening.ts'
import { liveStore } from '#store/live/live.ts'
import { act, screen, waitFor } from '@testing-library/react'
import { expect, it, onTestFinished } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { FairShares } from './FairShares.tsx'

it('shows a live cluster’s present weight and quota while playback lags behind', { tags: 'long' }, async () => {
  const { app, branch, work } = await renderInApp(<FairShares />)
  const frameworks = [{ id: 'jobs', kind: 'batch', role: 'dev' }]
  const actions = [
    { atMs: 8000, do: 'setWeight', role: 'dev', weight: 3 },
    { atMs: 9000, do: 'setQuota', role: 'dev', guarantees: '', limits: 'cpus:6' },
  ]
  await act(async () => {
    expect(openScenarioInput(app.opener, { ...PLAYGROUND, frameworks, actions, untilMs: 10_000 })).toBe(true)
    work()
  })
  await act(async () => {
    app.playback.seekTime(5000)
    work()
  })
  const values = () => ['Weight of jobs', 'CPU limit'].map((label) => screen.getByLabelText(label).value)
  await waitFor(() => expect(values()).toEqual(['1', '']))
  onTestFinished(() => liveStore.setState({ shownIn: null, followsPresent: false }))
  await act(async () => {
    const shownIn = { workspace: app.store.getState().workspace, branch: branch().id }
    liveStore.setState({ shownIn, followsPresent: true })
    app.playback.seekTime(6000)
  })
  await waitFor(() => expect(values()).toEqual(['3', '6']))
})
