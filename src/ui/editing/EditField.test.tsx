// @vitest-environment happy-dom
import { screen } from '@testing-library/react'
import { useState } from 'react'
import { expect, it } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { EditField } from './EditField.tsx'

function Card() {
  const [isOpen, setOpen] = useState(true)
  return (
    <>
      <button onClick={() => setOpen(false)}>Close</button>
      {isOpen && <EditField label="Memory" value="4096" apply={(text) => (text === 'lots' ? 'Enter a size.' : null)} />}
    </>
  )
}

it.each([
  ['lots', [{ label: 'Memory', text: 'lots', why: 'Enter a size.' }]],
  ['512', []],
])('reports a refused value when its card closes: %s', async (text, expected) => {
  const { app, user } = await renderInApp(<Card />)
  await user.clear(screen.getByLabelText('Memory'))
  await user.keyboard(text)
  await user.click(screen.getByText('Close'))
  expect(app.store.getState().notices.map(({ params }) => params)).toEqual(expected)
})
