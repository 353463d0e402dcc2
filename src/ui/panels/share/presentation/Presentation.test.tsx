// @vitest-environment happy-dom
import { fireEvent, screen } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { Presentation } from './Presentation.tsx'
import { usePresenterKeys } from './usePresenterKeys.ts'

it('keeps the notes off the projected page if their window is blocked', async () => {
  vi.spyOn(window, 'open').mockReturnValue(null)
  onTestFinished(() => void vi.restoreAllMocks())
  const { app, user } = await renderInApp(<Presentation />)
  const hasNotes = () => screen.queryByRole('region', { name: 'Speaker notes' }) !== null
  await user.click(screen.getByRole('button', { name: /window/ }))
  expect([hasNotes(), app.store.getState().notices.at(-1).key]).toEqual([false, 'notice.notesBlocked'])
  for (const isShown of [true, false]) {
    await user.keyboard('s')
    expect(hasNotes()).toBe(isShown)
  }
})

it('plays or pauses with Space while a lesson’s main button has the focus', async () => {
  const onPress = vi.fn()
  function Buttons() {
    usePresenterKeys(null, onPress)
    return ['Next', 'An answer'].map((name) => (
      <button key={name} type="button" data-lesson-next={name === 'Next' || undefined}>
        {name}
      </button>
    ))
  }
  await renderInApp(<Buttons />)
  const pressesButton = (name: string) => fireEvent.keyDown(screen.getByText(name), { key: ' ' })
  expect([pressesButton('Next'), pressesButton('An answer')]).toEqual([false, true])
  expect(onPress.mock.calls).toEqual([['play']])
})
