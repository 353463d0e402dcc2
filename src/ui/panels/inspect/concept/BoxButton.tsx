/** A component's box in the architecture diagram, with its state. A click selects the component or opens a group. */
import type { Rect } from '#derive/concept/layout.ts'
import type { BoxState } from '#derive/concept/boxStates.ts'
import type { CSSProperties, ReactNode } from 'react'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import styles from './concept.module.css'
import { boxDetail, boxLabel, boxName, boxPhase, boxStateText, type BoxTextContext } from './words.ts'

/** Minimum width of a box that shows a detail, such as a task's id, with its name. */
const MIN_DETAIL_WIDTH_PX = 124

interface BoxProps {
  readonly state: BoxState
  readonly rect: Rect
  readonly naming: BoxTextContext
  readonly isPhoneLayout: boolean
  readonly selected: boolean
  readonly onChoose: (state: BoxState) => void
}

/** The box's `data-status`, for the style sheet. */
function statusOf(state: BoxState): string | undefined {
  const ended = state.taskState === 'TASK_FINISHED' ? 'ended' : 'gone'
  return { collapsed: 'group', notStarted: 'notStarted', alive: undefined, ended }[boxPhase(state)]
}

export function BoxButton({ state, rect, naming, isPhoneLayout, selected, onChoose }: BoxProps): ReactNode {
  const { box, cpus, waiting, offers } = state
  const { t } = naming.words
  const colorOf = useOwnerColor()
  const color = box.role === 'scheduler' ? colorOf({ framework: box.id, app: null }) : `var(${box.color})`
  const text = boxStateText(naming, state)
  const isSmall = rect.width < MIN_DETAIL_WIDTH_PX
  // The phone layout styles its boxes differently, and has room for every detail except the executor's.
  const showsDetail = isPhoneLayout ? box.role !== 'executor' : !isSmall
  const detail = showsDetail ? boxDetail(naming, state) : ''
  const place: CSSProperties = { left: rect.x, top: rect.y, width: rect.width, height: rect.height }
  const isGroup = box.role === 'schedulers' || box.role === 'agents'
  // The executors and tasks of collapsed agents are only hinted at, as an empty stack of cards.
  if (boxPhase(state) === 'collapsed' && !isGroup)
    return <li className={styles.stack} style={place} aria-hidden="true" />
  return (
    <li style={place}>
      <button
        type="button"
        className={styles.box}
        style={{ '--tone': color } as CSSProperties}
        data-layer={box.layer}
        data-tight={isSmall || undefined}
        data-status={statusOf(state)}
        aria-pressed={isGroup ? undefined : selected}
        aria-expanded={isGroup ? false : undefined}
        aria-label={boxLabel(naming, state)}
        onClick={() => onChoose(state)}
      >
        <span className={styles.name}>
          <b>{boxName(naming, state)}</b>
          {detail === '' ? null : <span className="secondary">{detail}</span>}
        </span>
        {text === '' ? null : (
          <span key={text} className={styles.pill}>
            {text}
          </span>
        )}
        {cpus ? <Meter used={cpus.used} total={cpus.total} /> : null}
        {offers > 0 ? <span className="muted">{t('concept.offers', { count: offers })}</span> : null}
        {waiting > 0 ? <span className="muted">{t('concept.waiting', { count: waiting })}</span> : null}
      </button>
    </li>
  )
}

function Meter({ used, total }: { readonly used: number; readonly total: number }): ReactNode {
  const part = total <= 0 ? 0 : Math.min(1, used / total)
  return (
    <span className={styles.meter} aria-hidden="true">
      <i style={{ width: `${part * 100}%` }} />
    </span>
  )
}
