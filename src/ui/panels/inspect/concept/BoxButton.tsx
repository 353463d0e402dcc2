/** A component's box in the architecture diagram, with its state. A click selects the component or opens a group. */
import type { Rect } from '#derive/concept/layout.ts'
import type { BoxState } from '#derive/concept/moment.ts'
import type { CSSProperties, ReactNode } from 'react'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import styles from './concept.module.css'
import { boxDetail, boxLabel, DETAIL_PX, boxName, boxStateText, type BoxTextContext } from './words.ts'

interface BoxProps {
  readonly state: BoxState
  readonly rect: Rect
  readonly naming: BoxTextContext
  readonly narrow: boolean
  readonly selected: boolean
  readonly onChoose: (state: BoxState) => void
}

/** The box's `data-status`. `state` is null before any of its components has started, and empty once all ended. */
function statusOf({ box, state, taskState }: BoxState): string | undefined {
  if (box.members > 0) return 'group'
  if (state === null) return 'notStarted'
  if (state !== '') return undefined
  return taskState === 'TASK_FINISHED' ? 'ended' : 'gone'
}

export function BoxButton({ state, rect, naming, narrow, selected, onChoose }: BoxProps): ReactNode {
  const { box, cpus, waiting, offers } = state
  const { t } = naming.words
  const colorOf = useOwnerColor()
  const color = box.role === 'scheduler' ? colorOf({ framework: box.id, app: null }) : `var(${box.color})`
  const text = boxStateText(naming, state)
  const detailText = boxDetail(naming, state)
  const tight = rect.width < DETAIL_PX
  const detail = tight && !narrow ? '' : detailText
  const place: CSSProperties = { left: rect.x, top: rect.y, width: rect.width, height: rect.height }
  const isGroup = box.role === 'schedulers' || box.role === 'agents'
  if (box.members > 0 && !isGroup) return <li className={styles.stack} style={place} aria-hidden="true" />
  return (
    <li style={place}>
      <button
        type="button"
        className={styles.box}
        style={{ '--tone': color } as CSSProperties}
        data-layer={box.layer}
        data-tight={tight || undefined}
        data-status={statusOf(state)}
        aria-pressed={isGroup ? undefined : selected}
        aria-expanded={isGroup ? false : undefined}
        aria-label={boxLabel(naming, state)}
        onClick={() => onChoose(state)}
      >
        <span className={styles.name}>
          <b>{boxName(naming, state)}</b>
          {detail === '' || (narrow && box.role === 'executor') ? null : <span className="secondary">{detail}</span>}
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
