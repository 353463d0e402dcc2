// @vitest-environment happy-dom
import { cleanup, render, screen } from '@testing-library/react'
import { expect, it, onTestFinished } from 'vitest'
import { ChoiceList } from './ChoiceList.tsx'

it('a choice keeps the focus when its effect appears', () => {
  onTestFinished(cleanup)
  const listWith = (effect) => <ChoiceList choices={[{ label: 'Request 3 GB', effect }]} />
  const { rerender } = render(listWith(''))
  screen.getByRole('button').focus()
  rerender(listWith('1 of 1 is running at 40 s'))
  expect(document.activeElement).toBe(screen.getByRole('button', { name: /is running/ }))
})
