/** The open lesson, shown instead of the narration: the current step's text, its task, and the Next button. */
import { TERMS } from '#content/glossary/terms.ts'
import { LESSONS } from '#content/lessons/index.ts'
import { LESSON_TEXTS } from '#content/locales/features/lessons.ts'
import type { LessonProgress } from '#derive/lessons/lessonProgress.ts'
import { termsOfSteps } from '#derive/lessons/lessonTerms.ts'
import type { Lesson, LessonStep } from '#model/lesson.ts'
import type { App } from '#store/app.ts'
import { commandOf, runCommand } from '#store/commands/commands.ts'
import { learningOf } from '#store/learning/learning.ts'
import { noteStep } from '#store/learning/learningNotes.ts'
import { beginLesson, endLesson, isOpen, loadLesson } from '#store/learning/lessonOpening.ts'
import { keepPace } from '#store/learning/lessonPace.ts'
import { backward, lead, onward, progressNow } from '#store/learning/lessonPlay.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch } from '#store/session/session.ts'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../../../widgets/context.ts'
import { MenuButton, type MenuAction, type MenuGroup } from '../../../widgets/Menu.tsx'
import { lazily } from '../../../widgets/lazily.tsx'
import { Apart } from './Apart.tsx'
import { Goal } from './Goal.tsx'
import styles from './lesson.module.css'
import telling from './telling.module.css'
import { useLesson, useProgress } from './useLesson.ts'
import { useSubject } from './useSubject.ts'

const End = lazily(async () => ({ default: (await import('./End.tsx')).End }))

function Dots({ lesson, at }: { readonly lesson: Lesson; readonly at: number }): ReactNode {
  const { t } = useWords(LESSON_TEXTS)
  return (
    <p className={telling.dots}>
      <span className="unseen">{t('lesson.step', { n: at + 1, of: lesson.steps.length })}</span>
      {lesson.steps.map(({ headline }, step) => (
        <i key={headline.en} aria-hidden="true" data-state={step === at ? 'current' : step < at ? 'done' : 'ahead'} />
      ))}
    </p>
  )
}

/** Page Down and Page Up step through the lesson regardless of the focus, unless a dialog is open. */
function usePresenterKeys(lesson: Lesson): void {
  const app = useApp()
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const { dialog, presenting } = app.panels.getState()
      // The presentation handles these keys itself.
      if ((event.key !== 'PageDown' && event.key !== 'PageUp') || dialog !== null || presenting) return
      event.preventDefault()
      event.stopPropagation()
      if (event.key === 'PageUp') backward(app, lesson)
      else void lead(app, lesson)
    }
    window.addEventListener('keydown', onKeyDown, true)
    return () => window.removeEventListener('keydown', onKeyDown, true)
  }, [app, lesson])
}

function Terms({ lesson, step }: { readonly lesson: Lesson; readonly step: number }): ReactNode {
  const { t, documentLang: lang } = useWords(LESSON_TEXTS)
  const terms = termsOfSteps(lesson, TERMS, lang)[step] ?? []
  if (terms.length === 0) return null
  return (
    <dl className={styles.terms} aria-label={t('lesson.terms')}>
      {terms.map((term) => (
        <div key={term.id}>
          <dt>{term[lang]}</dt>
          <dd>{term.meaning[lang]}</dd>
        </div>
      ))}
    </dl>
  )
}

/** Time after reaching the last step during which Next is ignored, so that the step is not skipped. */
const LEAVES_MS = 800

/** Buttons of a step: Back, and Next; at a task, a button that performs it; at the end, the next lesson. */
function Actions({ lesson, progress, onOver }: StageProps): ReactNode {
  const app = useApp()
  const { t } = useWords(LESSON_TEXTS)
  const say = useWords(LESSON_TEXTS).t
  const next = useRef<HTMLButtonElement>(null)
  useEffect(() => next.current?.focus({ preventScroll: true }), [lesson])
  const last = progress.step === lesson.steps.length - 1
  const following = LESSONS[LESSONS.findIndex(({ id }) => id === lesson.id) + 1]
  const since = useRef(0)
  useEffect(() => {
    since.current = performance.now()
  }, [last])
  const isOpen = progress.goal === 'open'
  const press = ({ detail }: { readonly detail: number }): void => {
    if (last && performance.now() - since.current < LEAVES_MS) return
    // The second click of a double click belongs to the former step, even if the new one is not rendered yet, so it
    // must not perform a task.
    const led = detail > 1 ? onward : lead
    if (!last) void led(app, lesson).then((way) => (way === 'over' ? onOver() : undefined))
    else if (following) void loadLesson(following.id).then((other) => other && beginLesson(app, other))
    else openDialog(app.panels, 'gallery')
  }
  const forth = isOpen ? t('lesson.do') : t('narration.next')
  const name = last ? (following ? t('lesson.following') : say('real')) : forth
  return (
    <div className={styles.actions}>
      <Button onClick={() => backward(app, lesson)}>{t('narration.back')}</Button>
      <Button look={isOpen ? 'outline' : 'primary'} ref={next} onClick={press}>
        {name}
      </Button>
    </div>
  )
}

