/**
 * Parses the predicate by which a search over seeds selects simulated runs. It compares measures: numbers that are
 * computed from a run. `measures.ts` lists the measures; `features/sweep/analysis` computes them.
 *
 * ```
 * expression = term { "or" term }          term = factor { "and" factor }
 * factor     = "not" factor | "(" expression ")" | comparison
 * comparison = value [ ( "<" | "<=" | ">" | ">=" | "=" | "!=" ) value ]
 * value      = number [ "ms" | "s" | "min" | "%" ] | name [ "(" [ word { "," word } ] ")" ]
 * ```
 * A comparison without an operator is true if its value is above 0.
 */
import { err, ok, type Result } from '#base/result.ts'

const OPERATORS = ['<', '<=', '>', '>=', '=', '!='] as const
export type Operator = (typeof OPERATORS)[number]

/** A use of a measure: `name(a, b)` has the `words` a and b. `at` is its offset in the text. */
export type Call = {
  readonly kind: 'call'
  readonly name: string
  readonly words: readonly string[]
  readonly at: number
}
export type Value = Call | { readonly kind: 'number'; readonly value: number }

export type Expression =
  | { readonly kind: 'or' | 'and'; readonly left: Expression; readonly right: Expression }
  | { readonly kind: 'not'; readonly of: Expression }
  | { readonly kind: 'compare'; readonly left: Value; readonly operator: Operator; readonly right: Value }

/** Selects an error's translation. `letter`: a bad character. `many`: a surplus token. `words`: wrong arity. */
export type SyntaxCode =
  | 'letter'
  | 'missing'
  | 'value'
  | 'many'
  | 'long'
  | 'measure'
  | 'words'
  | 'state'
  | 'parameter'
  | 'range'

/** Offset in the text, from 0, and the error. */
export interface SyntaxIssue {
  readonly at: number
  readonly message: string
  readonly code: SyntaxCode
  /** Subject of the error: the character, the word or the missing part. */
  readonly about: string
}

interface Token {
  readonly text: string
  readonly at: number
}

/** Maximum length of a predicate, which also bounds the parser's recursion. */
export const MAX_LENGTH = 1000

/** An operator or punctuation, a number with an optional unit, or a word (a name, an id or a role). */
const TOKEN = /\s*(<=|>=|!=|[<>=(),]|\d+(?:\.\d+)?(?:ms|s|min|%)?|[A-Za-z_/*][\w./:@~-]*)/y
/** An alias of `rescindedDuringAccept`. We replace it by a text of equal length, so that errors keep their offsets. */
const MULTI_WORD_MEASURE = /\brescinded during accept\b/g
const UNITS: Readonly<Record<string, number>> = { ms: 1, s: 1000, min: 60_000, '%': 0.01, '': 1 }

export function parsePredicate(text: string): Result<Expression, SyntaxIssue> {
  try {
    if (text.length > MAX_LENGTH)
      throw new ParseError(MAX_LENGTH, 'long', String(MAX_LENGTH), `longer than ${MAX_LENGTH} characters`)
    const tokens = tokensOf(text.replace(MULTI_WORD_MEASURE, 'rescindedDuringAccept  '))
    const parsed = expression(tokens)
    const { text: leftover, at } = peek(tokens)
    if (leftover !== '') throw new ParseError(at, 'many', leftover, `'${leftover}' is one word too many`)
    return ok(parsed)
  } catch (error) {
    if (error instanceof ParseError) return err(error.issue)
    throw error
  }
}

/** The last token is empty and marks the end. */
function tokensOf(text: string): Token[] {
  const found: Token[] = []
  for (let at = 0; text.slice(at).trim() !== ''; at = TOKEN.lastIndex) {
    TOKEN.lastIndex = at
    const word = TOKEN.exec(text)?.[1]
    const start = text.length - text.slice(at).trimStart().length
    if (word === undefined)
      throw new ParseError(start, 'letter', text.charAt(start), `'${text[start]}' is not understood here`)
    found.push({ text: word, at: start })
  }
  return [...found, { text: '', at: text.length }]
}

class ParseError extends Error {
  readonly issue: SyntaxIssue

  constructor(at: number, code: SyntaxCode, about: string, message: string) {
    super(message)
    this.issue = { at, message, code, about }
  }
}

/** The next token, without consuming it. The parsing functions below consume tokens by removing them from the list. */
const peek = (tokens: readonly Token[]): Token => tokens[0] as Token

function consumeIf(tokens: Token[], text: string): boolean {
  return peek(tokens).text === text && tokens.shift() !== undefined
}

function throwMissing(tokens: readonly Token[], expectedToken: string, description: string): never {
  throw new ParseError(peek(tokens).at, 'missing', expectedToken, `${description} is missing`)
}

function expression(tokens: Token[]): Expression {
  let left = term(tokens)
  while (consumeIf(tokens, 'or')) left = { kind: 'or', left, right: term(tokens) }
  return left
}

function term(tokens: Token[]): Expression {
  let left = factor(tokens)
  while (consumeIf(tokens, 'and')) left = { kind: 'and', left, right: factor(tokens) }
  return left
}

function factor(tokens: Token[]): Expression {
  if (consumeIf(tokens, 'not')) return { kind: 'not', of: factor(tokens) }
  if (consumeIf(tokens, '(')) {
    const inner = expression(tokens)
    if (!consumeIf(tokens, ')')) throwMissing(tokens, ')', "')'")
    return inner
  }
  return comparison(tokens)
}

function comparison(tokens: Token[]): Expression {
  const left = value(tokens)
  const operator = OPERATORS.find((candidate) => consumeIf(tokens, candidate))
  if (operator) return { kind: 'compare', left, operator, right: value(tokens) }
  return { kind: 'compare', left, operator: '>', right: { kind: 'number', value: 0 } }
}

function value(tokens: Token[]): Value {
  const { text, at } = peek(tokens)
  if (text === '') throwMissing(tokens, '', 'a measure or a number')
  tokens.shift()
  const number = /^(\d+(?:\.\d+)?)(ms|s|min|%)?$/.exec(text)
  if (number) return { kind: 'number', value: Number(number[1]) * (UNITS[number[2] ?? ''] as number) }
  if (!/^[A-Za-z_]/.test(text) || ['and', 'or', 'not'].includes(text))
    throw new ParseError(at, 'value', text, `'${text}' stands where a measure is due`)
  return { kind: 'call', name: text, words: argumentList(tokens), at }
}

function argumentList(tokens: Token[]): string[] {
  if (!consumeIf(tokens, '(')) return []
  const found: string[] = []
  while (!consumeIf(tokens, ')')) {
    if (found.length > 0 && !consumeIf(tokens, ',')) throwMissing(tokens, ')', "',' or ')'")
    if (!/^[\w/*]/.test(peek(tokens).text)) throwMissing(tokens, ')', "a word or ')'")
    found.push((tokens.shift() as Token).text)
  }
  return found
}

/** The measures that an expression names, from left to right. */
export function callsIn(node: Expression): readonly Call[] {
  if (node.kind === 'not') return callsIn(node.of)
  if (node.kind !== 'compare') return [...callsIn(node.left), ...callsIn(node.right)]
  return [node.left, node.right].filter((candidate) => candidate.kind === 'call')
}
