/**
 * Regular expressions that cannot hang, for patterns from users and links, in Java's or RE2's syntax. Not supported:
 * back references, possessive repeats, atomic groups, flags other than `i` and `s`, Unicode scripts and blocks.
 *
 * A pattern compiles to a list of steps. The matcher never backtracks: it reads each character once and tracks all
 * steps that a match could have reached (Thompson's algorithm), in time proportional to text × pattern. For example:
 *
 *     steps of a*b          text "ab"     steps visited
 *     0: jump to 1 and 3    before "a"    0, 1, 3         step 1 accepts "a" and leads to 2
 *     1: char a             before "b"    2, 0, 1, 3      step 3 accepts "b" and leads to 4
 *     2: jump to 0          at the end    4               a match ends here
 *     3: char b
 *     4: match
 */
import { getOrAdd } from '#base/collections.ts'
import { type Result, err, ok } from '#base/result.ts'
import { compileSteps, type LookAround, type Step } from './patternCompile.ts'
import { type Anchor, parsePattern, PatternError, type Syntax, UnsupportedPattern } from './patternParse.ts'
import { isLineEnd, isWordChar } from './patternSets.ts'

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
 * Validates a pattern in Java's syntax. Returns `syntaxErrorText` if Java would refuse the pattern, a text of our
 * own if it uses an unsupported feature, and null if it can be matched.
 */
export function javaPatternError(source: string, syntaxErrorText: string): string | null {
  const compiled = compile(source, 'java')
  if (compiled instanceof UnsupportedPattern) return `is not supported by Mesoscope: ${compiled.message}`
  return compiled instanceof PatternError ? syntaxErrorText : null
}

/** Whether the pattern matches the whole text, as Java's `matches`. */
export function matchesWhole(pattern: Pattern, text: string): boolean {
  return matchEnds(pattern, inputOf(text), { startsAnywhere: false, isBackwards: false }).at(-1) === 1
}

/** Whether the pattern matches anywhere in the text, as Go's `MatchString`. */
export function matchesPart(pattern: Pattern, text: string): boolean {
  return matchEnds(pattern, inputOf(text), { startsAnywhere: true, isBackwards: false }).includes(1)
}

function inputOf(text: string): Input {
  return { codes: Array.from(text, (char) => char.codePointAt(0) ?? 0), lookAroundEnds: new Map() }
}

interface Input {
  /** The text's code points. Position `i` is the gap before `codes[i]`. */
  readonly codes: readonly number[]
  /** Caches `matchEnds` of each look-around. */
  readonly lookAroundEnds: Map<LookAround, Uint8Array>
}

interface Scan {
  /** Whether a match may start at any position, and not only where the scan starts. */
  readonly startsAnywhere: boolean
  readonly isBackwards: boolean
}

const FIRST_STEP = 0

/** Scans the text once. The result has a 1 at each position where the `match` step was reached. */
function matchEnds(steps: Pattern, input: Input, { startsAnywhere, isBackwards }: Scan): Uint8Array {
  const { codes } = input
  const ends = new Uint8Array(codes.length + 1)
  // The position at which each step was last visited. Visiting it only once per position is what limits the time.
  const visitedAt = new Int32Array(steps.length).fill(-1)
  let toVisit = [FIRST_STEP]
  for (let charsRead = 0; charsRead <= codes.length && toVisit.length > 0; charsRead += 1) {
    const position = isBackwards ? codes.length - charsRead : charsRead
    const nextCode = codes[isBackwards ? position - 1 : position]
    const toVisitNext = startsAnywhere ? [FIRST_STEP] : []
    while (toVisit.length > 0) {
      const index = toVisit.pop() as number
      if (visitedAt[index] === position) continue
      visitedAt[index] = position
      const step = steps[index] as Step
      // Only `char` consumes the character, if it is in the step's set. The other steps continue at this position.
      if (step.op === 'char' && nextCode !== undefined && step.set(nextCode)) toVisitNext.push(index + 1)
      else if (step.op === 'jump') toVisit.push(...step.to)
      else if (step.op === 'look' && lookAroundHolds(step, input, position)) toVisit.push(index + 1)
      else if (step.op === 'assert' && anchorHolds(step.at, input, position)) toVisit.push(index + 1)
      else if (step.op === 'match') ends[position] = 1
    }
    toVisit = toVisitNext
  }
  return ends
}

/**
 * One scan answers a look-around for all positions. The look-behind `(?<=ab)` holds wherever a match of `ab` ends. The
 * look-ahead `(?=ab)` holds wherever one starts, so it is compiled as `ba` and scanned from right to left.
 */
function lookAroundHolds(lookAround: LookAround, input: Input, position: number): boolean {
  const scan = () => matchEnds(lookAround.steps, input, { startsAnywhere: true, isBackwards: lookAround.isAhead })
  const ends = getOrAdd(input.lookAroundEnds, lookAround, scan)
  return lookAround.isNegated ? ends[position] === 0 : ends[position] === 1
}

/** `start` is `^`, `end` is `\z`, `lastLine` is `$` (which allows a final line break), `word` is `\b`; else `\B`. */
function anchorHolds(anchor: Anchor, { codes }: Input, position: number): boolean {
  const [before, after] = [codes[position - 1], codes[position]]
  if (anchor === 'start') return before === undefined
  if (anchor === 'end') return after === undefined
  if (anchor === 'lastLine') return after === undefined || (position === codes.length - 1 && isLineEnd(after))
  const isWordBoundary = isWordChar(before ?? 0) !== isWordChar(after ?? 0)
  return anchor === 'word' ? isWordBoundary : !isWordBoundary
}
