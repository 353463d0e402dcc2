// @vitest-environment happy-dom
import { act } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { Timing } from './Selected.tsx'

it('hides the phases while the learner is to find the cause', { tags: 'long' }, async () => {
  const { app, work } = await renderInApp(<Timing />, { link: '#/s/first-app?v=1&view=overview' })
  await act(async () => {
    app.playback.seekTime(13_000)
    work()
  })
  await expect.poll(() => document.body.textContent, { timeout: 60_000 }).toContain('waiting for an offer')
  await act(async () => app.panels.setState({ lesson: { parts: [{ goal: { cause: {} } }] }, part: 0 }))
  expect(document.body.textContent).toBe('The phases are hidden until the cause is shown.')
})
