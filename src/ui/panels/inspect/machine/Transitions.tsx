/**
 * A state machine in words: its last step, what can happen next, and a table of all its states.
 *
 * `chart` defines the machine. One of its transitions may apply in several states, and is a `Move` in each of them.
 * `drawing` is the simplified picture of the chart: a box is a state or a group of states, and an arrow stands for all
 * moves between two boxes. We reuse the texts of boxes and arrows where they fit, so that words and picture agree.
 */
import type { Words } from '#content/locales/words.ts'
import { boxWithState, type Drawing, allLeafStates } from '#views/charts/drawing.ts'
import { type Move, movesFrom, type MachineStep } from '#views/charts/transitions.ts'
import { stateMeaning } from '#views/charts/meanings.ts'
import type { Chart } from '#model/chart.ts'
import { groups } from 'd3'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { stateText } from '../../../widgets/names.ts'
import { Table } from '../../../widgets/Table.tsx'
import { arrowText, boxName, eventText, movesText } from './chartTexts.ts'
import styles from './machine.module.css'

interface MachineProps {
  readonly chart: Chart
  readonly drawing: Drawing
  /** The machine's latest change of state, which also gives its current state. */
  readonly last: MachineStep | undefined
}

/** A way out of a state: the events, and the name of the state or group that they lead to. */
type Exit = { readonly events: string; readonly target: string }
/** Whether each target state gets its own exit, or all target states in another box share one. */
type GroupBy = 'state' | 'box'

/** Says what triggers the moves of an exit: the text of their arrow, or else their own events and guards. */
function exitLabel(words: Words, { chart, drawing }: MachineProps, moves: readonly Move[], groupBy: GroupBy): string {
  const first = moves[0] as Move
  const arrow = drawing.arrows.find((drawn) => drawn.moves.some((move) => move.transition === first.transition))
  if (!arrow) return movesText(words, moves)
  const leadsToSeveralStates = moves.some(({ to }) => to !== first.to)
  // Such an exit stands for a whole box, as the arrow does.
  if (leadsToSeveralStates) return arrowText(words, chart, arrow)
  // Some arrows have a hand-written name. It describes entering the box, and would be wrong for one state of a group.
  const entersStateOfGroup = groupBy === 'state' && boxWithState(drawing, first.to)?.kind !== 'state'
  const hasFittingName = arrow.name !== null && !entersStateOfGroup
  return hasFittingName ? arrowText(words, chart, arrow) : movesText(words, moves)
}

/** A machine has one such move for each state that it can be saved in. They are listed as one. */
const restoresState = ({ transition }: Move): boolean =>
  transition.guard === 'wasStoredAs' || transition.event.startsWith('was ')

function exitsOf(words: Words, machine: MachineProps, state: string, groupBy: GroupBy): Exit[] {
  const sourceBox = boxWithState(machine.drawing, state)
  const targetName = ({ to }: Move): string => {
    const box = boxWithState(machine.drawing, to)
    return groupBy === 'box' && box && box !== sourceBox ? boxName(words, box) : stateText(words, to)
  }
  const allMoves = movesFrom(machine.chart, state)
  const ordinary = allMoves.filter((move) => !restoresState(move))
  const exits = groups(ordinary, targetName).map(([target, moves]) => ({
    events: exitLabel(words, machine, moves, groupBy),
    target,
  }))
  if (ordinary.length === allMoves.length) return exits
  const { t } = words.with('machine')
  return [...exits, { events: t('machine.saved'), target: t('machine.savedState') }]
}

/** Lists exits as "events → target", or only as the target if both read the same. */
function Exits({ exits }: { readonly exits: readonly Exit[] }): ReactNode {
  const { t } = useWords('machine')
  if (exits.length === 0) return t('machine.nothing')
  return (
    <ul className={styles.exits}>
      {exits.map(({ events, target }) => (
        <li key={target}>
          {events === target ? null : `${events} → `}
          <b>{target}</b>
        </li>
      ))}
    </ul>
  )
}

/** The state '' means that the machine has not begun or has ended. */
function stepText(words: Words, { before, state, event, atMs }: MachineStep): string {
  const { t } = words.with('machine')
  const params = { from: stateText(words, before), to: stateText(words, state), s: words.seconds(atMs) }
  if (before === '') return t('machine.began', params)
  if (state === '') return t('machine.ended', params)
  const text = eventText(words, event)
  // Only messages have capitalized names. We add that name to the text, because the diagram and the logs use it.
  const isMessage = /^[A-Z]/.test(event)
  return t('machine.last', { ...params, event: isMessage && text !== event ? `${text} (${event})` : text })
}

export function LastAndNext(machine: MachineProps): ReactNode {
  const words = useWords('machine')
  if (!machine.last) return <p className={styles.below}>{words.t('machine.gone')}</p>
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <dl className={styles.below} tabIndex={0}>
      <dt>{words.t('machine.means')}</dt>
      <dd>{stateMeaning(words, machine.chart.kind, machine.last.state) || words.t('machine.gone')}</dd>
      <dt>{words.t('machine.lastTitle')}</dt>
      <dd>
        <b>{stepText(words, machine.last)}</b>
      </dd>
      <dt>{words.t('machine.next')}</dt>
      <dd>
        <Exits exits={exitsOf(words, machine, machine.last.state, 'box')} />
      </dd>
    </dl>
  )
}

export function AllStates(machine: MachineProps): ReactNode {
  const words = useWords('machine')
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <div className="scrolling" tabIndex={0}>
      <Table className={styles.table} columns={[words.t('machine.state'), words.t('machine.leadsTo')]}>
        {allLeafStates(machine.chart).map((state) => (
          <tr key={state} aria-current={state === machine.last?.state || undefined}>
            <th scope="row">
              {stateText(words, state)}
              <code>{state}</code>
            </th>
            <td>
              <p>{stateMeaning(words, machine.chart.kind, state)}</p>
              <Exits exits={exitsOf(words, machine, state, 'state')} />
            </td>
          </tr>
        ))}
      </Table>
    </div>
  )
}
