/** What stands around the diagram: two columns in a wide window, else a sheet or a card below it. */
import { isOverviewShown } from '#store/session/overviewShown.ts'
import type { ReactNode } from 'react'
import { Act } from '../panels/act/buttons/Act.tsx'
import { SubmitButton, useWork } from '../panels/act/buttons/SubmitButton.tsx'
import { Narration } from '../panels/inspect/narration/Narration.tsx'
import { useOpenPanels, usePanel, useSession, useWords } from '../widgets/context.ts'
import type { Room } from '../widgets/media.ts'
import { ErrorBoundary } from './ErrorBoundary.tsx'
import { Caption } from './Caption.tsx'
import { Apps, BreakMenu, ClusterColumn, Inspector, LessonEditor, NewApp, Openers, Sheet } from './later.tsx'
import styles from './shell.module.css'

function Left(): ReactNode {
  const { t } = useWords()
  const isOverview = useSession(isOverviewShown)
  const isInLesson = useOpenPanels(({ lesson }) => lesson !== null)
  const [main, ...others] = useWork()
  const hasForm = isOverview && main === 'app' && !isInLesson
  return (
    <aside className={styles.left} aria-label={t('shell.left')} data-form={hasForm || undefined}>
      {hasForm ? <NewApp fallback={<div className={styles.formRoom} />} /> : <Act />}
      <div className={styles.apps}>
        <Apps />
      </div>
      <Narration />
      {hasForm ? (
        <section className={styles.faults} aria-label={t('act.title')}>
          {others.map((work) => (
            <SubmitButton key={work} work={work} isMain={false} />
          ))}
          <BreakMenu />
        </section>
      ) : null}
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

export function Sides({ room }: { readonly room: Room }): ReactNode {
  const size = useOpenPanels((s) => s.sheet.size)
  const isWriting = useOpenPanels((s) => s.editor === 'writing')
  if (room !== 'desktop' && isWriting)
    return (
      <LessonEditor>
        <Sheet />
      </LessonEditor>
    )
  if (room !== 'desktop') return room === 'phone' && size === 'closed' ? <Caption /> : <Sheet />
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
      <Openers />
    </>
  )
}
