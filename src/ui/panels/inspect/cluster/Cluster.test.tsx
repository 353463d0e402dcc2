// @vitest-environment happy-dom
import { STATE_MACHINES } from '#features/lessons/content/lessons/state-machines.ts'
import { withAction } from '#model/scenario/edit.ts'
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { Cluster } from './Cluster.tsx'

it('says that no agent is in contact, instead of counting 0 of 0 CPUs', async () => {
  const { app, work } = await renderInApp(<Cluster />)
  const cutOff = withAction(STATE_MACHINES.scenario, { atMs: 15_000, do: 'cutLink', between: ['master', 'agent-1'] })
  const seek = (ms: number) =>
    act(() => {
      app.playback.seekTime(ms)
      work()
    })
  act(() => {
    app.intents.openDocument({ ...cutOff, untilMs: 130_000 }, { name: '', base: null })
    work()
  })
  seek(14_000)
  expect(await screen.findByText(/^1(\.1)? of 4 CPUs in use$/)).toBeTruthy()
  seek(60_000)
  expect(await screen.findByText('no reachable agents')).toBeTruthy()
  expect(screen.queryByText(/CPUs in use/)).toBeNull()
})
