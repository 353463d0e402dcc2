// @vitest-environment happy-dom
import { closeDialog, openDialog } from '#store/session/openPanels.ts'
import { act, screen } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { Notices } from './Notices.tsx'

it('the offer of the live cluster waits for a dialog to close, and then expires', async () => {
  const { app } = await renderInApp(<Notices />)
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const isOffered = () => screen.queryByRole('button', { name: 'Watch' }) !== null
  const button = { label: 'notice.live.watch', run: () => undefined }
  act(() => openDialog(app.panels, 'submit'))
  act(() => app.intents.notify({ key: 'notice.live', params: {}, tone: 'info', button }))
  act(() => vi.advanceTimersByTime(60_000))
  expect(isOffered()).toBe(false)
  act(() => closeDialog(app.panels))
  expect(isOffered()).toBe(true)
  act(() => vi.advanceTimersByTime(60_000))
  expect(isOffered()).toBe(false)
})
