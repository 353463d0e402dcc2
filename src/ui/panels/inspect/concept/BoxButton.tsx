/**
 * A box of the architecture diagram, with its state. By its `role`, a box stands for one `component` (such as the
 * master), for all tasks or all executors of an agent, of which it shows the `newest`, or for a collapsed group of
 * agents or schedulers. A click selects the component or expands the group.
 */
import { must } from '#base/assert.ts'
import type { BoxState } from '#derive/concept/boxStates.ts'
import type { CSSProperties, ReactNode } from 'react'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import { useApp, useSession } from '../../../widgets/context.ts'
import { RoleBadge } from '../../../widgets/RoleBadge.tsx'
import type { ROLE_ICONS } from '../../../widgets/roleIcons.ts'
import styles from './concept.module.css'
import { boxDetail, boxLabel, boxName, boxPhase, boxStateText } from './words.ts'
import type { FigureContext } from './useMessageAnimation.ts'

/** Minimum width of a box that shows a detail, such as a task's id, with its name. */
const MIN_DETAIL_WIDTH_PX = 124

const ICONS: Partial<Record<BoxState['box']['role'], keyof typeof ROLE_ICONS>> = {
  client: 'client',
  scheduler: 'scheduler',
  schedulers: 'scheduler',
  master: 'master',
  agent: 'agent',
  agents: 'agent',
  executor: 'executor',
}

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

/** The box's `data-status`, for the style sheet. `gone` is any end other than a task that finished well. */
function statusOf(state: BoxState): string | undefined {
  const phase = boxPhase(state)
  if (phase === 'ended') return state.taskState === 'TASK_FINISHED' ? 'ended' : 'gone'
  return { collapsed: 'group', notStarted: 'notStarted', alive: undefined }[phase]
}

export function BoxButton({ state, layout, naming: textContext, onExpand }: BoxProps): ReactNode {
  const { intents } = useApp()
  const isSelected = useSession(
    ({ selection }) => selection?.kind === 'component' && representsComponent(state, selection.id),
  )
  const { box, cpus, waiting: unacknowledgedUpdates, offers } = state
  const { t } = textContext.words
  const colorOf = useOwnerColor()
  const color = box.role === 'scheduler' ? colorOf({ framework: box.id, app: null }) : `var(${box.color})`
  const icon = ICONS[box.role]
  const stateText = boxStateText(textContext, state)
  const rect = must(layout.rects.get(box.id), 'every box has its place')
  const isSmall = rect.width < MIN_DETAIL_WIDTH_PX
  // The phone layout styles its boxes differently, and has room for every detail except the executor's.
  const showsDetail = layout.narrow ? box.role !== 'executor' : !isSmall
  const detail = showsDetail ? boxDetail(textContext, state) : ''
  const position: CSSProperties = { left: rect.x, top: rect.y, width: rect.width, height: rect.height }
  const group = box.role === 'schedulers' || box.role === 'agents' ? box.role : null
  // The executors and tasks of collapsed agents are only hinted at, as an empty stack of cards.
  if (boxPhase(state) === 'collapsed' && !group)
    return <li className={styles.stack} style={position} aria-hidden="true" />
  return (
    <li style={position}>
      <button
        type="button"
        className={styles.box}
        style={{ '--tone': color } as CSSProperties}
        data-tight={isSmall || undefined}
        data-status={statusOf(state)}
        aria-pressed={group ? undefined : isSelected}
        aria-expanded={group ? false : undefined}
        aria-label={boxLabel(textContext, state, showsDetail)}
        onClick={() => (group ? onExpand(group) : intents.select({ kind: 'component', id: idToSelect(state) }))}
      >
        <span className={styles.name}>
          <b>
            {icon ? <RoleBadge icon={icon} color={color} /> : null}
            {boxName(textContext, state)}
          </b>{' '}
          {detail === '' ? null : <span className="secondary">{detail}</span>}
        </span>{' '}
        {stateText === '' ? null : (
          // A new key replays the CSS animation that announces a change of state.
          <span key={stateText} className={styles.pill}>
            {stateText}
          </span>
        )}
        {cpus ? (
          <span className={styles.meter} aria-hidden="true">
            <i style={{ width: `${100 * Math.min(1, cpus.used / (cpus.total || 1))}%` }} />
          </span>
        ) : null}{' '}
        {offers > 0 ? <span className="muted">{t('concept.offers', { count: offers })}</span> : null}{' '}
        {unacknowledgedUpdates > 0 ? (
          <span className="muted">{t('concept.waiting', { count: unacknowledgedUpdates })}</span>
        ) : null}
      </button>
    </li>
  )
}
