/** The row that the app list uses for an owner of tasks (an app or a framework): status icon, name, and “Why?”. */
import type { Owner } from '#derive/trace/owners.ts'
import type { AppStatus } from '#derive/history/appState.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ComponentProps, type CSSProperties, Fragment, type ReactNode } from 'react'
import { useStore } from 'zustand'
import { Button, useShortcut } from '../../../widgets/Button.tsx'
import { useApp, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { useHidesCauses } from '../../../widgets/useHidesCauses.ts'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import { splitAfterSlashes } from './appName.ts'
import styles from './apps.module.css'

/** Dashed ring: waiting. Triangle: in trouble (`unhealthy`). Disc: running. Ring: starting or stopped. */
function StatusIcon({ status }: { readonly status: AppStatus }): ReactNode {
  return (
    <svg className={styles.mark} data-status={status} viewBox="0 0 20 20" aria-hidden="true">
      {status === 'unhealthy' ? (
        <path d="M10 3.5l7 12.5H3zM10 8.5v3.5M10 14.2v.2" />
      ) : (
        <circle cx="10" cy="10" r={status === 'runs' ? 5 : 5.5} />
      )}
    </svg>
  )
}

/** A path segment longer than this may wrap at any letter. */
const MAX_UNBROKEN_LENGTH = 28

/** A name that wraps only after slashes. */
export function BreakableName({ text }: { readonly text: string }): ReactNode {
  return splitAfterSlashes(text).map((part, i) => (
    <Fragment key={`${i} ${part}`}>
      {i === 0 ? null : <wbr />}
      <span className={part.length > MAX_UNBROKEN_LENGTH ? undefined : styles.part}>{part}</span>
    </Fragment>
  ))
}

/** Opens the dialog “Why is it waiting?” for the app or framework `id`. */
export function WhyButton({ id, name = id }: { readonly id: string; readonly name?: string }): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const label = t('apps.whyOf', { name })
  const shortcut = useShortcut('why')
  const open = (): void => openDialog(panels, 'why', id)
  return (
    <Button className={styles.why} aria-label={label} data-tip={label} data-chord={shortcut} onClick={open}>
      {t('apps.why')}
    </Button>
  )
}

/** Whether a row says why its owner waits: not if the learner is to find that out, or the diagram's caption says it. */
export function useShowsCause(owner: Owner): boolean {
  const isCaptionAboutOwner = useStore(useApp().playback.status, (status) => isHighlighted(status.owner, owner))
  const hasCaption = useOpenPanels(({ lesson }) => lesson === null) // There is no caption during a lesson.
  return !useHidesCauses() && !(hasCaption && isCaptionAboutOwner)
}

interface OwnerRowProps extends ComponentProps<'li'> {
  readonly owner: Owner
  readonly name: string
  readonly status: AppStatus
}

export function OwnerRow({ owner, name, status, children, ...row }: OwnerRowProps): ReactNode {
  const { highlight } = useApp()
  const isSelected = isHighlighted(useHighlight().owner, owner)
  const toggle = (): void => highlight.toggleOwner(owner)
  const style = { '--owner': useOwnerColor()(owner) } as CSSProperties
  return (
    <li {...row} className={styles.app} style={style} data-selected={isSelected || undefined}>
      <StatusIcon status={status} />
      <button type="button" className={styles.name} aria-pressed={isSelected} onClick={toggle}>
        <BreakableName text={name} />
      </button>
      {children}
    </li>
  )
}
