/** Writes a state chart as a JavaScript module that needs only the package `xstate`. */
import type { ChartPicture, PictureGuard, PictureState, PictureTransition } from '#model/chart.ts'
import { rollup } from 'd3'
import { Code, literal } from './literal.ts'
import { allActions, allGuards, cancelledTimer, xstateStubs } from './xstateStubs.ts'

type Config = Readonly<Record<string, unknown>>

function withoutEmpty(config: Config): Config {
  const isEmpty = (value: unknown): boolean =>
    value === null || value === false || (typeof value === 'object' && Object.keys(value).length === 0)
  return Object.fromEntries(Object.entries(config).filter(([, value]) => !isEmpty(value)))
}

/** XState accepts a single action or transition without a list. */
const unwrapped = (list: readonly unknown[]): unknown => (list.length === 1 ? list[0] : list)

/** Dots in the machine's name are replaced, because XState would read them as a path of states. */
function machineIdOf({ machine }: ChartPicture): string {
  return machine.replaceAll('.', '-')
}

/** `.a` is a child of the source, `a` is its sibling, and `#machine.a.b` is a path from the root. */
function targetOf(picture: ChartPicture, { from, to }: PictureTransition): string | null {
  const [source, target] = [from, to].map((path) => picture.states.find((state) => state.path === path))
  if (!source || !target) return null
  if (target.parent === null) return `#${machineIdOf(picture)}`
  if (target.parent === source.path) return `.${target.name}`
  return target.parent === source.parent ? target.name : `#${machineIdOf(picture)}.${target.path}`
}

function guardConfig(guard: PictureGuard): unknown {
  if ('name' in guard) return guard.params ? { type: guard.name, params: guard.params } : guard.name
  const operands = guard.operands.map(guardConfig)
  return new Code(`${guard.operator}(${literal(guard.operator === 'not' ? operands[0] : operands)})`)
}

function actionsConfig(actions: readonly string[]): unknown {
  return unwrapped(
    actions.map((action) => {
      const timer = cancelledTimer(action)
      return timer === undefined ? action : new Code(`cancel(${literal(timer)})`)
    }),
  )
}

function transitionConfig(picture: ChartPicture, transition: PictureTransition): Config {
  const { guardTree, actions, reenter } = transition
  return withoutEmpty({
    guard: guardTree && guardConfig(guardTree),
    target: targetOf(picture, transition),
    actions: actionsConfig(actions),
    reenter,
  })
}

function stateConfig(picture: ChartPicture, state: PictureState): Config {
  const ofKind = (kind: PictureTransition['kind']) =>
    picture.transitions.filter((transition) => transition.from === state.path && transition.kind === kind)
  const configs = (transitions: readonly PictureTransition[]) =>
    unwrapped(transitions.map((one) => transitionConfig(picture, one)))
  const byKey = (transitions: readonly PictureTransition[], keyOf: (one: PictureTransition) => string): Config =>
    Object.fromEntries(rollup(transitions, configs, keyOf))
  const children = picture.states.filter(({ parent }) => parent === state.path)
  return withoutEmpty({
    description: state.description,
    type: state.kind === 'final' ? 'final' : null,
    initial: children.find(({ path }) => path === state.initial)?.name ?? null,
    entry: actionsConfig(state.entry),
    exit: actionsConfig(state.exit),
    always: configs(ofKind('always')),
    on: byKey(ofKind('event'), ({ event }) => event),
    after: byKey(ofKind('after'), ({ delay }) => String(delay)),
    states: Object.fromEntries(children.map((child) => [child.name, stateConfig(picture, child)])),
  })
}

function importedNames(picture: ChartPicture): string[] {
  const operators = allGuards(picture).flatMap((guard) => ('operator' in guard ? [guard.operator] : []))
  const cancels = allActions(picture).some((action) => cancelledTimer(action) !== undefined)
  return [...new Set(operators), ...(cancels ? ['cancel'] : []), 'setup'].toSorted()
}

/** The module exports `machine`. Its guards, actions and computed delays are stubs. */
export function xstateCode(picture: ChartPicture): string {
  const [root] = picture.states
  const config = {
    id: machineIdOf(picture),
    ...(allGuards(picture).length > 0 && { context: new Code('({ input }) => ({ ...input })') }),
    ...(root && stateConfig(picture, root)),
  }
  return [
    `import { ${importedNames(picture).join(', ')} } from 'xstate'\n`,
    `export const machine = setup(${xstateStubs(picture)}).createMachine(${literal(config)})\n`,
  ].join('\n')
}
