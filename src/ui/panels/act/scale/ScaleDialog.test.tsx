// @vitest-environment happy-dom
import { screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { appEditor } from '../submit/editing.fixture.tsx'
import { ScaleDialog } from './ScaleDialog.tsx'

it('replaces the proposed number with the typed one', async () => {
  const { start, choose, user, branch } = await appEditor({ scale: ScaleDialog })
  start({ id: '/web', cmd: 'sleep infinity', cpus: 0.5, instances: 3 })
  choose('Scale')
  await waitFor(() => expect(document.activeElement).toBe(screen.getByRole('spinbutton')))
  await user.keyboard('5{Enter}')
  expect(branch().document.actions.at(-1)).toMatchObject({ do: 'scaleApp', instances: 5 })
})
