// @vitest-environment happy-dom
import { historyOf } from '#facts/history/history.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { useShownMoment } from '../widgets/moment.ts'
import { TaskMachines } from './TaskMachines.tsx'

function AtFirstLaunch() {
  const present = useShownMoment()
  const [task] = historyOf(present).tasks
  const launch = task?.steps[0]?.ordinal ?? Infinity
  return launch < present.ordinal ? <TaskMachines task={task} now={momentOfRecord(present, launch + 5)} /> : null
}

it('has the states of an earlier moment, and the actions of the present', { tags: 'long' }, async () => {
  const { app, work } = await renderInApp(<AtFirstLaunch />)
  const seek = async (atMs: number) => {
    for (let round = 0; round < 3; round += 1)
      await act(async () => {
        app.playback.seekTime(atMs)
        work()
      })
  }
  await seek(13_000)
  await screen.findByRole('button', { name: /^Kill/ })
  expect(screen.getByRole('button', { name: /^in the master/ }).textContent).toMatch(/staging/i)
  await act(async () => app.intents.act({ do: 'destroyApp', framework: 'marathon', app: '/my-app' }, ''))
  await seek(20_000)
  await expect.poll(() => screen.queryByRole('button', { name: /^Kill/ }), { timeout: 60_000 }).toBeNull()
})
