// @vitest-environment happy-dom
import { screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { renderInApp } from '../../../render.fixture.tsx'
import { useState } from 'react'
import { AppBlock } from './AppBlock.tsx'

it('takes a dragged app out again on the next click, by keyboard or pointer', async () => {
  const size = { cpus: 1, memMb: 128 }
  const target = { current: { getBoundingClientRect: () => new DOMRect(-9, -9, 99, 99) } }
  const onTake = vi.fn()
  function Block() {
    const [isIn, setIn] = useState(false)
    return (
      <AppBlock app={{ id: '/a', ...size }} rest={size} onPlace={() => setIn(true)} {...{ isIn, target, onTake }} />
    )
  }
  const { user } = await renderInApp(<Block />)
  const block = screen.getByRole('button')
  await user.pointer([{ keys: '[MouseLeft>]', target: block }, { coords: { clientX: 50 } }, '[/MouseLeft]'])
  expect(block.dataset.state).toBe('in')
  expect(onTake).not.toHaveBeenCalled()
  await user.keyboard('{Enter}')
  await user.click(block)
  expect(onTake).toHaveBeenCalledTimes(2)
})
