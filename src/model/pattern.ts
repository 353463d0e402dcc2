/**
 * Regular expressions that cannot hang, for patterns from users and links, in Java's or RE2's syntax. Not supported:
 * back references, possessive repeats, atomic groups, flags other than `i` and `s`, Unicode scripts and blocks.
 * A pattern compiles to steps: `a*b` is 0: jump to 1 and 3, 1: char a, 2: jump to 0, 3: char b, 4: match. The matcher
 * follows all possible steps at once (Thompson's algorithm), in time proportional to text × pattern.
 */
import { getOrAdd } from '#base/collections.ts'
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
  return matchEnds(pattern, { codes, lookAroundEnds: new Map() })[codes.length] === 1
}

interface Input {
  readonly codes: readonly number[]
  /** Caches `matchEnds` of each look-around. */
  readonly lookAroundEnds: Map<LookAround, Uint8Array>
}

/**
 * Has a 1 at each text position where a match ends. A match begins at position 0; for a look-around, anywhere. A
 * look-ahead is compiled in reverse and reads the text backwards, so its matches too end where the look-around holds.
 */
function matchEnds(steps: readonly Step[], input: Input, lookAround?: LookAround): Uint8Array {
  const { codes } = input
  const isBackwards = lookAround?.isAhead === true
  const ends = new Uint8Array(codes.length + 1)
  // A state is an index into `steps`. Each round reads one character and visits a state at most once.
  const visitedInRound = new Int32Array(steps.length).fill(-1)
  let activeStates = [0]
  for (let round = 0; round <= codes.length && activeStates.length > 0; round += 1) {
    const position = isBackwards ? codes.length - round : round
    const code = codes[isBackwards ? position - 1 : position]
    const nextStates = lookAround ? [0] : [] // A look-around starts anew at each position.
    for (let state = activeStates.pop(); state !== undefined; state = activeStates.pop()) {
      if (visitedInRound[state] === round) continue
      visitedInRound[state] = round
      const step = steps[state] as Step
      // Only `char` consumes the character; the other steps continue within this round.
      if (step.op === 'jump') activeStates.push(...step.to)
      else if (step.op === 'match') ends[position] = 1
      else if (step.op === 'char' && code !== undefined && step.set(code)) nextStates.push(state + 1)
      else if (step.op === 'look' && lookAroundHolds(step, input, position)) activeStates.push(state + 1)
      else if (step.op === 'assert' && anchorHolds(step.at, input, position)) activeStates.push(state + 1)
    }
    activeStates = nextStates
  }
  return ends
}

function lookAroundHolds(lookAround: LookAround, input: Input, position: number): boolean {
  const ends = getOrAdd(input.lookAroundEnds, lookAround, () => matchEnds(lookAround.steps, input, lookAround))
  return lookAround.isNegated ? ends[position] === 0 : ends[position] === 1
}

function anchorHolds(anchor: Anchor, { codes }: Input, position: number): boolean {
  const [before, after] = [codes[position - 1], codes[position]]
  if (anchor === 'start') return before === undefined
  if (anchor === 'end') return after === undefined
  if (anchor === 'lastLine') return after === undefined || (position === codes.length - 1 && LINE_END(after))
  const isWordBoundary = WORD(before ?? 0) !== WORD(after ?? 0)
  return anchor === 'word' ? isWordBoundary : !isWordBoundary
}
