// @vitest-environment happy-dom
import { fireEvent } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { ignoreDoubleClicksBehindButtons } from './doubleClick.ts'

const PAGE = `<div id="row"></div><button id="pause">Pause</button><button id="next">Next</button>
  <button id="nextAnew">Next</button><button id="submit" type="submit"></button>
  <div role="dialog"><button id="scale"></button></div>
  <div role="menu"><div role="menuitem" id="submenu"></div><div role="menuitem" id="crash"></div></div>`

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
  const listen = vi.spyOn(document, 'addEventListener')
  ignoreDoubleClicksBehindButtons()
  document.body.innerHTML = PAGE
  const [first, second] = [firstId, secondId].map((id) => document.getElementById(id))
  const onClick = vi.fn()
  for (const type of ['click', 'dblclick']) second.addEventListener(type, onClick)
  fireEvent.mouseDown(first, { detail: 1 })
  fireEvent.click(second, { detail: 2 })
  fireEvent.dblClick(second, { detail: 2 })
  for (const call of listen.mock.calls) document.removeEventListener(...call)
  listen.mockRestore()
  document.body.replaceChildren()
  expect(onClick).toHaveBeenCalledTimes(isReached ? 2 : 0)
})
