/**
 * A sweep runs a scenario with many seeds to find a run that meets a predicate, such as `count(DECLINE) > 10`. This
 * file lists the functions (measures) of predicates and checks their arguments; `features/sweep/analysis` computes them.
 */
import { err, type Result } from '#base/result.ts'
import { TASK_STATES } from '#model/taskState.ts'
import { type Call, callsIn, type Expression, parsePredicate, type SyntaxIssue } from './grammar.ts'

/** `arity` is the minimum and maximum number of arguments, and `about` the help text. */
export const MEASURE_SHAPES = {
  waits: {
    arity: [1, 2],
    about: 'waits(/app), waits(/app, FRAMEWORK): longest time in which the app wanted more than ran, in ms',
  },
  share: { arity: [1, 2], about: 'share(ROLE[, FRAMEWORK]): highest dominant share' },
  count: { arity: [1, 1], about: 'count(NAME): messages of that name' },
  lost: {
    arity: [0, 1],
    about: 'lost([NAME]): messages of that name, or status updates of that TASK_ state, that were lost',
  },
  task: { arity: [1, 1], about: 'task(TASK_…): times that somebody saw a task in that state' },
  timer: { arity: [1, 1], about: 'timer(NAME): times that the timer fired' },
  rescindedDuringAccept: {
    arity: [0, 0],
    about: 'rescindedDuringAccept: offers that ended while their ACCEPT was on its way',
  },
  broken: { arity: [0, 0], about: 'broken: invariants that broke' },
  records: { arity: [0, 0], about: 'records: length of the run' },
} as const

export type MeasureName = keyof typeof MEASURE_SHAPES

function isMeasure(name: string): name is MeasureName {
  return Object.hasOwn(MEASURE_SHAPES, name)
}

function issueOf({ name, words: args, at }: Call): SyntaxIssue | null {
  if (!isMeasure(name)) {
    const all = Object.keys(MEASURE_SHAPES).join(', ')
    return { at, message: `there is no measure '${name}'; there are ${all}`, code: 'measure', about: name }
  }
  const { arity, about } = MEASURE_SHAPES[name]
  const [fewest, most]: readonly [number, number] = arity
  if (args.length < fewest || args.length > most) return { at, message: about, code: 'words', about }
  const [state = ''] = args
  const takesState = name === 'task' || (name === 'lost' && state.startsWith('TASK_'))
  if (!takesState || TASK_STATES.includes(state)) return null
  const message = `there is no task state '${state}'; there are ${TASK_STATES.join(', ')}`
  return { at, message, code: 'state', about: state }
}

/** Parses a predicate and checks its measures, or returns the position and the error. */
export function readPredicate(text: string): Result<Expression, SyntaxIssue> {
  const parsed = parsePredicate(text)
  if (!parsed.ok) return parsed
  const issue = callsIn(parsed.value).map(issueOf).find(Boolean)
  return issue ? err(issue) : parsed
}
