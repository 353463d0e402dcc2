/** What stands around the diagram: two columns in a wide window, else a sheet below it. */
import type { ReactNode } from 'react'
import { SubmitButton, useWork } from '../panels/act/buttons/SubmitButton.tsx'
import { useOpenPanels, usePanel, useSession, useWords } from '../widgets/context.ts'
import { type ScreenSize, useMedia } from '../widgets/media.ts'
import { ErrorBoundary } from './ErrorBoundary.tsx'
import { Apps, BreakMenu, ClusterColumn, Inspector, LessonEditor, NewApp, Sheet } from './later.tsx'
import styles from './shell.module.css'

function Left(): ReactNode {
  const { t } = useWords()
  const isInLesson = useOpenPanels(({ lesson }) => lesson !== null)
  const works = useWork()
  const hasForm = works[0] === 'app' && !isInLesson
  return (
    <aside className={styles.left} aria-label={t('shell.left')}>
      {hasForm ? <NewApp fallback={<div className={styles.formRoom} />} /> : null}
      <div className={styles.apps}>
        <Apps />
      </div>
      <section className={styles.actions} aria-label={t('act.title')}>
        {works.slice(hasForm ? 1 : 0).map((work) => (
          <SubmitButton key={work} work={work} isMain={work === works[0]} />
        ))}
        <BreakMenu />
      </section>
    </aside>
  )
}

/** The inspector while it is open, else the cluster. */
function Right(): ReactNode {
  const { t } = useWords()
  const inspector = usePanel('inspector')
  const cluster = usePanel('capacity')
  // The run up to a link's moment arrives in many chunks; drawing the cluster for each would block the page.
  const isReplaying = useSession(({ replaying }) => typeof replaying === 'number')
  const isWriting = useOpenPanels(({ editor }) => editor === 'writing')
  if (!inspector && !cluster) return null
  return (
    <aside className={styles.right} aria-label={t(inspector ? 'inspector.title' : 'shell.right')}>
      {isWriting && !inspector ? (
        <div data-editor-apps>
          <Apps />
        </div>
      ) : null}
      <ErrorBoundary key={String(inspector)}>
        {inspector ? <Inspector closes /> : isReplaying ? null : <ClusterColumn />}
      </ErrorBoundary>
    </aside>
  )
}

export function Sides({
  screenSize,
  isComparing,
}: {
  readonly screenSize: ScreenSize
  readonly isComparing: boolean
}): ReactNode {
  const size = useOpenPanels((s) => s.sheet.size)
  const isWriting = useOpenPanels((s) => s.editor === 'writing')
  // A comparison has its own right-hand column, and needs the room of the left one in a small window.
  const isWide = useMedia('(min-width: 1340px)')
  if (isComparing) return isWide ? <Left /> : null
  if (screenSize !== 'desktop' && isWriting)
    return (
      <LessonEditor>
        <Sheet />
      </LessonEditor>
    )
  if (screenSize !== 'desktop') return screenSize === 'phone' && size === 'closed' ? null : <Sheet />
  return (
    <>
      {isWriting ? (
        <LessonEditor fallback={<Left />}>
          <Left />
        </LessonEditor>
      ) : (
        <Left />
      )}
      <Right />
    </>
  )
}
