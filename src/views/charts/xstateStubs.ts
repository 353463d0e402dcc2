/** Writes the argument of `setup()` for a copied state chart: a stub for each guard, action and computed delay. */
import type { ChartPicture, NamedGuard, PictureGuard } from '#model/chart.ts'
import { propertyAccess, propertyKey } from './literal.ts'

const STUB_DELAY_MS = 1000

/** The id of the timer that an action such as `cancel drain` cancels, or undefined for a named action. */
export function cancelledTimer(action: string): string | undefined {
  return /^cancel (.+)$/.exec(action)?.[1]
}

export function allActions({ states, transitions }: ChartPicture): string[] {
  return [...states.flatMap(({ entry, exit }) => [...entry, ...exit]), ...transitions.flatMap(({ actions }) => actions)]
}

/** The guards of a chart, and the operands of the combined ones. */
export function allGuards({ transitions }: ChartPicture): PictureGuard[] {
  const withOperands = (guard: PictureGuard): PictureGuard[] =>
    'operands' in guard ? [guard, ...guard.operands.flatMap(withOperands)] : [guard]
  return transitions.flatMap(({ guardTree }) => (guardTree ? withOperands(guardTree) : []))
}

function guardStub({ name, params }: NamedGuard): string {
  const field = (key: string): string => `${propertyAccess('event', key)} ?? ${propertyAccess('context', key)}`
  if (!params) return `({ context, event }) => Boolean(${field(name)})`
  const comparisons = Object.keys(params).map((key) => `(${field(key)}) === ${propertyAccess('params', key)}`)
  return `({ context, event }, params) => ${comparisons.join(' && ')}`
}

function section(key: string, comments: readonly string[], stubs: readonly (readonly [string, string])[]): string[] {
  if (stubs.length === 0) return []
  const members = [...new Map(stubs)].map(([name, stub]) => `    ${propertyKey(name)}: ${stub},`)
  return [...comments.map((comment) => `  // ${comment}`), `  ${key}: {`, ...members, '  },']
}

export function xstateStubs(picture: ChartPicture): string {
  const guards = allGuards(picture).filter((guard) => 'name' in guard)
  const actions = allActions(picture).filter((action) => cancelledTimer(action) === undefined)
  const delays = picture.transitions.flatMap(({ delay }) => (typeof delay === 'string' ? [delay] : []))
  const lines = [
    ...section(
      'guards',
      [
        "STUBS: the real guards need the simulator's data. To make one pass, set the field that it reads",
        'in the event, or in the input: createActor(machine, { input: { ... } }).',
      ],
      guards.map((guard) => [guard.name, guardStub(guard)]),
    ),
    ...section(
      'actions',
      ["STUBS: the real actions send messages and change the simulator's data."],
      actions.map((name) => [name, '() => {}']),
    ),
    ...section(
      'delays',
      ['STUBS, in ms: the simulator computes the real delays from the scenario.'],
      delays.map((name) => [name, String(STUB_DELAY_MS)]),
    ),
  ]
  return lines.length === 0 ? '{}' : `{\n${lines.join('\n')}\n}`
}
