// @vitest-environment happy-dom
// @module-tag long
import { liveStore } from '#store/live/live.ts'
import { fireEvent, screen } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { ScenarioMenu } from './ScenarioMenu.tsx'

/** happy-dom has no popovers, so the test sends the browser's event. */
async function openMenu() {
  await renderInApp(<ScenarioMenu />)
  const popover = Object.assign(document.querySelector('[popover]'), { hidePopover: () => undefined })
  fireEvent(popover, Object.assign(new Event('beforetoggle'), { newState: 'open' }))
  await screen.findByText('Use DC/OS timeouts')
}

it('opens the live cluster, even if no client has used it', async () => {
  const watch = vi.fn()
  liveStore.setState({ watch })
  onTestFinished(() => liveStore.setState(liveStore.getInitialState(), true))
  await openMenu()
  fireEvent.click(screen.getByText('Live cluster'))
  await expect.poll(() => watch.mock.calls, { timeout: 20_000 }).toHaveLength(1)
})

it('has no live cluster if the server has none', async () => {
  await openMenu()
  expect(screen.queryByText('Live cluster')).toBeNull()
})
