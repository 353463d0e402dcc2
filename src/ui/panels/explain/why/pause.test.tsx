// @vitest-environment happy-dom
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { act, render } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { AppContext, WordsContext } from '../../../widgets/context.ts'
import { Why } from './Why.tsx'

it('pauses playback while it is open, and explains the moment of the clock', { tags: 'long' }, async () => {
  const { app, work } = await renderInApp(null)
  vi.spyOn(app.workers, 'ask').mockReturnValue(new Promise(() => {}))
  app.playback.seekTime(8405)
  work()
  app.intents.setPlaying(true)
  const dialog = (
    <AppContext value={app}>
      <WordsContext value={makeWords('en', en)}>
        <Why about={null} />
      </WordsContext>
    </AppContext>
  )
  await act(async () => render(dialog))
  expect(app.store.getState().playing).toBe(false)
  expect(document.body.textContent).toContain('0 of 1')
  await act(async () => app.playback.seekTime(13_000))
  await vi.waitFor(() => expect(document.body.textContent).not.toContain('0 of 1'))
})
