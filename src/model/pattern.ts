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
const MAX_NODES = MAX_PATTERN_STATES * 4

/** A look-around. The steps of a look-ahead read the text backwards, so that one pass answers for all positions. */
interface LookAround {
  readonly op: 'look'
  readonly steps: readonly Step[]
  readonly isAhead: boolean
  readonly isNegated: boolean
}

/**
 * An instruction of the matcher. `a*b` compiles to 0: jump to 1 and 3, 1: char a, 2: jump to 0, 3: char b, 4: match.
 */
type Step =
  | { readonly op: 'char'; readonly set: CharSet }
  | { readonly op: 'jump'; readonly to: readonly number[] }
  | { readonly op: 'assert'; readonly at: Anchor }
  | LookAround
  | { readonly op: 'match' }

export type Pattern = readonly Step[]

function compile(source: string, syntax: Syntax): Pattern | PatternError {
  if (source.length > MAX_PATTERN_LENGTH) return new UnsupportedPattern(`longer than ${MAX_PATTERN_LENGTH} characters`)
  try {
    return compileSteps(parsePattern(source, syntax), { nodes: 0, states: 0 })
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
  matchEnds(steps: readonly Step[], look?: LookAround): Uint8Array {
    const { length } = this.#codes
    const ends = new Uint8Array(length + 1)
    // A state is an index (`pc`) into `steps`. Each round reads one character and visits a state at most once.
    const visitedInRound = new Int32Array(steps.length).fill(-1)
    let activeStates = [0]
    for (let round = 0; round <= length && activeStates.length > 0; round += 1) {
      const position = look?.isAhead ? length - round : round
      const code = this.#codes[look?.isAhead ? position - 1 : position]
      const nextStates = look ? [0] : [] // A look-around starts anew at each position.
      for (let pc = activeStates.pop(); pc !== undefined; pc = activeStates.pop()) {
        if (visitedInRound[pc] === round) continue
        visitedInRound[pc] = round
        const step = steps[pc] as Step
        if (step.op === 'jump') activeStates.push(...step.to)
        else if (step.op === 'match') ends[position] = 1
        else if (step.op === 'char' && code !== undefined && step.set(code)) nextStates.push(pc + 1)
        else if (step.op === 'look' && this.#matchesLookAround(step, position)) activeStates.push(pc + 1)
        else if (step.op === 'assert' && this.#isAt(step.at, position)) activeStates.push(pc + 1)
      }
      activeStates = nextStates
    }
    return ends
  }

  #matchesLookAround(look: LookAround, position: number): boolean {
    const ends = this.#lookAroundCache.get(look) ?? this.matchEnds(look.steps, look)
    this.#lookAroundCache.set(look, ends)
    return (ends[position] === 1) !== look.isNegated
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

/** Size of a pattern so far, with its look-arounds. Nodes count too: `((){1000}){1000}` has no states. */
interface Size {
  nodes: number
  states: number
}

/** Compiles a parsed pattern into a list of steps. */
function compileSteps(root: Node, size: Size, isBackwards = false): readonly Step[] {
  const steps: Step[] = []

  /** Appends a jump, and returns its list of targets, so that a later target can be added. */
  function addJump(...to: number[]): number[] {
    steps.push({ op: 'jump', to })
    return to
  }

  /** Appends a part after a jump that enters it. The caller adds the target at which the part is skipped. */
  function addOptional(part: Node): number[] {
    const skip = addJump(steps.length + 1)
    add(part)
    return skip
  }

  /** `a|b` compiles to 0: jump to 1 and 3, 1: char a, 2: jump to 4, 3: char b. */
  function addChoice(parts: readonly Node[]): void {
    const exits: number[][] = []
    for (const part of parts.slice(0, -1)) {
      const skip = addOptional(part)
      exits.push(addJump())
      skip.push(steps.length)
    }
    add(parts.at(-1) as Node)
    for (const exit of exits) exit.push(steps.length)
  }

  function addRepeat(part: Node, min: number, max: number | null): void {
    for (let i = 0; i < min; i += 1) add(part)
    // Without a maximum, one optional copy loops.
    const loopStart = steps.length
    const skips = Array.from({ length: max === null ? 1 : max - min }, () => addOptional(part))
    if (max === null) addJump(loopStart)
    for (const skip of skips) skip.push(steps.length)
  }

  function add(node: Node): void {
    size.nodes += 1
    if (size.states + steps.length > MAX_PATTERN_STATES || size.nodes > MAX_NODES)
      throw new UnsupportedPattern(`needs more than ${MAX_PATTERN_STATES} states`)
    if (node.kind === 'set') steps.push({ op: 'char', set: node.set })
    else if (node.kind === 'assert') steps.push({ op: 'assert', at: node.at })
    else if (node.kind === 'look')
      steps.push({ ...node, op: 'look', steps: compileSteps(node.part, size, node.isAhead) })
    else if (node.kind === 'repeat') addRepeat(node.part, node.min, node.max)
    else if (node.kind === 'choice') addChoice(node.parts)
    else for (const part of isBackwards ? node.parts.toReversed() : node.parts) add(part)
  }

  add(root)
  size.states += steps.length
  return [...steps, { op: 'match' }]
}
