/**
 * Regular expressions that cannot hang: Java's syntax, matched by simulating all states at once (Thompson), in time
 * proportional to text × pattern. Patterns come from users and from links. Not supported: back references, possessive
 * repeats, atomic groups, flags other than `i` and `s`, Unicode scripts and blocks.
 */
import { type Result, err, ok } from '#base/result.ts'
import { type Anchor, type Node, parsePattern, PatternError, type Syntax, UnsupportedPattern } from './patternParse.ts'
import { type CharSet, LINE_END, WORD } from './patternSets.ts'

/** Longest pattern accepted, in characters. */
export const MAX_PATTERN_LENGTH = 1000
/** Maximum number of states of a pattern, with counted repeats expanded. */
export const MAX_PATTERN_STATES = 2000

/** A look-around. The steps of a look-ahead read the text backwards, so that one pass answers for all positions. */
interface LookAround {
  readonly op: 'look'
  readonly steps: readonly Step[]
  readonly isAhead: boolean
  readonly isNegated: boolean
}

/**
 * An instruction of the matcher. `a*b` compiles to 0: split to 1 and 3, 1: char a, 2: jump to 0, 3: char b, 4: match.
 */
type Step =
  | { readonly op: 'char'; readonly set: CharSet }
  | { readonly op: 'split'; readonly to: readonly [number, number] }
  | { readonly op: 'jump'; to: number }
  | { readonly op: 'assert'; readonly at: Anchor }
  | LookAround
  | { readonly op: 'match' }

export interface Pattern {
  readonly source: string
  readonly steps: readonly Step[]
}

function compile(source: string, syntax: Syntax): Pattern | PatternError {
  if (source.length > MAX_PATTERN_LENGTH) return new UnsupportedPattern(`longer than ${MAX_PATTERN_LENGTH} characters`)
  try {
    return { source, steps: new StepCompiler(false, { nodes: 0, states: 0 }).of(parsePattern(source, syntax)) }
  } catch (error) {
    if (error instanceof PatternError) return error
    throw error
  }
}

/** Compiles a pattern, or returns an error text for the user. */
export function compilePattern(source: string, syntax: Syntax = 're2'): Result<Pattern, string> {
  const compiled = compile(source, syntax)
  return compiled instanceof PatternError ? err(compiled.message) : ok(compiled)
}

/**
 * Why a pattern in Java's syntax is refused, or null. `invalid`: Marathon's text for a pattern that Java refuses. It
 * is never used for a pattern that only Mesoscope cannot match.
 */
export function javaPatternError(source: string, invalid: string): string | null {
  const compiled = compile(source, 'java')
  if (compiled instanceof UnsupportedPattern) return `is not supported by Mesoscope: ${compiled.message}`
  return compiled instanceof PatternError ? invalid : null
}

/** Whether the pattern matches the whole text, as Java's `matches`. O(text × states). */
export function matchesWhole(pattern: Pattern, text: string): boolean {
  const codes = Array.from(text, (char) => char.codePointAt(0) ?? 0)
  return new Matcher(codes).ends(pattern.steps, null)[codes.length] === 1
}

class Matcher {
  readonly #codes: readonly number[]
  readonly #lookAroundCache = new Map<LookAround, Uint8Array>()

  constructor(codes: readonly number[]) {
    this.#codes = codes
  }

  /** Marks the positions at which a match ends. It begins at the start, or anywhere for a look-around. */
  ends(steps: readonly Step[], look: LookAround | null): Uint8Array {
    const { length } = this.#codes
    const ends = new Uint8Array(length + 1)
    // A state is an index (`pc`) into `steps`. `seen` has its last round, so that it is visited once per character.
    const seen = new Int32Array(steps.length)
    let activeStates = [0]
    for (let n = 0; n <= length && activeStates.length > 0; n += 1) {
      const at = look?.isAhead ? length - n : n
      const code = this.#codes[look?.isAhead ? at - 1 : at]
      const next = look ? [0] : []
      for (let pc = activeStates.pop(); pc !== undefined; pc = activeStates.pop()) {
        if (seen[pc] === n + 1) continue
        seen[pc] = n + 1
        const step = steps[pc] as Step
        if (step.op === 'jump') activeStates.push(step.to)
        else if (step.op === 'split') activeStates.push(...step.to)
        else if (step.op === 'match') ends[at] = 1
        else if (step.op === 'char') {
          if (code !== undefined && step.set(code)) next.push(pc + 1)
        } else if (step.op === 'look' ? this.#matchesLookAround(step, at) : this.#isAt(step.at, at))
          activeStates.push(pc + 1)
      }
      activeStates = next
    }
    return ends
  }

  #matchesLookAround(look: LookAround, at: number): boolean {
    const ends = this.#lookAroundCache.get(look) ?? this.ends(look.steps, look)
    this.#lookAroundCache.set(look, ends)
    return (ends[at] === 1) !== look.isNegated
  }

