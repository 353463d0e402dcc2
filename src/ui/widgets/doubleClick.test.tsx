// @vitest-environment happy-dom
import { fireEvent } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { ignoreDoubleClicksBehindButtons } from './doubleClick.ts'

const PAGE = `<div id="row"></div><button id="pause">Pause</button><button id="next">Next</button>
  <button id="nextAnew">Next</button><button id="submit" type="submit"></button>
  <div role="dialog"><button id="scale"></button></div>
  <div role="menu"><div role="menuitem" id="submenu"></div><div role="menuitem" id="crash"></div></div>`

/** Returns how many events of the second click reach its target. */
function clickTwice(firstId, secondId, distancePx) {
  const listen = vi.spyOn(document, 'addEventListener')
  ignoreDoubleClicksBehindButtons()
  document.body.innerHTML = PAGE
  const [first, second] = [firstId, secondId].map((id) => document.getElementById(id))
  const onClick = vi.fn()
  for (const type of ['click', 'dblclick']) second.addEventListener(type, onClick)
  fireEvent.mouseDown(first, { detail: 1, clientX: 100, clientY: 100 })
  for (const fire of [fireEvent.mouseDown, fireEvent.click, fireEvent.dblClick])
    fire(second, { detail: 2, clientX: 100 + distancePx, clientY: 100 })
  for (const call of listen.mock.calls) document.removeEventListener(...call)
  listen.mockRestore()
  document.body.replaceChildren()
  return onClick.mock.calls.length
}

it.each([
  ['row', 'row', true],
  ['scale', 'scale', true],
  ['next', 'next', true],
  ['next', 'nextAnew', true],
  ['next', 'pause', false],
  ['row', 'pause', false],
  ['submit', 'submit', false],
  ['next', 'row', false],
  ['next', 'scale', false],
  ['scale', 'pause', false],
  ['submenu', 'crash', false],
])('a double click that begins on "%s" reaches "%s": %s', (firstId, secondId, isReached) => {
  expect(clickTwice(firstId, secondId, 10)).toBe(isReached ? 2 : 0)
})

it.each(['pause', 'submit', 'row'])('a quick tap on "%s" at another place is a tap of its own', (secondId) => {
  expect(clickTwice('next', secondId, 44)).toBe(2)
})
