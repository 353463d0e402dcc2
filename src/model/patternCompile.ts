/** Compiles the syntax tree of a regular expression to the instructions ("steps") that `pattern.ts` runs. */
import { type Anchor, type Node, UnsupportedPattern } from './patternParse.ts'
import type { CharSet } from './patternSets.ts'

/** Limits the size of a compiled pattern. Repeats are written out, so `a{3}` has as many steps as `aaa`. */
const MAX_STEPS = 2000
/** Limits the time of compiling: `((){1000}){1000}` visits a million nodes without adding a step. */
const MAX_NODE_VISITS = MAX_STEPS * 4

/**
 * A look-ahead or look-behind has steps of its own. The look-ahead `(?=ab)` is compiled backwards, as `ba`, because the
 * matcher can then find all positions where `ab` starts in one scan from right to left.
 */
export interface LookAround {
  readonly op: 'look'
  readonly steps: readonly Step[]
  readonly isAhead: boolean
  readonly isNegated: boolean
}

/** Continues at the steps with these indexes. A jump with two targets is a fork: the matcher follows both. */
interface Jump {
  readonly op: 'jump'
  readonly to: number[]
}

export type Step =
  | { readonly op: 'char'; readonly set: CharSet }
  | Jump
  | { readonly op: 'assert'; readonly at: Anchor }
  | LookAround
  | { readonly op: 'match' }

/** `spent` is shared with the recursive calls for look-arounds, so that the limits apply to the whole pattern. */
export function compileSteps(root: Node, spent = { nodeVisits: 0, steps: 0 }, isBackwards = false): readonly Step[] {
  const steps: Step[] = []

  function add(node: Node): void {
    spent.nodeVisits += 1
    if (spent.steps + steps.length > MAX_STEPS || spent.nodeVisits > MAX_NODE_VISITS)
      throw new UnsupportedPattern(`needs more than ${MAX_STEPS} states`)
    if (node.kind === 'set') steps.push({ op: 'char', set: node.set })
    else if (node.kind === 'assert') steps.push({ op: 'assert', at: node.at })
    else if (node.kind === 'look')
      steps.push({ ...node, op: 'look', steps: compileSteps(node.part, spent, /* isBackwards */ node.isAhead) })
    else if (node.kind === 'repeat') addRepeat(node.part, node.min, node.max)
    else if (node.kind === 'sequence') for (const part of isBackwards ? node.parts.toReversed() : node.parts) add(part)
    else addChoice(node.parts)
  }

  function addJump(...to: number[]): Jump {
    const jump: Jump = { op: 'jump', to }
    steps.push(jump)
    return jump
  }

  /** A forward jump is added before its target is known. This gives it the next step to be added as a target. */
  function landHere(jump: Jump): void {
    jump.to.push(steps.length)
  }

  /** Adds a fork and then the part. One way of the fork enters the part; the caller sets the other with `landHere`. */
  function addSkippable(part: Node): Jump {
    const fork = addJump(steps.length + 1)
    add(part)
    return fork
  }

  /** `a|b` compiles to 0: jump to 1 and 3, 1: char a, 2: jump to 4, 3: char b. */
  function addChoice(parts: readonly Node[]): void {
    const jumpsToEnd: Jump[] = []
    for (const part of parts.slice(0, -1)) {
      const fork = addSkippable(part)
      jumpsToEnd.push(addJump())
      landHere(fork)
    }
    add(parts.at(-1) as Node)
    jumpsToEnd.forEach(landHere)
  }

  /** `a{2,}` compiles like `aaa*`, and `a{2,4}` like `aa(aa?)?`. */
  function addRepeat(part: Node, min: number, max: number | null): void {
    for (let i = 0; i < min; i += 1) add(part)
    if (max === null) return addLoop(part)
    const forks = Array.from({ length: max - min }, () => addSkippable(part))
    forks.forEach(landHere)
  }

  /** `a*` compiles to 0: jump to 1 and 3, 1: char a, 2: jump to 0. */
  function addLoop(part: Node): void {
    const start = steps.length
    const fork = addSkippable(part)
    addJump(start)
    landHere(fork)
  }

  add(root)
  spent.steps += steps.length
  return [...steps, { op: 'match' }]
}
