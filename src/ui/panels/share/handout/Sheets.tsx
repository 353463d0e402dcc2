/**
 * Content of a lesson's handout: head with link, steps with pictures, questions with room for answers, glossary,
 * answers.
 */
import { LANGUAGES } from '#content/locales/languages.ts'
import { HANDOUT_TEXTS } from '#content/locales/features/handout.ts'
import { LESSON_TEXTS } from '#content/locales/features/lessons.ts'
import { TERMS } from '#content/glossary/terms.ts'
import { LESSONS } from '#content/lessons/index.ts'
import { QUESTIONS } from '#content/lessons/questions.ts'
import { termsOfSteps } from '#derive/lessons/lessonTerms.ts'
import type { Lesson } from '#model/lesson.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { Qr } from '../../../widgets/Qr.tsx'
import type { Picture } from '../../../pictures/picture.ts'
import type { Shot } from '../../../pictures/Drawer.tsx'
import styles from './handout.module.css'
import { lessonLink } from './lessonLink.ts'
import { Lines } from './Lines.tsx'

function Head({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const { t, documentLang: lang, colon } = useWords(HANDOUT_TEXTS)
  const lessonWords = useWords(LESSON_TEXTS)
  const number = LESSONS.findIndex(({ id }) => id === lesson.id) + 1
  const link = lessonLink(lesson.id, location)
  return (
    <header className={styles.head}>
      <div>
        <h1>{lessonWords.t('lesson.name', { n: number, title: lesson.title[lang] })}</h1>
        <p>{lesson.summary[lang]}</p>
        <p className={styles.who}>
          {t('name')} <i /> {t('date')} <i />
        </p>
      </div>
      <figure className={styles.qr}>
        <Qr text={link} />
        <figcaption>
          {t('open')}
          {colon}
          <a href={link}>{link}</a>
        </figcaption>
      </figure>
    </header>
  )
}

interface StepProps {
  readonly lesson: Lesson
  readonly n: number
  readonly picture: Picture | null
  readonly shot: Shot | null
  readonly trace: TraceStore | null
}

function Step({ lesson, n, picture, shot, trace }: StepProps): ReactNode {
  const { t, documentLang: lang, seconds } = useWords(HANDOUT_TEXTS)
  const step = lesson.steps[n]
  if (!step) return null
  const at =
    shot && trace ? t('moment', { s: seconds(trace.at[shot.ordinal] as number), event: shot.ordinal + 1 }) : null
  return (
    <section className={styles.step}>
      <h2>{step.headline[lang]}</h2>
      {picture ? (
        <figure>
          <img
            alt={step.headline[lang]}
            width={picture.width}
            height={picture.height}
            src={`data:image/svg+xml;charset=utf-8,${encodeURIComponent(picture.svg)}`}
          />
          {at === null ? null : <figcaption>{at}</figcaption>}
        </figure>
      ) : null}
      <p>{step.text[lang]}</p>
      {step.goal ? (
        <div className={styles.turn}>
          <p>
            <strong>{t('turn')}</strong> {step.goal.text[lang]} {t('saw')}
          </p>
          <Lines count={2} />
        </div>
      ) : null}
    </section>
  )
}

function Questions({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const { t, documentLang: lang } = useWords(HANDOUT_TEXTS)
  return (
    <section>
      <h2>{t('questions')}</h2>
      <ol className={styles.questions}>
        {(QUESTIONS[lesson.id] ?? []).map(({ ask }) => (
          <li key={ask.en}>
            <p>{ask[lang]}</p>
            <Lines count={3} />
          </li>
        ))}
      </ol>
    </section>
  )
}

function Terms({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const { t, documentLang: lang } = useWords(HANDOUT_TEXTS)
  const other = lang === 'en' ? 'zh' : 'en'
  return (
    <section className={styles.words}>
      <h2>{t('words')}</h2>
      <dl>
        {termsOfSteps(lesson, TERMS, lang)
          .flat()
          .map((term) => (
            <div key={term.id}>
              <dt>
                {term[lang]} <span lang={LANGUAGES[other].tag}>{term[other]}</span>
              </dt>
              <dd>{term.meaning[lang]}</dd>
            </div>
          ))}
      </dl>
    </section>
  )
}

function Answers({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const { t, documentLang: lang } = useWords(HANDOUT_TEXTS)
  return (
    <section className={styles.answers}>
      <h2>{t('answersTitle')}</h2>
      <ol>
        {(QUESTIONS[lesson.id] ?? []).map(({ answer }) => (
          <li key={answer.en}>{answer[lang]}</li>
        ))}
      </ol>
    </section>
  )
}

export interface SheetsProps {
  readonly lesson: Lesson
  readonly pictures: readonly (Picture | null)[]
  readonly shots: readonly (Shot | null)[]
  readonly trace: TraceStore | null
  readonly answers: boolean
}

export function Sheets({ lesson, pictures, shots, trace, answers }: SheetsProps): ReactNode {
  return (
    <article className={styles.paper} lang={LANGUAGES[useWords().documentLang].tag}>
      <Head lesson={lesson} />
      {lesson.steps.map(({ headline }, n) => (
        <Step
          key={headline.en}
          lesson={lesson}
          n={n}
          picture={pictures[n] ?? null}
          shot={shots[n] ?? null}
          trace={trace}
        />
      ))}
      <Questions lesson={lesson} />
      <Terms lesson={lesson} />
      {answers ? <Answers lesson={lesson} /> : null}
    </article>
  )
}
