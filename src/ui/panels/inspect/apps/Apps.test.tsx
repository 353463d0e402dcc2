// @vitest-environment happy-dom
import { openBranch } from '#store/session/openBranch.ts'
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { Apps } from './Apps.tsx'

it('does not say that there are no apps while a fix replays the run', async () => {
  const { app, branch } = await renderInApp(<Apps />)
  expect(screen.queryByText('No apps yet.')).not.toBeNull()
  const name = { text: 'fix', lang: 'en', from: { is: 'key', key: 'editor.branch', params: {} } } as const
  act(() => void openBranch(app, { ...branch().document, seed: 99 }, name, { atMs: 6000 }))
  expect(screen.queryByText('No apps yet.')).toBeNull()
  act(() => app.intents.setPlaying(false))
  expect(screen.queryByText('No apps yet.')).not.toBeNull()
})
