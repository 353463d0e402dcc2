import { expect, it } from 'vitest'
import { methodOrTypeRefusal } from './v1.ts'

it('refuses a GET in plain text, and names the allowed method', () => {
  const reply = methodOrTypeRefusal({ method: 'GET', headers: {} })
  expect(reply).toMatchObject({ status: 405, headers: { allow: 'POST', 'content-type': 'text/plain; charset=utf-8' } })
})
