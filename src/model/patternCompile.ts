/** Compiles the syntax tree of a regular expression to the instructions ("steps") that `pattern.ts` runs. */
import { type Anchor, type Node, UnsupportedPattern } from './patternParse.ts'
import type { CharSet } from './patternSets.ts'

/** Maximum number of steps, which are the states of the matcher's automaton. `a{3}` counts as `aaa`. */
const MAX_PATTERN_STATES = 2000
const MAX_NODES = MAX_PATTERN_STATES * 4

/** A look-around. The steps of a look-ahead read the text backwards, so that one pass answers for all positions. */
export interface LookAround {
  readonly op: 'look'
  readonly steps: readonly Step[]
  readonly isAhead: boolean
  readonly isNegated: boolean
}

/**
 * A jump with two targets is a fork: the matcher follows both.
 * `a*b` compiles to 0: jump to 1 and 3, 1: char a, 2: jump to 0, 3: char b, 4: match.
 */
export type Step =
  | { readonly op: 'char'; readonly set: CharSet }
  | { readonly op: 'jump'; readonly to: readonly number[] }
  | { readonly op: 'assert'; readonly at: Anchor }
  | LookAround
  | { readonly op: 'match' }

/** Size of a pattern so far, with its look-arounds. Nodes count too: `((){1000}){1000}` has no states. */
interface Size {
  nodes: number
  states: number
}

export function compileSteps(root: Node, size: Size = { nodes: 0, states: 0 }, isBackwards = false): readonly Step[] {
  const steps: Step[] = []

  /** Appends a jump, and returns its list of targets, so that a later target can be added. */
  function addJump(...to: number[]): number[] {
    steps.push({ op: 'jump', to })
    return to
  }

  /** Appends a part after a jump that enters it. The caller adds the target at which the part is skipped. */
  function addOptional(part: Node): number[] {
    const forkTargets = addJump(steps.length + 1)
    add(part)
    return forkTargets
  }

  /** `a|b` compiles to 0: jump to 1 and 3, 1: char a, 2: jump to 4, 3: char b. */
  function addChoice(parts: readonly Node[]): void {
    const exits: number[][] = []
    for (const part of parts.slice(0, -1)) {
      const forkTargets = addOptional(part)
      exits.push(addJump())
      forkTargets.push(steps.length)
    }
    add(parts.at(-1) as Node)
    for (const exitTargets of exits) exitTargets.push(steps.length)
  }

  function addRepeat(part: Node, min: number, max: number | null): void {
    for (let i = 0; i < min; i += 1) add(part)
    // Without a maximum, one optional copy loops.
    const loopStart = steps.length
    const forks = Array.from({ length: max === null ? 1 : max - min }, () => addOptional(part))
    if (max === null) addJump(loopStart)
    for (const forkTargets of forks) forkTargets.push(steps.length)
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
