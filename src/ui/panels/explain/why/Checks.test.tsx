// @vitest-environment happy-dom
import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { CappedList } from './Checks.tsx'

it('says how many rows a long list leaves out', async () => {
  await renderInApp(<CappedList rows={Array.from({ length: 63 }, (_, index) => `agent-${index + 1}`)} />)
  expect(screen.getByText('agent-60').nextSibling?.textContent).toBe('and 3 more')
})
