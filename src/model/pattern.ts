/**
 * Regular expressions that cannot hang: Java's syntax, matched by simulating all states at once (Thompson), in time
 * proportional to text × pattern. Patterns come from users and from links. Not supported: back references, possessive
 * repeats, atomic groups, flags other than `i` and `s`, Unicode scripts and blocks.
 */
import { type Result, err, ok } from '#base/result.ts'
import { compileSteps, type LookAround, type Step } from './patternCompile.ts'
import { type Anchor, parsePattern, PatternError, type Syntax, UnsupportedPattern } from './patternParse.ts'
import { LINE_END, WORD } from './patternSets.ts'

/** Longest pattern accepted, in characters. */
export const MAX_PATTERN_LENGTH = 1000

export type Pattern = readonly Step[]

function compile(source: string, syntax: Syntax): Pattern | PatternError {
  if (source.length > MAX_PATTERN_LENGTH) return new UnsupportedPattern(`longer than ${MAX_PATTERN_LENGTH} characters`)
  try {
    return compileSteps(parsePattern(source, syntax))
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
  return new Matcher(codes).matchEnds(pattern)[codes.length] === 1
}

class Matcher {
  readonly #codes: readonly number[]
  readonly #lookAroundCache = new Map<LookAround, Uint8Array>()

  constructor(codes: readonly number[]) {
    this.#codes = codes
  }

  /** Has a 1 at each text position where a match ends. A match begins at position 0; for a look-around, anywhere. */
  matchEnds(steps: readonly Step[], lookAround?: LookAround): Uint8Array {
    const { length } = this.#codes
    const ends = new Uint8Array(length + 1)
    // A state is an index into `steps`. Each round reads one character and visits a state at most once.
    const visitedInRound = new Int32Array(steps.length).fill(-1)
    let activeStates = [0]
    for (let round = 0; round <= length && activeStates.length > 0; round += 1) {
      const position = lookAround?.isAhead ? length - round : round
      const code = this.#codes[lookAround?.isAhead ? position - 1 : position]
      const nextStates = lookAround ? [0] : [] // A look-around starts anew at each position.
      for (let state = activeStates.pop(); state !== undefined; state = activeStates.pop()) {
        if (visitedInRound[state] === round) continue
        visitedInRound[state] = round
        const step = steps[state] as Step
        if (step.op === 'jump') activeStates.push(...step.to)
        else if (step.op === 'match') ends[position] = 1
        else if (step.op === 'char' && code !== undefined && step.set(code)) nextStates.push(state + 1)
        else if (step.op === 'look' && this.#matchesLookAround(step, position)) activeStates.push(state + 1)
        else if (step.op === 'assert' && this.#isAt(step.at, position)) activeStates.push(state + 1)
      }
      activeStates = nextStates
    }
    return ends
  }

  #matchesLookAround(lookAround: LookAround, position: number): boolean {
    const ends = this.#lookAroundCache.get(lookAround) ?? this.matchEnds(lookAround.steps, lookAround)
    this.#lookAroundCache.set(lookAround, ends)
    return (ends[position] === 1) !== lookAround.isNegated
  }

  #isAt(anchor: Anchor, position: number): boolean {
    const [before, after] = [this.#codes[position - 1], this.#codes[position]]
    if (anchor === 'start') return before === undefined
    if (anchor === 'end') return after === undefined
    if (anchor === 'lastLine') return after === undefined || (position === this.#codes.length - 1 && LINE_END(after))
    const isWordBoundary = WORD(before ?? 0) !== WORD(after ?? 0)
    return isWordBoundary === (anchor === 'word')
  }
}
