/** Parses a regular expression into a syntax tree, by recursive descent. Source: java.util.regex.Pattern. */
import { type CharSet, ESCAPED_SETS, caseInsensitive, isLineEnd, not, propertySet, range } from './patternSets.ts'

/** Marathon uses Java's syntax. Mesos and BCS use RE2, which has neither look-around nor nested classes. */
export type Syntax = 'java' | 're2'

/** The zero-width assertions `^`, `\z`, `$` (which allows a final line break), `\b` and `\B`. */
export type Anchor = 'start' | 'end' | 'lastLine' | 'word' | 'notWord'

export type Node =
  | { readonly kind: 'set'; readonly set: CharSet }
  | { readonly kind: 'assert'; readonly at: Anchor }
  | { readonly kind: 'look'; readonly part: Node; readonly isAhead: boolean; readonly isNegated: boolean } // Look-around.
  | { readonly kind: 'sequence' | 'choice'; readonly parts: readonly Node[] }
  | { readonly kind: 'repeat'; readonly part: Node; readonly min: number; readonly max: number | null }

/** The pattern is invalid. */
export class PatternError extends Error {}

/** The pattern may be valid, but uses something that is not implemented here. */
export class UnsupportedPattern extends PatternError {}

/** Highest count in `{n,m}`. */
const MAX_REPEAT_COUNT = 1000
const MAX_NESTING = 100
/** How far `#consumeMatch` looks ahead. */
const MAX_TOKEN_LENGTH = 64

const CONTROL_CODES: ReadonlyMap<string, number> = new Map(Object.entries({ t: 9, n: 10, r: 13, f: 12, a: 7, e: 27 }))
const ANCHORS: Readonly<Record<string, Anchor>> = { b: 'word', B: 'notWord', A: 'start', z: 'end', Z: 'lastLine' }

export function parsePattern(source: string, syntax: Syntax): Node {
  return new Parser([...expandQuotes(source)], syntax).parseAll()
}

/** Replaces `\Q…\E` by escaped characters, as Java does before it parses. */
function expandQuotes(source: string): string {
  return source.replace(/\\Q(.*?)(?:\\E|$)|\\./gs, (whole, quoted?: string) =>
    quoted === undefined ? whole : [...quoted].map((c) => `\\x{${c.codePointAt(0)?.toString(16)}}`).join(''),
  )
}

class Parser {
  readonly #chars: readonly string[]
  readonly #syntax: Syntax
  #position = 0
  #nesting = 0
  /** Letters of the flags that are on: `i` ignores case, `s` lets a dot match line breaks. */
  #flags = ''

  constructor(chars: readonly string[], syntax: Syntax) {
    this.#chars = chars
    this.#syntax = syntax
  }

