/** Converts a state chart (a `picture`: flat lists of states and transitions) to XState's JSON configuration. */
import type { ChartPicture, PictureState, PictureTransition } from '#model/chart.ts'
import { rollup } from 'd3'

type Config = Readonly<Record<string, unknown>>

function withoutEmpty(config: Config): Config {
  const isEmpty = (value: unknown): boolean =>
    value === null || value === false || (typeof value === 'object' && Object.keys(value).length === 0)
  return Object.fromEntries(Object.entries(config).filter(([, value]) => !isEmpty(value)))
}

/** Dots in the machine's name are replaced, because XState would read them as a path of states. */
function machineIdOf({ machine }: ChartPicture): string {
  return machine.replaceAll('.', '-')
}

function transitionConfig(picture: ChartPicture, { to, guard, actions, reenter }: PictureTransition): Config {
  // `#machine.a.b` names a state by its path, and `#machine` the root, whose path is ''.
  const target = to === null ? null : `#${[machineIdOf(picture), to].filter((part) => part !== '').join('.')}`
  return withoutEmpty({ target, guard, actions, reenter })
}

/** The states that a machine enters when it starts, if no guard holds. */
function pathsEnteredAtStart({ states, transitions }: ChartPicture): ReadonlySet<string> {
  // Starts at the root, whose path is ''. The loop also visits the paths that it adds.
  const entered = new Set([''])
  for (const path of entered) {
    const state = states.find((one) => one.path === path)
    const unguardedAlways = transitions.find(
      ({ from, kind, guard }) => from === path && kind === 'always' && guard === null,
    )
    for (const next of [state?.initial, state?.parent, unguardedAlways?.to])
      if (typeof next === 'string') entered.add(next)
  }
  return entered
}

/**
 * The JSON has only the names of guards and computed delays, not their code. XState would fail on a guard that it
 * evaluates at the start, and skip such a delay. So we turn both into events: `when isRecovered`, `after backoff`.
 */
function runnableWithoutCode(picture: ChartPicture, transition: PictureTransition): PictureTransition {
  const { kind, guard, from, delay } = transition
  if (typeof delay === 'string') return { ...transition, kind: 'event', event: `after ${delay}` }
  if (kind !== 'always' || guard === null || !pathsEnteredAtStart(picture).has(from)) return transition
  return { ...transition, kind: 'event', event: `when ${guard}`, guard: null }
}

function stateConfig(picture: ChartPicture, state: PictureState): Config {
  const outgoing = picture.transitions
    .filter(({ from }) => from === state.path)
    .map((one) => runnableWithoutCode(picture, one))
  const ofKind = (kind: PictureTransition['kind']) => outgoing.filter((transition) => transition.kind === kind)
  const configs = (transitions: readonly PictureTransition[]) =>
    transitions.map((one) => transitionConfig(picture, one))
  const byKey = (transitions: readonly PictureTransition[], keyOf: (one: PictureTransition) => string): Config =>
    Object.fromEntries(rollup(transitions, configs, keyOf))
  const children = picture.states.filter(({ parent }) => parent === state.path)
  return withoutEmpty({
    description: state.description,
    type: state.kind === 'final' ? 'final' : null,
    initial: children.find(({ path }) => path === state.initial)?.name ?? null,
    entry: state.entry,
    exit: state.exit,
    always: configs(ofKind('always')),
    on: byKey(ofKind('event'), ({ event }) => event),
    after: byKey(ofKind('after'), ({ delay }) => String(delay)),
    states: Object.fromEntries(children.map((child) => [child.name, stateConfig(picture, child)])),
  })
}

/** Guards and actions appear by name; `machine.provide` gives them their code. */
export function xstateConfig(picture: ChartPicture): Config {
  const [root] = picture.states
  return { id: machineIdOf(picture), ...(root ? stateConfig(picture, root) : {}) }
}
