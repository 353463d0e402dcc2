/** Lists lessons about real incidents: challenges by difficulty, then those that are only `explained`. */
import { type IncidentLesson, incidentOf } from '#features/lessons/content/gallery/challenges/challenge.ts'
import { documentText } from '#content/locales/documentText.ts'
import { CHALLENGES, INCIDENT_LESSONS } from '#features/lessons/content/gallery/lessons.ts'
import { learnerProgressStore } from '#features/lessons/store/learning/learning.ts'
import { beginLesson } from '#features/lessons/store/learning/lessonOpening.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { Icon } from '#ui/widgets/Icon.tsx'
import { useApp, useWords } from '#ui/widgets/context.ts'
import styles from './gallery.module.css'

const GROUPS = ['easy', 'medium', 'hard', 'explained'] as const

function Card({ lesson, isSolved }: { readonly lesson: IncidentLesson; readonly isSolved: boolean }): ReactNode {
  const app = useApp()
  const { t, colon, lang } = useWords('gallery')
  const open = (): void => {
    closeDialog(app.panels)
    beginLesson(app, lesson)
  }
  const number = CHALLENGES.indexOf(lesson) + 1
  return (
    <li className={styles.card}>
      <button type="button" className={styles.open} data-first={number === 1 || undefined} onClick={open}>
        <b>{`${number > 0 ? `${number}. ` : ''}${documentText(lesson.title, lang)}`}</b>
        {isSolved ? (
          <em>
            <Icon name="check" />
            {t('gallery.solved')}
          </em>
        ) : null}
        <span>{documentText(lesson.parts[0]?.text, lang)}</span>
      </button>
      <details className={styles.report}>
        <summary>{t('gallery.report')}</summary>
        <p>{documentText(incidentOf(lesson.id).story, lang)}</p>
        <p>{`${t('gallery.source')}${colon}${lesson.sources.join(', ')}`}</p>
      </details>
    </li>
  )
}

export function Gallery(): ReactNode {
  const { t, gap } = useWords('gallery')
  const progress = useStore(learnerProgressStore(useApp()), ({ lessons }) => lessons)
  const solved = CHALLENGES.filter(({ id }) => progress[id]?.done)
  return (
    <div>
      <p className="secondary">
        {t('gallery.note')}
        {gap}
        <b>{t('gallery.progress', { solved: solved.length, total: CHALLENGES.length })}</b>
      </p>
      {GROUPS.map((group) => (
        <section key={group} aria-label={t(`gallery.${group}`)}>
          <h3 className={styles.group}>{t(`gallery.${group}`)}</h3>
          <ul className={styles.list}>
            {INCIDENT_LESSONS.filter(({ difficulty = 'explained' }) => difficulty === group).map((lesson) => (
              <Card key={lesson.id} lesson={lesson} isSolved={solved.includes(lesson)} />
            ))}
          </ul>
        </section>
      ))}
    </div>
  )
}
