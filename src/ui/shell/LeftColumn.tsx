/** The box with the caption or lesson text, and the left column, which shows it above the apps and buttons. */
import { TRAITS } from '#model/actions/traits.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { ReactNode } from 'react'
import { EditRemarkSlot } from '../editing/EditRemarkSlot.tsx'
import { SubmitButton, useSubmittableWork } from '../panels/act/buttons/SubmitButton.tsx'
import { LessonSlot } from '../panels/learn/lessons/LessonSlot.tsx'
import { useBranch, useOpenPanels, useSession, useWords } from '../widgets/context.ts'
import { DeferUntilDiagramDrawn } from './DeferUntilDiagramDrawn.tsx'
import { ErrorBoundary } from './ErrorBoundary.tsx'
import { Apps, BreakMenu, Caption, NewApp, PreviewBar } from './lazyComponents.tsx'
import styles from './shell.module.css'

/** The lesson or challenge, else the caption. An embedded page has a caption only in the Overview. */
export function CaptionOrLesson(): ReactNode {
  const isInLesson = useOpenPanels(({ lesson }) => lesson !== null)
  const isPreview = useOpenPanels(({ editor }) => editor === 'preview')
  const hasCaption = useSession(({ embed, view }) => !embed || view.figure === 'overview') && !isInLesson
  return (
    <div className={styles.words} data-words={isInLesson ? 'lesson' : hasCaption ? 'caption' : 'none'}>
      {isPreview ? <PreviewBar /> : null}
      <LessonSlot />
      <ErrorBoundary>{hasCaption ? <Caption /> : null}</ErrorBoundary>
      {hasCaption ? <EditRemarkSlot /> : null}
    </div>
  )
}

/** Whether the scenario has no framework but Marathon, and never submits anything to it. */
function isUnused({ frameworks, actions }: Scenario): boolean {
  const hasWork = frameworks.some((one) => one.kind !== 'marathon' || one.apps.length > 0)
  return !hasWork && !actions.some((action) => action.do === 'request' || TRAITS[action.do].kind === 'launch')
}

export function LeftColumn(): ReactNode {
  const { t } = useWords()
  const isInLesson = useOpenPanels(({ lesson }) => lesson !== null)
  const hasApps = useOpenPanels(({ lessonPanels }) => lessonPanels?.apps ?? true)
  const workloadKinds = useSubmittableWork()
  const showsNewAppForm = useBranch(({ scenario }) => isUnused(scenario)) && workloadKinds[0] === 'app' && !isInLesson
  // The form replaces the button that submits an app.
  const buttonKinds = showsNewAppForm ? workloadKinds.slice(1) : workloadKinds
  return (
    <aside className={styles.left} aria-label={t('shell.left')} data-form={showsNewAppForm || undefined}>
      <CaptionOrLesson />
      <DeferUntilDiagramDrawn>
        {showsNewAppForm || hasApps ? (
          <div className={styles.apps}>{showsNewAppForm ? <NewApp /> : <Apps />}</div>
        ) : null}
        <section className={styles.actions} aria-label={t('act.title')}>
          {buttonKinds.map((work) => (
            <SubmitButton key={work} work={work} isMain={work === workloadKinds[0] && !isInLesson} />
          ))}
          {/* The menu of faults. An empty element holds its place while its code loads. */}
          <BreakMenu fallback={<span />} />
        </section>
      </DeferUntilDiagramDrawn>
    </aside>
  )
}
