import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { commandOf } from './curl.ts'
import { requestSentBy } from './curl.fixture.ts'
import { jsonLines } from './jsonLines.ts'

const text = fc.string({ unit: fc.constantFrom(...'\'"`$()\\!;&|#%?[]{}@ \n\0\u202Eé中a'), minLength: 1 })

it('keeps a user’s text as text in the path, the query and the body', async () => {
  await fc.assert(
    fc.property(text, text, text, (id, name, value) => {
      const request = {
        method: 'PUT',
        path: `/v2/apps/${id}`,
        query: { [name]: value },
        body: { [name]: value },
      } as const
      const command = commandOf(request)
      const { method, urls, body } = requestSentBy(command)
      const { pathname, searchParams } = new URL(urls[0])
      const query = Object.fromEntries(searchParams)
      expect({ method, path: decodeURIComponent(pathname), query, body: JSON.parse(body) }).toEqual(request)
      // curl expands brackets and braces, and an interactive shell expands `!`.
      expect(urls).toEqual([expect.not.stringMatching(/[[\]{}!]/)])
      expect(command).not.toMatch(/[\p{Cc}\p{Cf}]/u)
    }),
    { seed: 1, numRuns: 30 },
  )
})

it('prints any reply as JSON with the same value', async () => {
  await fc.assert(
    fc.property(fc.json({ stringUnit: 'binary' }), (json) => {
      const value = JSON.parse(json)
      expect(JSON.stringify(JSON.parse(jsonLines(value, 20).join('\n')))).toBe(JSON.stringify(value))
    }),
    { seed: 1, numRuns: 300 },
  )
})
