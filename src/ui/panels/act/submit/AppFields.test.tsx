// @vitest-environment happy-dom
import { screen } from '@testing-library/react'
import { useState } from 'react'
import { expect, it } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { AppFields } from './AppFields.tsx'
import { SECTIONS } from './appForm.ts'

const field = SECTIONS.at(-1).fields[0]

function FormWithError() {
  const [hasError, setHasError] = useState(true)
  const errors = new Map(hasError ? [[field.id, ['is invalid']]] : [])
  return (
    <>
      <button onClick={() => setHasError(!hasError)}>Toggle the error</button>
      <AppFields doc={{}} errors={errors} onChange={() => {}} />
    </>
  )
}

it('keeps a section open after its error is fixed, and opens a closed section again for a new error', async () => {
  const { user } = await renderInApp(<FormWithError />)
  const section = screen.getByText(/is invalid/).closest('details')
  await user.click(screen.getByText('Toggle the error'))
  expect(section.open).toBe(true)
  section.open = false
  await user.click(screen.getByText('Toggle the error'))
  expect(section.open).toBe(true)
})