/** Menu of a lesson: print, present, start over. */
function LessonMenu({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const app = useApp()
  const { t } = useWords(LESSON_TEXTS)
  const entry = (id: string): MenuAction => ({ label: t(commandOf(id).name), run: () => runCommand(app, id) })
  const groups = (): readonly MenuGroup[] => [
    { items: [entry('handout'), entry('present')] },
    { items: [{ label: t('lesson.again'), run: () => beginLesson(app, lesson) }] },
  ]
  return <MenuButton groups={groups} trigger={<IconButton icon="more" label={t('menu')} />} />
}

interface StageProps {
  readonly lesson: Lesson
  readonly progress: LessonProgress
  readonly onOver: () => void
}

/** Run and step for which a note was shown; the note disappears when either changes. */
interface NoteScope {
  readonly epoch: number
  readonly step: number
}

function placeNow(app: App, lesson: Lesson): NoteScope {
  return { epoch: currentBranch(app.store.getState()).epoch, step: progressNow(app, lesson).step }
}

function Running({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const app = useApp()
  const { t, documentLang: lang } = useWords(LESSON_TEXTS)
  const progress = useProgress(lesson)
  usePresenterKeys(lesson)
  useSubject(lesson, progress.step)
  const [over, setOver] = useState<NoteScope | null>(null)
  const [held, setHeld] = useState<NoteScope | null>(null)
  const step = lesson.steps[progress.step] as LessonStep
  const document = useSession((session) => session.branches[session.current]?.document)
  const isHere = (place: NoteScope | null): boolean => {
    const { epoch } = currentBranch(app.store.getState())
    return place?.epoch === epoch && place.step === progress.step
  }
  useEffect(() => {
    if (!isOpen(app, lesson)) endLesson(app)
  }, [app, lesson, document])
  useEffect(() => keepPace(app, lesson, () => setHeld(placeNow(app, lesson))), [app, lesson])
  useEffect(
    () => noteStep(learningOf(app), lesson.id, progress.step, lesson.steps.length),
    [app, lesson, progress.step],
  )
  const number = LESSONS.findIndex(({ id }) => id === lesson.id) + 1
  return (
    <section className={styles.lesson} aria-label={t('lesson.title')}>
      <div className={styles.head}>
        <h2 className={styles.title}>{t('lesson.name', { n: number, title: lesson.title[lang] })}</h2>
        <LessonMenu lesson={lesson} />
        <IconButton icon="cross" label={t('lesson.close')} onClick={() => endLesson(app)} />
      </div>
      <Dots lesson={lesson} at={progress.step} />
      <div className={styles.scroll}>
        <div aria-live="polite">
          <h3 className={telling.headline}>{step.headline[lang]}</h3>
          <p className={telling.text}>{step.text[lang]}</p>
          {step.goal ? <Goal goal={step.goal} state={progress.goal} isHeld={isHere(held)} /> : null}
        </div>
        <Apart lesson={lesson} progress={progress} isOver={isHere(over) && progress.next === null} />
        {progress.step === lesson.steps.length - 1 ? <End lesson={lesson} /> : null}
        <Terms lesson={lesson} step={progress.step} />
      </div>
      <Actions lesson={lesson} progress={progress} onOver={() => setOver(placeNow(app, lesson))} />
    </section>
  )
}

export function LessonRunner({ id }: { readonly id: string }): ReactNode {
  const lesson = useLesson(id)
  const { t } = useWords()
  return lesson ? <Running lesson={lesson} /> : <output className={styles.loading}>{t('dialog.loading')}</output>
}
