// @vitest-environment happy-dom
import { cleanup, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { enableFocusRecovery } from './focusRecovery.ts'

beforeEach(() => {
  enableFocusRecovery()
  vi.spyOn(Element.prototype, 'getClientRects').mockImplementation(function () {
    return this.isConnected ? [{}] : []
  })
})
afterEach(() => {
  cleanup()
  vi.restoreAllMocks()
})

function pageWith(place: string, label: string | null) {
  const button = label && <button key={label} type="button" aria-label={label} />
  return (
    <>
      <section aria-label="caption" tabIndex={-1} data-main-focus>
        {place === 'caption' && button}
      </section>
      <section aria-label="diagram" tabIndex={-1}>
        {place === 'diagram' && button}
      </section>
      <div>{place === 'card' && button}</div>
    </>
  )
}

it.each([
  ['card', 'Restart', 'Restart'],
  ['card', null, 'caption'],
  ['caption', 'Restart', 'caption'],
  ['diagram', null, 'diagram'],
])('when a button in the %s is replaced by %s, the focus moves to: %s', async (place, next, focused) => {
  const { rerender } = render(pageWith(place, 'Power off'))
  screen.getByRole('button').focus()
  rerender(pageWith(place, next))
  await expect.poll(() => document.activeElement, { interval: 5 }).toBe(screen.getByLabelText(focused))
})

it('moves the focus to the replacement if the page changes again before the next frame', async () => {
  const { rerender, container } = render(pageWith('card', 'Power off'))
  screen.getByRole('button').focus()
  rerender(pageWith('card', 'Restart'))
  await Promise.resolve()
  container.append(document.createElement('p'))
  await expect.poll(() => document.activeElement, { interval: 5 }).toBe(screen.getByLabelText('Restart'))
})

it('leaves the focus where a component has put it', async () => {
  const { rerender } = render(pageWith('card', 'Power off'))
  screen.getByRole('button').focus()
  rerender(pageWith('card', null))
  await Promise.resolve()
  screen.getByLabelText('diagram').focus()
  await new Promise(requestAnimationFrame)
  expect(document.activeElement).toBe(screen.getByLabelText('diagram'))
})