  parseAll(): Node {
    const node = this.#choice()
    if (this.#position < this.#chars.length) throw new PatternError('an unmatched closing bracket')
    return node
  }

  #choice(): Node {
    const parts = [this.#sequence()]
    while (this.#consume('|')) parts.push(this.#sequence())
    return parts.length === 1 ? (parts[0] as Node) : { kind: 'choice', parts }
  }

  #sequence(): Node {
    const parts: Node[] = []
    for (let c = this.#peek(); c !== undefined && c !== '|' && c !== ')'; c = this.#peek())
      parts.push(this.#quantifiedAtom())
    return { kind: 'sequence', parts }
  }

  #quantifiedAtom(): Node {
    const flags = this.#consumeMatch(/^\(\?([a-zA-Z]*)-?([a-zA-Z]*)\)/) // inline flags such as `(?i-s)`
    if (flags) {
      this.#setFlags(flags)
      return { kind: 'sequence', parts: [] }
    }
    const part = this.#atom()
    const bounds = this.#quantifier()
    if (bounds === null) return part
    if (this.#peek() === '+') throw new UnsupportedPattern('a possessive repeat')
    this.#consume('?') // A lazy repeat accepts the same texts as a greedy one.
    return { kind: 'repeat', part, ...bounds }
  }

  #quantifier(): { min: number; max: number | null } | null {
    if (this.#consume('*')) return { min: 0, max: null }
    if (this.#consume('+')) return { min: 1, max: null }
    if (this.#consume('?')) return { min: 0, max: 1 }
    if (!this.#consume('{')) return null
    const min = this.#count()
    let max: number | null = min
    if (this.#consume(',')) max = this.#peek() === '}' ? null : this.#count()
    if (!this.#consume('}') || (max !== null && max < min)) throw new PatternError('an illegal repeat')
    return { min, max }
  }

  #count(): number {
    const digits = this.#consumeMatch(/^\d+/)?.[0]
    if (digits === undefined) throw new PatternError('an illegal repeat')
    if (Number(digits) > MAX_REPEAT_COUNT) throw new UnsupportedPattern(`a repeat of more than ${MAX_REPEAT_COUNT}`)
    return Number(digits)
  }

  #atom(): Node {
    // Java accepts `{2}` with nothing before it, as a repeat of the empty text.
    if (this.#consumeMatch(/^\{\d+(?:,\d*)?\}/)) throw new UnsupportedPattern('a counted repeat of nothing')
    const anchor = this.#consumeMatch(/^\\([bBAzZ])(?!\{g\})/)?.[1] // but not `\b{g}`, a grapheme boundary
    if (anchor !== undefined) return { kind: 'assert', at: ANCHORS[anchor] as Anchor }
    const c = this.#next()
    switch (c) {
      case '(':
        return this.#nested(() => this.#group())
      case '[':
        return { kind: 'set', set: this.#nested(() => this.#characterClass()) }
      case '.':
        return { kind: 'set', set: this.#flags.includes('s') ? () => true : not(isLineEnd) }
      case '^':
        return { kind: 'assert', at: 'start' }
      case '$':
        return { kind: 'assert', at: 'lastLine' }
      case '*':
      case '+':
      case '?':
      case '{':
        throw new PatternError(`nothing to repeat before '${c}'`)
      default: {
        const codeOrSet = this.#character(c)
        const set = typeof codeOrSet === 'number' ? this.#withCaseFlag(range(codeOrSet, codeOrSet)) : codeOrSet
        return { kind: 'set', set }
      }
    }
  }

  #nested<T>(parse: () => T): T {
    this.#nesting += 1
    if (this.#nesting > MAX_NESTING) throw new UnsupportedPattern('groups nested too deep')
    const parsed = parse()
    this.#nesting -= 1
    return parsed
  }

  #group(): Node {
    const outerFlags = this.#flags
    const look = this.#syntax === 'java' ? this.#consumeMatch(/^\?(<?)([=!])/) : null // `?=`, `?!`, `?<=` or `?<!`
    if (!look && this.#consume('?')) this.#groupPrefix()
    const part = this.#choice()
    if (!this.#consume(')')) throw new PatternError('an unclosed group')
    this.#flags = outerFlags
    return look ? { kind: 'look', part, isAhead: look[1] === '', isNegated: look[2] === '!' } : part
  }

  /** Reads what follows `(?`: optional flags and a colon, or `<name>`. */
  #groupPrefix(): void {
    if (this.#consume('>')) throw new UnsupportedPattern('an atomic group')
    const flags = this.#consumeMatch(/^([a-zA-Z]*)-?([a-zA-Z]*):/)
    if (flags) this.#setFlags(flags)
    else if (!this.#consumeMatch(/^<[A-Za-z][A-Za-z0-9]*>/)) throw new PatternError('an unknown kind of group')
  }

  #setFlags([, on = '', off = '']: RegExpExecArray): void {
    if (/[^idmsuxcU]/.test(on + off)) throw new PatternError('an unknown flag')
    const other = /[^is]/.exec(on)?.[0]
    if (other !== undefined) throw new UnsupportedPattern(`the flag (?${other})`)
    this.#flags = [...new Set(this.#flags + on)].filter((flag) => !off.includes(flag)).join('')
  }

  #withCaseFlag(set: CharSet): CharSet {
    return this.#flags.includes('i') ? caseInsensitive(set) : set
  }

  /** The code point of a literal or an escape, or the class of an escape. `c` was already read. */
  #character(c: string): number | CharSet {
    if (c !== '\\') return c.codePointAt(0) ?? 0
    const code = this.#escapedCode()
    if (code !== null) return code
    const letter = this.#next()
    const lower = letter.toLowerCase()
    const set = lower === 'p' ? this.#property() : ESCAPED_SETS.get(lower)
    if (set) return letter === lower ? set : not(set) // Upper case negates: `\d`, `\D`.
    if (/[1-9k]/.test(letter)) throw new UnsupportedPattern('a back reference')
    if (/[bGNRX]/.test(letter)) throw new UnsupportedPattern(`the escape \\${letter}`)
    if (/[A-Za-z0]/.test(letter) && !CONTROL_CODES.has(letter)) throw new PatternError(`an illegal escape: \\${letter}`)
    return CONTROL_CODES.get(letter) ?? letter.codePointAt(0) ?? 0
  }

  /** A character that is given by its code (`\x41`, `\x{41}`, `\u0041`, `\0101`, `\cA`); null for other escapes. */
  #escapedCode(): number | null {
    const hex = this.#consumeMatch(/^(?:x([\dA-Fa-f]{2})|x\{([\dA-Fa-f]+)\}|u([\dA-Fa-f]{4}))/)
    if (hex) return Number.parseInt(hex[1] ?? hex[2] ?? hex[3] ?? '', 16)
    const octal = this.#consumeMatch(/^0([0-3][0-7]{2}|[0-7]{1,2})/)?.[1]
    if (octal !== undefined) return Number.parseInt(octal, 8)
    return this.#consume('c') ? this.#next().charCodeAt(0) ^ 64 : null // `\cA` is Ctrl-A, code 1
  }

  #property(): CharSet {
    const name = this.#consumeMatch(/^(?:\{([^}]+)\}|([A-Za-z]))/)
    if (!name) throw new PatternError('an illegal character class')
    const set = propertySet(name[1] ?? name[2] ?? '')
    if (!set) throw new UnsupportedPattern(`the class \\p${name[0]}`)
    return this.#withCaseFlag(set)
  }

  /** A class after its `[`: unions of members, intersected by `&&`, as in `[a-z_&&[^x]]`. */
  #characterClass(): CharSet {
    const isNegated = this.#consume('^')
    const unions: CharSet[][] = [[]]
    // A `]` at the start is a member.
    do {
      if (this.#consumeMatch(/^&&/)) unions.push([])
      else unions.at(-1)?.push(this.#classMember())
    } while (!this.#consume(']'))
    if (unions.length > 1 && (this.#syntax === 're2' || unions.some((union) => union.length === 0)))
      throw new UnsupportedPattern('this intersection of classes')
    return (code) => unions.every((union) => union.some((set) => set(code))) !== isNegated
  }

  #classMember(): CharSet {
    const c = this.#next()
    if (c === '[' && this.#syntax === 're2') throw new UnsupportedPattern('a class in a class')
    if (c === '[') return this.#nested(() => this.#characterClass())
    const low = this.#character(c)
    if (typeof low !== 'number') return low
    // A `-` makes a range unless a bracket follows it.
    const high = this.#consumeMatch(/^-(?![[\]])/) ? this.#character(this.#next()) : low
    if (typeof high !== 'number' || high < low) throw new PatternError('an illegal range')
    return this.#withCaseFlag(range(low, high))
  }

  /** Reads what an expression matches at the current position. */
  #consumeMatch(expression: RegExp): RegExpExecArray | null {
    const found = expression.exec(this.#chars.slice(this.#position, this.#position + MAX_TOKEN_LENGTH).join(''))
    if (found) this.#position += [...found[0]].length
    return found
  }

  #peek(): string | undefined {
    return this.#chars[this.#position]
  }

  #consume(c: string): boolean {
    if (this.#peek() !== c) return false
    this.#position += 1
    return true
  }

  #next(): string {
    const c = this.#peek()
    if (c === undefined) throw new PatternError('an unexpected end')
    this.#position += 1
    return c
  }
}
