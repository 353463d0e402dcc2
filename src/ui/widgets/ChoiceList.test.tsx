// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { ChoiceList } from './ChoiceList.tsx'

it('ignores the second tap of a double tap, which lands on the next suggestion', () => {
  onTestFinished(cleanup)
  const [crash, restart] = [vi.fn(), vi.fn()]
  const { rerender } = render(<ChoiceList choices={[{ label: 'Crash the master', run: crash }]} />)
  fireEvent.click(screen.getByRole('button'), { detail: 1 })
  expect(crash).toHaveBeenCalledOnce()
  rerender(<ChoiceList choices={[{ label: 'Restart the master', run: restart }]} />)
  fireEvent.click(screen.getByRole('button'), { detail: 2 })
  expect(restart).not.toHaveBeenCalled()
  fireEvent.click(screen.getByRole('button'), { detail: 1 })
  expect(restart).toHaveBeenCalledOnce()
})
