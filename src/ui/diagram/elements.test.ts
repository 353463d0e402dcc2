// @vitest-environment happy-dom
import { renderHook } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { renderSvgNodes, svgNode } from './nodes.ts'
import { useRowEvents } from './useRowEvents.ts'

it('lets a reused element change between a text and children', () => {
  const parent = document.createElement('div')
  const texts = ['a', [svgNode('tspan', {}, 'b')], 'c'].map((content) => {
    renderSvgNodes(parent, [svgNode('text', {}, content)])
    return parent.textContent
  })
  expect(texts).toEqual(['a', 'b', 'c'])
})

it('times no long press after two fingers are lifted', () => {
  const events = renderHook(() => useRowEvents({})).result.current
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  events.onPointerDown({ pointerType: 'touch' })
  events.onPointerDown({ pointerType: 'touch' })
  expect(vi.getTimerCount()).toBe(1)
  events.onPointerUp()
  expect(vi.getTimerCount()).toBe(0)
})
