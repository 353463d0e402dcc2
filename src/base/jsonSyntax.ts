/** Finds the first syntax error of a JSON text. `JSON.parse` words it differently in each engine. */

/** English names of the tokens that the scanner can expect, for its errors. */
export const JSON_TOKENS = {
  end: 'the end of the text',
  character: 'a character of a string, or a closing quote',
  key: 'a key in double quotes',
  string: 'a string',
  value: 'a value',
  depth: 'at most 1000 levels',
  colon: '":"',
  objectEnd: '"," or "}"',
  listEnd: '"," or "]"',
} as const
type Token = keyof typeof JSON_TOKENS

export interface JsonSyntaxError {
  /** Position in the text, from 0. */
  readonly offset: number
  readonly line: number
  readonly column: number
  readonly expected: Token
  /** The character in quotes, or its code point; null at the end of the text. */
  readonly found: string | null
}

interface Reader {
  readonly text: string
  at: number
}

/** Thrown with the expected token as its message, and caught only in this file. The reader stays at the error. */
class ScanError extends Error {}

/** The first syntax error as an English sentence, or null if the text is JSON. */
export function jsonError(text: string): string | null {
  const error = jsonSyntaxError(text)
  if (error === null) return null
  const { line, column, expected, found } = error
  return `not JSON at line ${line}, column ${column}: expected ${JSON_TOKENS[expected]}, found ${found ?? JSON_TOKENS.end}`
}

/** The first syntax error of a text that `JSON.parse` refused, or null. O(n); nesting is limited to 1000 levels. */
export function jsonSyntaxError(text: string): JsonSyntaxError | null {
  const reader: Reader = { text, at: 0 }
  try {
    skipValue(reader, 0)
    skipBlanks(reader)
    if (reader.at < text.length) throw new ScanError('end')
    return null
  } catch (caught) {
    if (!(caught instanceof ScanError)) throw caught
    return withLineAndColumn(reader, caught.message as Token)
  }
}

/** Quotes a character for an error message; an invisible non-ASCII character is shown as `U+XXXX`. */
function characterText(code: number): string {
  const character = String.fromCodePoint(code)
  const isInvisible = code > 127 && /[\s\p{Cf}]/u.test(character)
  return isInvisible ? `U+${code.toString(16).toUpperCase().padStart(4, '0')}` : JSON.stringify(character)
}

function withLineAndColumn({ text, at }: Reader, expected: Token): JsonSyntaxError {
  const before = text.slice(0, at).split('\n')
  const column = (before.at(-1) ?? '').length + 1
  const found = at >= text.length ? null : characterText(text.codePointAt(at) ?? 0)
  return { offset: at, line: before.length, column, expected, found }
}

function skipBlanks(reader: Reader): void {
  while (/[ \t\n\r]/.test(reader.text.charAt(reader.at))) reader.at += 1
}

function skipToken(reader: Reader, pattern: RegExp, expected: Token): void {
  pattern.lastIndex = reader.at
  if (!pattern.test(reader.text)) throw new ScanError(expected)
  reader.at = pattern.lastIndex
}

const KEYWORD_OR_NUMBER = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y
/** Plain characters, the control characters that JSON allows unescaped, or one escape sequence. */
const STRING_PART = /[^"\\\p{Cc}]+|[\u007f-\u009f]+|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/uy

function skipString(reader: Reader, expected: Token): void {
  if (!skipIfNext(reader, '"')) throw new ScanError(expected)
  while (reader.text[reader.at] !== '"') skipToken(reader, STRING_PART, 'character')
  reader.at += 1
}

function skipValue(reader: Reader, depth: number): void {
  skipBlanks(reader)
  const first = reader.text[reader.at]
  if (first === '"') skipString(reader, 'string')
  else if (first === '{') skipMembers(reader, depth, '}')
  else if (first === '[') skipMembers(reader, depth, ']')
  else skipToken(reader, KEYWORD_OR_NUMBER, 'value')
}

/** Skips blanks, and then `character` if it comes next. Returns whether it did. */
function skipIfNext(reader: Reader, character: string): boolean {
  skipBlanks(reader)
  const isNext = reader.text[reader.at] === character
  if (isNext) reader.at += 1
  return isNext
}

function skipMembers(reader: Reader, depth: number, close: '}' | ']'): void {
  if (depth >= 1000) throw new ScanError('depth')
  reader.at += 1
  if (skipIfNext(reader, close)) return
  do {
    if (close === '}') {
      skipString(reader, 'key')
      if (!skipIfNext(reader, ':')) throw new ScanError('colon')
    }
    skipValue(reader, depth + 1)
  } while (skipIfNext(reader, ','))
  if (!skipIfNext(reader, close)) throw new ScanError(close === '}' ? 'objectEnd' : 'listEnd')
}
