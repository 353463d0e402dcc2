// @vitest-environment happy-dom
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { ReplayBar } from './Controls.tsx'

it('pauses and plays again with two quick clicks', async () => {
  const { app, user } = await renderInApp(<ReplayBar />)
  act(() => app.intents.setPlaying(true))
  await user.dblClick(screen.getByRole('button', { name: 'Pause' }))
  expect(app.store.getState().playing).toBe(true)
})
