/**
 * The headers above the sequence diagram's lifelines. A head names a program and spans its columns. A lane is one
 * component of a program; where the width is short, several lanes share a column (see `columns.ts`):
 *
 *     head     | Marathon           | Master    | 2 agents | agent-1
 *     columns  | scheduler | driver | 3 parts ▸ | choose ▾ | running
 *     kind       unfolded             folded      shared     single
 */
import { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import type { Lane, StateMark } from '#derive/diagram/types.ts'
import type { Owner } from '#derive/trace/owners.ts'
import { Fragment, type MouseEvent, type ReactNode } from 'react'
import { Term } from '../caption/Term.tsx'
import { useWords } from '../widgets/context.ts'
import { MenuButton } from '../widgets/Menu.tsx'
import { type Column, type Columns, type Head, isAmong } from './columns.ts'
import styles from './heads.module.css'
import type { LaneStatus } from './laneStatus.ts'
import { nameParts } from './wrap.ts'

/** Entries in the menu of a shared column. */
const MAX_CHOICES = 30
const MAX_UNBROKEN_CHARS = 9
/** Columns narrower than this get a smaller font. */
const TIGHT_COLUMN_PX = 84

export interface LaneHeadersProps {
  readonly columns: Columns
  readonly statusOf: (lane: Lane, kind: Head['kind']) => LaneStatus
  readonly colorOf: (owner: Owner | null) => string
  /** Lanes that a lesson points at. */
  readonly subjects?: readonly string[] | undefined
  /** States that a lesson points at. */
  readonly states?: readonly StateMark[]
  /** A click on the name of a program. */
  readonly onLane?: ((lane: Lane) => void) | undefined
  /** Absent where lanes have no menu and cannot be unfolded, as in the Overview. */
  readonly onLaneMenu?: ((lane: Lane, place: { x: number; y: number }) => void) | undefined
  readonly onUnfold?: ((program: string) => void) | undefined
}

export function LaneHeaders(props: LaneHeadersProps): ReactNode {
  const { t } = useWords(OVERVIEW_TEXTS)
  const { heads, gutter, columnWidth } = props.columns
  return (
    <ul
      className={styles.heads}
      style={{ paddingLeft: gutter }}
      aria-label={t('lanes')}
      data-tight={(columnWidth < TIGHT_COLUMN_PX && gutter === 0) || undefined}
    >
      {heads.map((head) => (
        <ProgramHead key={head.lane.program} {...props} head={head} />
      ))}
    </ul>
  )
}

function ProgramHead({ head, ...props }: LaneHeadersProps & { readonly head: Head }): ReactNode {
  const { t } = useWords(OVERVIEW_TEXTS)
  const { columns, statusOf, colorOf, subjects = [], onLane } = props
  const { kind, lane } = head
  const { role, framework } = lane
  const status = statusOf(lane, kind)
  const color = role === 'scheduler' ? colorOf({ framework: framework ?? '', app: null }) : `var(--lane-${role})`
  const name =
    kind === 'shared' ? t(`lane.shared.${role as 'agent'}`, { count: head.programs.length }) : lane.programName
  const subjectFlagOf = ({ lanes }: Column) => lanes.some((member) => isAmong(subjects, member)) || undefined
  const hasOneColumn = kind !== 'unfolded'
  // If components fill the second line, the status goes beside the name. A folded head has room only for an outage.
  // The executors' status, a mere count of tasks, is left out.
  const hasStatusBesideName =
    kind === 'unfolded' ? role !== 'executor' : kind === 'folded' && status.outage !== undefined
  const [firstColumn] = head.columns as [Column]
  return (
    <li
      style={{ width: columns.columnWidth * head.columns.length }}
      data-lane={hasOneColumn ? lane.id : undefined}
      data-subject={hasOneColumn ? subjectFlagOf(firstColumn) : undefined}
      data-down={status.outage}
    >
      <i
        style={{ background: status.outage === 'all' ? 'var(--trouble)' : color }}
        data-wide={!hasOneColumn || undefined}
      />
      <div className={styles.program}>
        <Term id={role} onClick={() => onLane?.(lane)}>
          <b>
            <BreakableName text={name} />
          </b>
        </Term>
        {hasStatusBesideName ? <small>{status.text}</small> : null}
      </div>
      <div className={styles.parts}>
        {head.columns.map((column) => (
          <small
            key={column.x}
            data-lane={hasOneColumn ? undefined : column.lanes[0]?.id}
            data-subject={hasOneColumn ? undefined : subjectFlagOf(column)}
          >
            <ColumnLabel {...props} head={head} column={column} status={status.text} />
            {props.states
              ?.filter((mark) => columns.x(mark.lane) === column.x)
              .map(({ ordinal, of: machineName, state }) => (
                <em key={ordinal} data-transition={ordinal} data-subject>
                  {machineName} <b>{state}</b>
                </em>
              ))}
          </small>
        ))}
      </div>
    </li>
  )
}

/** A menu if programs share the column, an unfold button if components do, else the lane's name or status. */
function ColumnLabel(props: LaneHeadersProps & { head: Head; column: Column; status: string }) {
  const { t } = useWords(OVERVIEW_TEXTS)
  const { head, column, status, onLaneMenu, onUnfold } = props
  const lane = column.lanes[0] as Lane
  if (head.kind === 'shared' && onUnfold) {
    const items = head.programs.map(({ id, name }) => ({ label: name, run: () => onUnfold(id) }))
    const trigger = <button type="button">{`${t('lane.choose')} ▾`}</button>
    return <MenuButton trigger={trigger} groups={() => [{ items: items.slice(0, MAX_CHOICES) }]} />
  }
  if (head.kind === 'folded') {
    const parts = t('lane.parts', { count: column.lanes.length })
    const label = `${parts}: ${t('lane.unfold', { name: lane.programName })}`
    const unfold = (): void => onUnfold?.(lane.program)
    return onUnfold ? <button type="button" aria-label={label} onClick={unfold}>{`${parts}\u00a0▸`}</button> : parts
  }
  const text = head.kind === 'unfolded' ? lane.name : status
  if (!onLaneMenu) return <BreakableName text={text} />
  const openMenu = ({ currentTarget }: MouseEvent): void => {
    const { left, bottom } = currentTarget.getBoundingClientRect()
    onLaneMenu(lane, { x: left, y: bottom })
  }
  const label = `${text}: ${t('lane.menu', { name: lane.programName })}`
  return (
    <button type="button" aria-haspopup="menu" aria-label={label} onClick={openMenu}>
      <BreakableName text={text} />
    </button>
  )
}

/** A name that may wrap between its words. */
function BreakableName({ text }: { readonly text: string }): ReactNode {
  return nameParts(text).map((part, index) => (
    // oxlint-disable-next-line react/no-array-index-key -- parts may be equal
    <Fragment key={index}>
      {index > 0 && text.length > MAX_UNBROKEN_CHARS ? <wbr /> : null}
      {part}
    </Fragment>
  ))
}
