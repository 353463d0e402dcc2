/** A component's box in the architecture diagram, with its state. A click selects the component or opens a group. */
import { must } from '#base/assert.ts'
import type { BoxState } from '#derive/concept/boxStates.ts'
import type { CSSProperties, ReactNode } from 'react'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import { useApp, useSession } from '../../../widgets/context.ts'
import styles from './concept.module.css'
import { boxDetail, boxLabel, boxName, boxPhase, boxStateText } from './words.ts'
import type { FigureContext } from './useMessageAnimation.ts'

/** Minimum width of a box that shows a detail, such as a task's id, with its name. */
const MIN_DETAIL_WIDTH_PX = 124

interface BoxProps extends FigureContext {
  readonly state: BoxState
  readonly onExpand: (group: 'schedulers' | 'agents') => void
}

/** The id that a click on a box selects: its component, else its newest task or executor, else its agent. */
function idToSelect({ box: { role, component, agent }, newest }: BoxState): string {
  if (component !== null) return component
  if (newest === null) return agent ?? 'master'
  return role === 'task' ? `task:${newest}` : newest
}

function representsComponent({ box: { role, component }, newest }: BoxState, id: string): boolean {
  if (component !== null) return id === component || (role === 'scheduler' && id === `driver:${component}`)
  return newest !== null && (id === newest || id === `task:${newest}`)
}

/** The box's `data-status`, for the style sheet. */
function statusOf(state: BoxState): string | undefined {
  const phase = boxPhase(state)
  if (phase === 'ended') return state.taskState === 'TASK_FINISHED' ? 'ended' : 'gone'
  return { collapsed: 'group', notStarted: 'notStarted', alive: undefined }[phase]
}

export function BoxButton({ state, layout, naming, onExpand }: BoxProps): ReactNode {
  const { intents } = useApp()
  const selected = useSession(
    ({ selection }) => selection?.kind === 'component' && representsComponent(state, selection.id),
  )
  const { box, cpus, waiting, offers } = state
  const { t } = naming.words
  const colorOf = useOwnerColor()
  const color = box.role === 'scheduler' ? colorOf({ framework: box.id, app: null }) : `var(${box.color})`
  const text = boxStateText(naming, state)
  const rect = must(layout.rects.get(box.id), 'every box has its place')
  const isSmall = rect.width < MIN_DETAIL_WIDTH_PX
  // The phone layout styles its boxes differently, and has room for every detail except the executor's.
  const showsDetail = layout.narrow ? box.role !== 'executor' : !isSmall
  const detail = showsDetail ? boxDetail(naming, state) : ''
  const place: CSSProperties = { left: rect.x, top: rect.y, width: rect.width, height: rect.height }
  const group = box.role === 'schedulers' || box.role === 'agents' ? box.role : null
  // The executors and tasks of collapsed agents are only hinted at, as an empty stack of cards.
  if (boxPhase(state) === 'collapsed' && !group) return <li className={styles.stack} style={place} aria-hidden="true" />
  return (
    <li style={place}>
      <button
        type="button"
        className={styles.box}
        style={{ '--tone': color } as CSSProperties}
        data-layer={box.layer}
        data-tight={isSmall || undefined}
        data-status={statusOf(state)}
        aria-pressed={group ? undefined : selected}
        aria-expanded={group ? false : undefined}
        aria-label={boxLabel(naming, state)}
        onClick={() => (group ? onExpand(group) : intents.select({ kind: 'component', id: idToSelect(state) }))}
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
        {cpus ? (
          <span className={styles.meter} aria-hidden="true">
            <i style={{ width: `${100 * Math.min(1, cpus.used / (cpus.total || 1))}%` }} />
          </span>
        ) : null}
        {offers > 0 ? <span className="muted">{t('concept.offers', { count: offers })}</span> : null}
        {waiting > 0 ? <span className="muted">{t('concept.waiting', { count: waiting })}</span> : null}
      </button>
    </li>
  )
}
