// @vitest-environment happy-dom
import { act, cleanup, render, screen } from '@testing-library/react'
import { expect, it, onTestFinished } from 'vitest'
import { ChoiceList } from './ChoiceList.tsx'

const captionWith = (label: string) => (
  <section aria-label="caption" tabIndex={-1} data-caption>
    <ChoiceList choices={[{ label }]} />
  </section>
)

it('moves the focus to the caption when the focused choice is replaced', async () => {
  onTestFinished(cleanup)
  const { rerender } = render(captionWith('Crash the master'))
  screen.getByRole('button').focus()
  await act(async () => rerender(captionWith('Restart the master')))
  expect(document.activeElement).toBe(screen.getByRole('region'))
})
