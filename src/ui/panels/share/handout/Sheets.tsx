/**
 * Content of a lesson's handout: head with link, steps with pictures, questions with room for answers, glossary,
 * answers.
 */
import { LANGUAGES } from '#content/locales/languages.ts'
import { HANDOUT_TEXTS } from '#content/locales/features/handout.ts'
import { LESSON_TEXTS } from '#content/locales/features/lessons.ts'
import { TERMS } from '#content/glossary/terms.ts'
import { LESSONS } from '#content/lessons/index.ts'
import { partTexts } from '#derive/lessons/placeholders.ts'
import { termsOfParts } from '#derive/lessons/lessonTerms.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { lessonText } from '#model/lesson/text.ts'
import { TraceStore } from '#model/trace/store.ts'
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
  const link = lessonLink(lesson.id ?? '', location)
  return (
    <header className={styles.head}>
      <div>
        <h1>{lessonWords.t('lesson.name', { n: number, title: lessonText(lesson.title, lang) })}</h1>
        <p>{lessonText(lesson.summary, lang)}</p>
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
  const words = useWords(HANDOUT_TEXTS)
  const { t, seconds } = words
  const say = partTexts(words, lesson, trace ?? new TraceStore(), n)
  const step = lesson.parts[n]
  if (!step) return null
  const at =
    shot && trace ? t('moment', { s: seconds(trace.at[shot.ordinal] as number), event: shot.ordinal + 1 }) : null
  return (
    <section className={styles.step}>
      <h2>{say(step.title)}</h2>
      {picture ? (
        <figure>
          <img
            alt={say(step.title)}
            width={picture.width}
            height={picture.height}
            src={`data:image/svg+xml;charset=utf-8,${encodeURIComponent(picture.svg)}`}
          />
          {at === null ? null : <figcaption>{at}</figcaption>}
        </figure>
      ) : null}
      <p>{say(step.text)}</p>
      {step.task ? (
        <div className={styles.turn}>
          <p>
            <strong>{t('turn')}</strong> {say(step.task.text)} {t('saw')}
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
        {(lesson.review ?? []).map(({ text: ask }) => (
          <li key={lessonText(ask, 'en')}>
            <p>{lessonText(ask, lang)}</p>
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
        {termsOfParts(lesson, TERMS, lang)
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
        {(lesson.review ?? []).map(({ explanation: answer }) => (
          <li key={lessonText(answer, 'en')}>{lessonText(answer, lang)}</li>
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
      {lesson.parts.map(({ title }, n) => (
        <Step
          key={lessonText(title, 'en')}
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
