// @vitest-environment happy-dom
import { runOf, WORDS } from '#views/diagram/diagram.fixture.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { render, renderHook } from '@testing-library/react'
import { createElement } from 'react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { WordsContext } from '../widgets/context.ts'
import { Diagram } from './Diagram.tsx'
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

it('draws a launch from its props, without the stores of the page', { tags: 'long' }, () => {
  const { trace, scenario } = runOf('first-app')
  const image = { width: 800, maxRows: 20 }
  const diagram = createElement(Diagram, { trace, scenario, image, ordinal: trace.count - 1, view: DEFAULT_VIEW })
  const { container, unmount } = render(createElement(WordsContext, { value: WORDS }, diagram))
  onTestFinished(unmount)
  expect(container.querySelectorAll('[data-records]').length).toBeGreaterThan(5)
})
