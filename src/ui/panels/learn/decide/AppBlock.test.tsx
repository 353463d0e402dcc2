// @vitest-environment happy-dom
import { screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { useState } from 'react'
import { AppBlock } from './AppBlock.tsx'

it('takes a dragged app out again on the next click, by keyboard or pointer', async () => {
  const size = { cpus: 1, memMb: 128 }
  const target = { current: { getBoundingClientRect: () => new DOMRect(-9, -9, 99, 99) } }
  const onRemove = vi.fn()
  function Block() {
    const app = { id: '/a', ...size }
    const [isPlaced, setPlaced] = useState(false)
    return <AppBlock app={app} rest={size} onPlace={() => setPlaced(true)} {...{ isPlaced, target, onRemove }} />
  }
  const { user } = await renderInApp(<Block />)
  const block = screen.getByRole('button')
  await user.pointer([{ keys: '[MouseLeft>]', target: block }, { coords: { clientX: 50 } }, '[/MouseLeft]'])
  expect(block.dataset.state).toBe('in')
  expect(onRemove).not.toHaveBeenCalled()
  await user.keyboard('{Enter}')
  await user.click(block)
  expect(onRemove).toHaveBeenCalledTimes(2)
})
