/**
 * The heads of the timeline's rows. That of an app, a job or a task has its state at the cursor and its menu. The
 * others have only a name, as do all in a comparison and in print (`isPlain`).
 */
import type { PlacedRow } from '#views/timeline/scene.ts'
import type { TrackRow } from '#views/timeline/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { appsAt } from '#facts/trace/seriesIndex.ts'
import { timelineView } from '#store/session/timelineView.ts'
import type { ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { AppDetails, AppHead } from '../panels/inspect/apps/AppHead.tsx'
import { FrameworkDetails, FrameworkHead } from '../panels/inspect/apps/FrameworkHead.tsx'
import styles from '../panels/inspect/apps/heads.module.css'
import { type HeadItem, ShortenedText } from '../panels/inspect/apps/OwnerHead.tsx'
import { TaskHead } from '../panels/inspect/apps/TaskHead.tsx'
import { IconButton } from '../widgets/Button.tsx'
import { useWords } from '../widgets/context.ts'
import { useShownMoment } from '../widgets/moment.ts'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import { colorVariables } from '../theme/fills.ts'

/** The room that a plain head keeps for its margins and its toggle. */
const PLAIN_MARGINS_PX = 40

interface HeadsProps {
  readonly rows: readonly PlacedRow[]
  readonly width: number
  /** The width of the whole timeline, which a row of details takes. */
  readonly fullWidth: number
  readonly isPlain: boolean
}

/** A row that unfolds scrolls to the top, so that its instances are in view. */
function toggleRow({ row: { key, isOpen }, top }: PlacedRow, button: HTMLElement): void {
  // `chosen` says which rows the user has unfolded. We render at once, or there may be no room to scroll.
  flushSync(() => timelineView.setState(({ chosen }) => ({ chosen: { ...chosen, [key]: !isOpen } })))
  if (!isOpen) button.closest('section')?.parentElement?.scrollTo({ top })
}

function Toggle({ placed }: { readonly placed: PlacedRow }): ReactNode {
  const { t } = useWords('timeline')
  const { kind, name, isOpen } = placed.row
  if (isOpen === undefined) return null
  return (
    <IconButton
      className={styles.toggle}
      icon={isOpen ? 'down' : 'right'}
      label={kind === 'rest' ? name : t('instancesOf', { name })}
      aria-expanded={isOpen}
      data-not-exported
      onClick={(event) => toggleRow(placed, event.currentTarget)}
    />
  )
}

function PlainHead({ row, item }: { readonly row: TrackRow; readonly item: HeadItem }): ReactNode {
  const text = row.kind === 'details' ? (row.content().notes?.[0] ?? '') : row.name
  return (
    <li className={styles.plain} style={item.style} data-head={row.kind}>
      {item.toggle}
      <ShortenedText text={text} width={item.width - PLAIN_MARGINS_PX} isStrong={row.kind !== 'instance'} />
    </li>
  )
}

interface HeadProps {
  readonly row: TrackRow
  readonly item: HeadItem
  readonly moment: TraceMoment
  readonly apps: ReturnType<typeof appsAt>
}

function Head({ row, item, moment, apps }: HeadProps): ReactNode {
  const { kind, owner, workload, name } = row
  if (!owner) return <PlainHead row={row} item={item} />
  const snapshot = apps.find(({ framework, point }) => framework === owner.framework && point.id === owner.app)
  if (kind === 'instance') return <TaskHead {...{ item, moment, snapshot }} tasks={row.tasks ?? []} agent={name} />
  const note = kind === 'details' ? row.content().notes?.[0] : undefined
  if (owner.app === null || !workload) {
    const props = { item, moment, workload, name, framework: owner.framework }
    return kind === 'details' ? <FrameworkDetails {...props} note={note} /> : <FrameworkHead {...props} />
  }
  const props = { item, moment, workload, snapshot }
  return kind === 'details' ? <AppDetails {...props} note={note} /> : <AppHead {...props} />
}

export function Heads({ rows, width, fullWidth, isPlain }: HeadsProps): ReactNode {
  const { t } = useWords()
  const color = useOwnerColor()
  const moment = useShownMoment()
  const apps = isPlain ? [] : appsAt(moment.trace, moment.ordinal)
  return (
    <section className={styles.heads} style={{ width }} aria-label={t('apps.title')}>
      <ul>
        {rows.map((placed) => {
          const { row, top, headHeight: height } = placed
          const itemWidth = row.kind === 'details' ? fullWidth : width
          const style = { top, height, width: itemWidth, ...colorVariables(color(row.owner)) }
          const item = { style, width: itemWidth, headWidth: width, height, toggle: <Toggle placed={placed} /> }
          const key = `${row.branchId} ${row.key}`
          return isPlain ? (
            <PlainHead key={key} {...{ row, item }} />
          ) : (
            <Head key={key} {...{ row, item, moment, apps }} />
          )
        })}
      </ul>
    </section>
  )
}
