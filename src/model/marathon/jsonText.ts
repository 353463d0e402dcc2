/**
 * Parses the JSON of a request to Marathon. If `JSON.parse` fails, `locateError` finds the error with the scanner of
 * `base/jsonSyntax.ts` and phrases it as Marathon does, so that the message is the same in every JavaScript engine.
 */
import { isPlainObject } from '#base/json.ts'
import { type JsonSyntaxError, jsonSyntaxError } from '#base/jsonSyntax.ts'
import { type Result, err, ok } from '#base/result.ts'

export type Json = null | boolean | number | string | readonly Json[] | JsonObject
export interface JsonObject {
  readonly [key: string]: Json
}

/** Maximum nesting depth of a document, so that parsing cannot exhaust the stack. */
export const MAX_DEPTH = 200

export type JsonParseError = Pick<JsonSyntaxError, 'offset' | 'line' | 'column'> & { readonly what: string }

export function isObject(value: Json | undefined): value is JsonObject {
  return isPlainObject(value)
}

export function parseJson(text: string): Result<Json, JsonParseError> {
  const tooDeepAt = firstTooDeep(text, MAX_DEPTH)
  if (tooDeepAt !== null) return failure(text, { offset: tooDeepAt, what: `nested deeper than ${MAX_DEPTH} levels` })
  try {
    return ok(JSON.parse(text) as Json)
  } catch {
    return failure(text, locateError(text))
  }
}

/** `Unexpected character ('}' (code 125)): expected … (line 3, column 9)`. */
export function describeJsonError({ what, line, column }: JsonParseError): string {
  return `${what} (line ${line}, column ${column})`
}

function failure(text: string, { offset, what }: ErrorAtOffset): Result<never, JsonParseError> {
  const before = text.slice(0, offset)
  return err({ offset, line: before.split('\n').length, column: offset - before.lastIndexOf('\n'), what })
}

/** The offset of the first bracket beyond `maxDepth`, or null. */
export function firstTooDeep(text: string, maxDepth: number): number | null {
  let depth = 0
  let isInString = false
  for (let i = 0; i < text.length; i += 1) {
    const character = text[i]
    if (isInString) {
      if (character === '\\') i += 1
      else if (character === '"') isInString = false
    } else if (character === '"') isInString = true
    else if (character === '{' || character === '[') {
      depth += 1
      if (depth > maxDepth) return i
    } else if (character === '}' || character === ']') depth -= 1
  }
  return null
}

type ErrorAtOffset = Pick<JsonParseError, 'offset' | 'what'>

const EXPECTED: Readonly<Record<JsonSyntaxError['expected'], string>> = {
  end: 'end-of-input',
  character: 'an escape instead of a control character',
  key: 'double-quote to start field name',
  string: 'a value',
  value: 'a value',
  depth: 'a value',
  colon: 'a colon to separate field name and value',
  objectEnd: 'comma to separate Object entries',
  listEnd: 'comma to separate Array entries',
}

function unexpected(text: string, offset: number, wanted: string): ErrorAtOffset {
  const character = text[offset]
  const found =
    character === undefined ? 'end-of-input' : `character ('${character}' (code ${character.codePointAt(0)}))`
  return { offset, what: `Unexpected ${found}: was expecting ${wanted}` }
}

/** The scanner stops at the backslash of a bad escape; Marathon reports the character that is wrong. */
function errorInString(text: string, offset: number): ErrorAtOffset {
  if (offset === text.length) return unexpected(text, offset, 'closing quote for a string value')
  if (text[offset] !== '\\') return unexpected(text, offset, EXPECTED.character)
  const digits = /^u[\dA-Fa-f]*/.exec(text.slice(offset + 1, offset + 5))?.[0]
  return unexpected(text, offset + 1 + (digits?.length ?? 0), digits ? 'a hexadecimal digit' : 'a known escape')
}

/** Finds the first syntax error in a text that the engine refused. */
function locateError(text: string): ErrorAtOffset {
  const error = jsonSyntaxError(text)
  if (error === null) return { offset: text.length, what: 'Unexpected end-of-input' }
  const { offset, expected } = error
  if (expected === 'character') return errorInString(text, offset)
  // The scanner reads `nullx` as `null` and stops at the `x`; Marathon reports the whole word.
  const literal = /(?:true|false|null)$/.exec(text.slice(Math.max(0, offset - 5), offset))?.[0] ?? ''
  const start = offset - literal.length
  const word = /^[A-Za-z_$][\w$]*/.exec(text.slice(start))?.[0] ?? ''
  const isAtValue = literal !== '' || expected === 'value'
  if (isAtValue && word !== literal)
    return { offset: start, what: `Unrecognized token '${word}': was expecting 'null', 'true' or 'false'` }
  if (offset === text.length && (expected === 'objectEnd' || expected === 'listEnd'))
    return {
      offset,
      what: `Unexpected end-of-input: expected close marker for ${expected === 'objectEnd' ? 'Object' : 'Array'}`,
    }
  return unexpected(text, offset, EXPECTED[expected])
}