  #isAt(anchor: Anchor, at: number): boolean {
    const [before, after] = [this.#codes[at - 1], this.#codes[at]]
    if (anchor === 'start') return before === undefined
    if (anchor === 'end') return after === undefined
    if (anchor === 'lastLine') return after === undefined || (at === this.#codes.length - 1 && LINE_END(after))
    return (WORD(before ?? 0) !== WORD(after ?? 0)) === (anchor === 'word')
  }
}

/** Size of a pattern so far, with its look-arounds. Nodes count too: `((){1000}){1000}` has no states. */
interface Size {
  nodes: number
  states: number
}

/** Compiles a parsed pattern into a list of steps. */
class StepCompiler {
  readonly list: Step[] = []
  readonly #isBackwards: boolean
  readonly #size: Size

  constructor(isBackwards: boolean, size: Size) {
    this.#isBackwards = isBackwards
    this.#size = size
  }

  of(node: Node): readonly Step[] {
    this.add(node)
    this.#size.states += this.list.length
    return [...this.list, { op: 'match' }]
  }

  add(node: Node): void {
    const size = this.#size
    size.nodes += 1
    if (size.states + this.list.length > MAX_PATTERN_STATES || size.nodes > MAX_PATTERN_STATES * 4)
      throw new UnsupportedPattern(`needs more than ${MAX_PATTERN_STATES} states`)
    switch (node.kind) {
      case 'set':
        this.list.push({ op: 'char', set: node.set })
        return
      case 'assert':
        this.list.push({ op: 'assert', at: node.at })
        return
      case 'look': {
        const { part, isAhead, isNegated } = node
        this.list.push({ op: 'look', steps: new StepCompiler(isAhead, size).of(part), isAhead, isNegated })
        return
      }
      case 'sequence':
        for (const part of this.#isBackwards ? node.parts.toReversed() : node.parts) this.add(part)
        return
      case 'choice':
        this.#choice(node.parts)
        return
      case 'repeat':
        this.#repeat(node)
    }
  }

  /**
   * Appends a fork that continues with the next step. Returns a function that sets its other branch to the current
   * position.
   */
  #fork(): () => void {
    const split = this.list.length
    this.list.push({ op: 'split', to: [split + 1, 0] })
    return () => {
      this.list[split] = { op: 'split', to: [split + 1, this.list.length] }
    }
  }

  #choice(parts: readonly Node[]): void {
    const ends: { op: 'jump'; to: number }[] = []
    for (const part of parts.slice(0, -1)) {
      const join = this.#fork()
      this.add(part)
      const end: { op: 'jump'; to: number } = { op: 'jump', to: 0 }
      ends.push(end)
      this.list.push(end)
      join()
    }
    const last = parts.at(-1)
    if (last !== undefined) this.add(last)
    for (const end of ends) end.to = this.list.length
  }

  #repeat({ part, min, max }: Node & { readonly kind: 'repeat' }): void {
    for (let i = 0; i < min; i += 1) this.add(part)
    if (max === null) {
      const start = this.list.length
      const join = this.#fork()
      this.add(part)
      this.list.push({ op: 'jump', to: start })
      join()
      return
    }
    const joins: (() => void)[] = []
    for (let i = min; i < max; i += 1) {
      joins.push(this.#fork())
      this.add(part)
    }
    for (const join of joins) join()
  }
}
