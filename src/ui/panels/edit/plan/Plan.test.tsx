// @vitest-environment happy-dom
import { WORDS } from '#store/playback/watching.fixture.ts'
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { openText } from '../import/openFiles.ts'
import { Plan } from './Plan.tsx'

it('counts the running apps of a group whose deployment waits for another app', { tags: 'long' }, async () => {
  const { app, work } = await renderInApp(<Plan />, { link: '#/s/playground?v=1' })
  const apps = Object.entries({ db: 0.5, api: 0.5, big: 99 }).map(([id, cpus]) => ({ id, cmd: './serve', cpus }))
  await act(() => openText(app, WORDS, JSON.stringify({ id: '/shop', apps }), false))
  for (let round = 0; round < 3; round += 1) await act(async () => work())
  expect(screen.getByRole('dialog').textContent).toContain('2 of 3 running.')
  expect(screen.getAllByRole('button', { name: 'Why?' })).toHaveLength(1)
})
