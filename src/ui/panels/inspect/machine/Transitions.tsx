/**
 * A state machine in words: its last step, what can happen next, and a table of all its states. A move is a transition
 * from one state to another. In the chart's `drawing`, a box is a state or a group of states, and an arrow stands for
 * all moves between two boxes.
 */
import { MACHINE_TEXTS } from '#content/locales/features/machine.ts'
import type { Words } from '#content/locales/words.ts'
import { boxWithState, type Drawing, allLeafStates } from '#derive/charts/drawing.ts'
import { type Move, movesFrom, type MachineStep } from '#derive/charts/transitions.ts'
import type { Chart } from '#model/chart.ts'
import { groups } from 'd3'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { stateText } from '../../../widgets/names.ts'
import { Table } from '../../../widgets/Table.tsx'
import { arrowText, boxName, eventText, movesText } from './chartTexts.ts'
import styles from './machine.module.css'

/** A way out of a state: the events, and the name of the state or group that they lead to. */
type Exit = { readonly events: string; readonly target: string }

/** The ways out of a state, one for each target. `mergesGroups`: all states of another group count as one target. */
function exitsOf(words: Words, chart: Chart, state: string, drawing: Drawing, { mergesGroups = false } = {}): Exit[] {
  const sourceBox = boxWithState(drawing, state)
  const targetOf = ({ to }: Move): string => {
    const box = boxWithState(drawing, to)
    return mergesGroups && box && box !== sourceBox ? boxName(words, box) : stateText(words, to)
  }
  // Lists every event and guard (“TASK_LOST, if it is away too long”), unless the arrow's short label serves better.
  const exitLabel = (moves: readonly Move[]): string => {
    const first = moves[0] as Move
    const isFirst = ({ transition }: Move): boolean => transition === first.transition
    const arrow = drawing.arrows.find((candidate) => candidate.moves.some(isFirst))
    if (!arrow) return movesText(words, moves)
    const leadsToSeveralStates = moves.some(({ to }) => to !== first.to)
    // The hand-written name of an arrow into a group describes that whole group, not one of its states.
    const targetIsWholeBox = mergesGroups || boxWithState(drawing, first.to)?.kind === 'state'
    const hasFittingName = arrow.name !== null && targetIsWholeBox
    return leadsToSeveralStates || hasFittingName ? arrowText(words, chart, arrow) : movesText(words, moves)
  }
  return groups(movesFrom(chart, state), targetOf).map(([target, moves]) => ({ events: exitLabel(moves), target }))
}

function Exits({ exits }: { readonly exits: readonly Exit[] }): ReactNode {
  const { t } = useWords(MACHINE_TEXTS)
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
  const { t } = words.with(MACHINE_TEXTS)
  const facts = { from: stateText(words, before), to: stateText(words, state), s: words.seconds(atMs) }
  if (before === '') return t('machine.began', facts)
  if (state === '') return t('machine.ended', facts)
  const text = eventText(words, event)
  // A message (its event name starts with a capital) is also named as the diagram and the logs name it.
  return t('machine.last', { ...facts, event: /^[A-Z]/.test(event) && text !== event ? `${text} (${event})` : text })
}

interface MachineProps {
  readonly chart: Chart
  readonly drawing: Drawing
  readonly last: MachineStep | undefined
}

export function LastAndNext({ chart, drawing, last }: MachineProps): ReactNode {
  const words = useWords(MACHINE_TEXTS)
  if (!last) return <p className={styles.below}>{words.t('machine.gone')}</p>
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <dl className={styles.below} tabIndex={0}>
      <dt>{words.t('machine.lastTitle')}</dt>
      <dd>
        <b>{stepText(words, last)}</b>
      </dd>
      <dt>{words.t('machine.next')}</dt>
      <dd>
        <Exits exits={exitsOf(words, chart, last.state, drawing, { mergesGroups: true })} />
      </dd>
    </dl>
  )
}

export function AllStates({ chart, drawing, last }: MachineProps): ReactNode {
  const words = useWords(MACHINE_TEXTS)
  return (
    <Table className={styles.table} columns={[words.t('machine.state'), words.t('machine.leadsTo')]}>
      {allLeafStates(chart).map((state) => (
        <tr key={state} aria-current={state === last?.state || undefined}>
          <th scope="row">
            {stateText(words, state)}
            <code>{state}</code>
          </th>
          <td>
            <Exits exits={exitsOf(words, chart, state, drawing)} />
          </td>
        </tr>
      ))}
    </Table>
  )
}
