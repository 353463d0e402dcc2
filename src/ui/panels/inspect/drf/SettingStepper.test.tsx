// @vitest-environment happy-dom
import { fireEvent, screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { fill, renderInApp } from '../../../render.fixture.tsx'
import { SettingStepper } from './SettingStepper.tsx'

it('keeps an invalid value in the field, and says what it needs', async () => {
  const onChange = vi.fn()
  await renderInApp(<SettingStepper setting="count" label="Tasks" value={3} onChange={onChange} />)
  const field = screen.getByRole('textbox')
  for (const text of ['', '2.5']) {
    fill(field, text)
    fireEvent.blur(field)
    expect([field.value, screen.getByRole('alert').textContent]).toEqual([text, 'Enter a whole number above 0.'])
  }
  fill(field, '4')
  fireEvent.blur(field)
  expect([onChange.mock.calls, screen.queryByRole('alert')]).toEqual([[[4]], null])
})

it('applies pending steps as one change when the user clicks elsewhere', async () => {
  const onChange = vi.fn()
  await renderInApp(<SettingStepper setting="weight" label="Weight" value={3} onChange={onChange} />)
  const more = screen.getByRole('button', { name: 'Increase: Weight' })
  fireEvent.click(more)
  fireEvent.pointerDown(more)
  fireEvent.click(more)
  fireEvent.pointerDown(document.body)
  expect(onChange.mock.calls).toEqual([[5]])
})

it('keeps a quota whose emptied field is cancelled with Escape', async () => {
  const onChange = vi.fn()
  await renderInApp(<SettingStepper setting="limit" label="CPU limit" value={3} onChange={onChange} />)
  const field = screen.getByRole('textbox')
  fill(field, '')
  fireEvent.keyDown(field, { key: 'Escape' })
  fireEvent.blur(field)
  expect([field.value, onChange.mock.calls]).toEqual(['3', []])
})
