// @vitest-environment happy-dom
import { makeSession } from '#store/session/session.ts'
import { act, screen } from '@testing-library/react'
import { expect, it, onTestFinished } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { useSession } from '../widgets/context.ts'
import { Exportable, redactedAppStore } from './Exportable.tsx'

const Region = () => <output>{useSession(({ workspace }) => workspace)}</output>

it('shows the redacted run in the elements that the region has, which keep their scroll position', async () => {
  const { app } = await renderInApp(
    <Exportable>
      <Region />
    </Exportable>,
  )
  const element = screen.getByRole('status')
  const store = makeSession({ ...app.store.getState(), workspace: 'redacted' })
  onTestFinished(() => redactedAppStore.setState({ app: null }))
  act(() => redactedAppStore.setState({ app: { ...app, store } }))
  expect(screen.getByText('redacted')).toBe(element)
})
