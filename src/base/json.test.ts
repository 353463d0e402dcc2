import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { sameJson } from './json.ts'
import { jsonError } from './jsonSyntax.ts'

describe('jsonMistake', () => {
  it.each([
    ['', 'line 1, column 1: expected a value, found the end of the text'],
    ['{"a":1,}', 'line 1, column 8: expected a key in double quotes, found "}"'],
    ["{'a':1}", 'line 1, column 2: expected a key in double quotes, found "\'"'],
    ['{"a" 1}', 'line 1, column 6: expected ":", found "1"'],
    ['[1 2]', 'line 1, column 4: expected "," or "]", found "2"'],
    ['{\n  "a": [1,\n]}', 'line 3, column 1: expected a value, found "]"'],
    ['{"a":1} x', 'line 1, column 9: expected the end of the text, found "x"'],
    ['"a\nb"', 'line 1, column 3: expected a character of a string, or a closing quote, found "\\n"'],
    ['"\\q"', 'line 1, column 2: expected a character of a string, or a closing quote, found "\\\\"'],
    ['01', 'line 1, column 2: expected the end of the text, found "1"'],
    ['nul', 'line 1, column 1: expected a value, found "n"'],
  ])('reports the position at which %j stops being JSON', (text, sentence) => {
    expect(jsonError(text)).toBe(`not JSON at ${sentence}`)
  })

  it('accepts the same texts as JSON.parse', async () => {
    const isJson = (text: string): boolean => {
      try {
        JSON.parse(text)
        return true
      } catch {
        return false
      }
    }
    const broken = fc
      .tuple(fc.json({ maxDepth: 3 }), fc.nat(), fc.constantFrom('', ',', '}', '"', ' ', '1', '\\', '\u0085'))
      .map(([text, at, put]) => {
        const place = at % (text.length + 1)
        return text.slice(0, place) + put + text.slice(place + 1)
      })
    await fc.assert(fc.property(fc.oneof(fc.json(), broken), (text) => (jsonError(text) === null) === isJson(text)))
  })
})

describe('sameJson', () => {
  it('ignores the order of keys, but not the order of lists', () => {
    expect(sameJson({ a: 1, b: [1, 2] }, { b: [1, 2], a: 1 })).toBe(true)
    expect(sameJson([1, 2], [2, 1])).toBe(false)
  })

  it.each([
    [{ a: 1 }, { a: 1, b: 1 }],
    [{ a: null }, {}],
    [[], {}],
    ['1', 1],
    [{ toString: 1 }, {}],
  ])('distinguishes %j from %j', (a, b) => {
    expect(sameJson(a, b)).toBe(false)
    expect(sameJson(b, a)).toBe(false)
  })

  it('is true for a value and its copy', async () => {
    await fc.assert(fc.property(fc.jsonValue(), (value) => sameJson(value, JSON.parse(JSON.stringify(value)))))
  })
})
