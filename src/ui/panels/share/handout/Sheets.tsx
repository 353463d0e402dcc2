/** Content of a handout: head with link, parts with pictures, questions with room for answers, glossary, answers. */
import { TERMS } from '#content/glossary/terms.ts'
import { HANDOUT_TEXTS } from '#content/locales/features/handout.ts'
import { termsOfParts } from '#derive/lessons/lessonTerms.ts'
import { partTextFormatter, type SayText } from '#derive/lessons/placeholders.ts'
import type { Lesson, Part } from '#model/lesson/document.ts'
import { goalItems } from '#model/lesson/goal.ts'
import { stopOfPart } from '#store/authoring/editorRun.ts'
import type { Cursor } from '#store/session/session.ts'
import { type ReactNode, useMemo } from 'react'
import type { Picture } from '../../../pictures/picture.ts'
import { useWords } from '../../../widgets/context.ts'
import { TermList } from '../../../widgets/TermList.tsx'
import { itemText } from '../../learn/challenge/goalText.ts'
import styles from './handout.module.css'
import { Head, type HeadProps } from './Head.tsx'
import { Answers, PrintedQuestion, Lines } from './Questions.tsx'
import { imageUrl } from './sheetPicture.ts'
import type { usePictures } from './usePictures.tsx'

function Exercise({ part: { task, goal, question }, say }: Pick<PartProps, 'part' | 'say'>): ReactNode {
  const words = useWords(HANDOUT_TEXTS)
  const { t } = words
  if (!task && !goal && !question) return null
  return (
    <div className={styles.turn}>
      {question ? <PrintedQuestion question={question} say={say} /> : null}
      {task ? (
        <p>
          <strong>{t('turn')}</strong> {say(task.text)} {t('saw')}
        </p>
      ) : null}
      {goal ? (
        <>
          <strong>{t('goal')}</strong>
          <ul className={styles.goal}>
            {goalItems(goal).map((item, k) => (
              <li key={k}>{itemText(item, words)}</li>
            ))}
          </ul>
        </>
      ) : null}
      {(task ?? goal) ? <Lines count={2} /> : null}
    </div>
  )
}

interface PartProps {
  readonly part: Part
  readonly n: number
  readonly picture: Picture | null
  readonly stop: Cursor | null
  readonly say: SayText
  readonly isLined: boolean
}

function PartSheet({ part, n, picture, stop, say, isLined }: PartProps): ReactNode {
  const { t, seconds } = useWords(HANDOUT_TEXTS)
  const title = say(part.title)
  const name = t('part', { n: n + 1 })
  return (
    <section className={styles.step}>
      <h2>{title === '' ? name : `${n + 1}. ${title}`}</h2>
      {picture ? (
        <figure>
          <img alt={title || name} width={picture.width} height={picture.height} src={imageUrl(picture)} />
          {stop ? (
            <figcaption className="muted">{t('moment', { s: seconds(stop.at), event: stop.ordinal + 1 })}</figcaption>
          ) : null}
        </figure>
      ) : null}
      <p className={styles.written}>{say(part.text)}</p>
      <Exercise part={part} say={say} />
      {isLined ? <Lines count={2} /> : null}
    </section>
  )
}

function Terms({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const { t, documentLang } = useWords(HANDOUT_TEXTS)
  const terms = useMemo(() => termsOfParts(lesson, TERMS, documentLang).flat(), [lesson, documentLang])
  if (terms.length === 0) return null
  return (
    <section className={styles.words}>
      <h2>{t('words')}</h2>
      <TermList terms={terms} />
    </section>
  )
}

interface SheetsProps extends HeadProps, Pick<ReturnType<typeof usePictures>, 'trace' | 'pictures'> {
  readonly hasAnswers: boolean
  readonly isLined: boolean
}

export function Sheets({ trace, pictures, hasAnswers, isLined, ...head }: SheetsProps): ReactNode {
  const words = useWords(HANDOUT_TEXTS)
  const { lesson } = head
  const sayOf = (n: number): SayText => partTextFormatter(words, lesson, trace, n)
  return (
    <article className={styles.paper} lang={words.locale}>
      <Head {...head} />
      {lesson.parts.map((part, n) => (
        <PartSheet
          key={n}
          {...{ part, n, isLined }}
          picture={pictures[n] ?? null}
          stop={stopOfPart(lesson, trace, n)}
          say={sayOf(n)}
        />
      ))}
      {lesson.review?.length ? (
        <section>
          <h2>{words.t('questions')}</h2>
          <ol className={styles.questions}>
            {lesson.review.map((question, n) => (
              <li key={n}>
                <PrintedQuestion question={question} say={sayOf(0)} />
              </li>
            ))}
          </ol>
        </section>
      ) : null}
      <Terms lesson={lesson} />
      {hasAnswers ? <Answers lesson={lesson} sayOf={sayOf} /> : null}
    </article>
  )
}
