/**
 * Labels of a state chart. A transition has an event and perhaps a guard (a condition). It may apply in several
 * states, and is one move from each. An arrow draws one or more moves. A box draws a state or a group of states; a
 * `fold` is a group that a click expands. `words` holds the translations.
 */
import type { Words } from '#content/locales/words.ts'
import type { Arrow, Box } from '#views/charts/drawing.ts'
import type { ChartTexts } from '#views/charts/layout.ts'
import { eventOf, type Move, movesFrom } from '#views/charts/transitions.ts'
import type { Chart } from '#model/chart.ts'
import { groups } from 'd3'
import { stateText } from '../../../widgets/names.ts'

/** Maximum length of a label that names two events; a longer one names only the first. */
const MAX_LABEL_CHARS = 28
/** The event of a transition that needs none. */
const EVENTLESS = ''

const translateOr = (words: Words, key: string, fallback: string): string =>
  words.with('chartWords').maybe(key, {}, fallback)

/** Label of an event. Task states and HTTP statuses keep their original names. */
export function eventText(words: Words, event: string): string {
  const { t } = words.with('machine')
  if (event === EVENTLESS) return t('machine.always')
  // An event `was STATE` restores a saved state.
  if (event.startsWith('was ')) return t('machine.saved')
  if (/^\d+$/.test(event)) return `HTTP ${event}`
  return translateOr(words, `chartEvent.${event}`, event)
}

/** The guard `and(not(isDocker), hasUris)` joins the texts `chartGuard.not.isDocker` and `chartGuard.hasUris`. */
export function guardText(words: Words, guard: string): string {
  const terms = (/^and\((.*)\)$/.exec(guard)?.[1] ?? guard).split(', ')
  const keyOf = (term: string): string => `chartGuard.${term.replace(/^not\((.*)\)$/, 'not.$1')}`
  const texts = terms.map((term) => translateOr(words, keyOf(term), term))
  return texts.reduce((a, b) => words.with('machine').t('machine.and', { a, b }))
}

export function groupText(words: Words, name: string): string {
  return translateOr(words, `chartGroup.${name}`, stateText(words, name))
}

export function boxName(words: Words, { id, kind, states }: Box): string {
  return kind === 'state' ? stateText(words, states[0] ?? id) : groupText(words, id)
}

/** The full description of moves, with each guard once: `TASK_LOST / TASK_UNREACHABLE, if it is away too long`. */
export function movesText(words: Words, moves: readonly Move[]): string {
  const { t } = words.with('machine')
  const nameOf = ({ transition }: Move): string => eventText(words, eventOf(transition))
  const unguardedNames = new Set(moves.filter(({ transition }) => transition.guard === null).map(nameOf))
  // A guard is not worth naming if the same event also makes a move without it.
  const relevantGuard = (move: Move) => (unguardedNames.has(nameOf(move)) ? null : move.transition.guard)
  return groups(moves, relevantGuard)
    .map(([guard, movesWithGuard]) => {
      const event = [...new Set(movesWithGuard.map(nameOf))].join(' / ')
      return guard === null ? event : t('machine.guarded', { event, guard: guardText(words, guard) })
    })
    .join('; ')
}

/** A move's name on an arrow: its event, or "if GUARD" where the event is absent or can also lead to another state. */
function moveLabel(words: Words, chart: Chart, move: Move): string {
  const { t } = words.with('machine')
  const event = eventOf(move.transition)
  const { guard } = move.transition
  const toOtherStates = movesFrom(chart, move.from).filter(({ to }) => to !== move.to)
  const isAmbiguous = toOtherStates.some(({ transition }) => eventOf(transition) === event)
  if (guard !== null && (isAmbiguous || event === EVENTLESS)) return t('machine.if', { guard: guardText(words, guard) })
  // An eventless move without a guard is taken when the guards of all its rivals fail.
  return isAmbiguous && event === EVENTLESS ? t('machine.otherwise') : eventText(words, event)
}

/** The moves worth naming, unguarded first. A guarded one adds nothing if its event also has an unguarded move. */
function movesToName(moves: readonly Move[]): readonly Move[] {
  const unguarded = moves.filter(({ transition }) => transition.guard === null)
  const unguardedEvents = new Set(unguarded.map(({ transition }) => eventOf(transition)))
  return [...unguarded, ...moves.filter(({ transition }) => !unguardedEvents.has(eventOf(transition)))]
}

/** An arrow's hand-written name, if any. Otherwise names its moves, or only the first if they are too long or many. */
export function arrowText(words: Words, chart: Chart, { name, moves }: Arrow): string {
  if (name !== null) return eventText(words, name)
  const { t } = words.with('machine')
  const labels = new Set(movesToName(moves).map((move) => moveLabel(words, chart, move)))
  // "if paused" adds nothing to "paused".
  for (const guard of labels) labels.delete(t('machine.if', { guard }))
  const [first = '', second] = labels
  if (second === undefined) return first
  const both = t('machine.or', { a: first, b: second })
  return labels.size === 2 && both.length <= MAX_LABEL_CHARS ? both : t('machine.more', { a: first })
}

/** Not a comma, because some names of states contain one. */
export const STATE_SEPARATOR = '\u00a0· '

export function chartTexts(words: Words, chart: Chart): ChartTexts {
  const { t } = words.with('machine')
  return {
    name: (box) => (box.kind === 'fold' ? t('machine.fold', { name: boxName(words, box) }) : boxName(words, box)),
    members: ({ states }) => states.map((state) => stateText(words, state)).join(STATE_SEPARATOR),
    // The heading of a frame around a group of boxes.
    title: ({ name, isAnyOrder }) =>
      isAnyOrder ? t('machine.anyOrder', { name: groupText(words, name) }) : groupText(words, name),
    label: (arrow) => arrowText(words, chart, arrow),
  }
}
