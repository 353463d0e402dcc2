/** Content of a handout: head with link, parts with pictures, questions with room for answers, glossary, answers. */
import { TERMS } from '#content/glossary/terms.ts'
import { resultAt } from '#derive/result/result.ts'
import type { Result } from '#derive/result/types.ts'
import { termsOfParts } from '#features/lessons/derive/lessonTerms.ts'
import { partTextFormatter, type LessonTextFormatter } from '#features/lessons/derive/placeholders.ts'
import { predictionsJudgedAt } from '#features/lessons/derive/questions.ts'
import { stopOfPart } from '#features/lessons/store/authoring/editorRun.ts'
import type { Lesson, Part } from '#model/lesson/document.ts'
import { goalItems } from '#model/lesson/goal.ts'
import type { Cursor } from '#store/session/session.ts'
import { type ReactNode, useMemo } from 'react'
import type { Picture } from '#ui/pictures/picture.ts'
import { TermList } from '#ui/widgets/TermList.tsx'
import { useWords } from '#ui/widgets/context.ts'
import { itemText } from '../challenge/goalText.ts'
import styles from './handout.module.css'
import { Head, type HeadProps } from './Head.tsx'
import { Answers, PrintedQuestion, Lines } from './Questions.tsx'
import { imageUrl } from './sheetPicture.ts'
import type { usePictures } from './usePictures.tsx'

function Exercise({ part: { task, goal, question }, format }: Pick<PartProps, 'part' | 'format'>): ReactNode {
  const words = useWords('handout')
  const { t } = words
  if (!task && !goal && !question) return null
  return (
    <div className={styles.turn}>
      {question?.predicts ? <strong>{t('predict')}</strong> : null}
      {question ? <PrintedQuestion question={question} format={format} /> : null}
      {task ? (
        <p>
          <strong>{t('turn')}</strong> {format(task.text)} {t('saw')}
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
  readonly index: number
  /** The indexes of the parts whose predictions this part answers. */
  readonly answered: readonly number[]
  readonly picture: Picture | null
  readonly stop: Cursor | null
  readonly result: Result | null
  readonly format: LessonTextFormatter
  readonly hasWritingLines: boolean
}

function PrintedResult({ result: { headline, phases } }: { readonly result: Result }): ReactNode {
  const { colon, series } = useWords()
  return (
    <p>
      <strong>{headline}</strong>
      {phases.length > 0 ? colon + series(phases.map(({ time, label }) => `${time} ${label}`)) : null}
    </p>
  )
}

function PartSheet({ part, index, answered, picture, stop, result, format, hasWritingLines }: PartProps): ReactNode {
  const { t, seconds } = useWords('handout')
  const title = format(part.title)
  const name = t('part', { n: index + 1 })
  return (
    <section className={styles.step} data-predicts={part.question?.predicts || undefined}>
      <h2>{title === '' ? name : `${index + 1}. ${title}`}</h2>
      {picture ? (
        <figure>
          <img alt={title || name} width={picture.width} height={picture.height} src={imageUrl(picture)} />
          {stop ? (
            <figcaption className="muted">{t('moment', { s: seconds(stop.at), event: stop.ordinal + 1 })}</figcaption>
          ) : null}
        </figure>
      ) : null}
      <p className={styles.written}>{format(part.text)}</p>
      {result ? <PrintedResult result={result} /> : null}
      {answered.map((asked) => (
        <p key={asked}>
          <strong>{t('checkPrediction', { n: asked + 1 })}</strong>
        </p>
      ))}
      <Exercise part={part} format={format} />
      {hasWritingLines ? <Lines count={2} /> : null}
    </section>
  )
}

function Glossary({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const { t, documentLang } = useWords('handout')
  const terms = useMemo(() => termsOfParts(lesson, TERMS, documentLang).flat(), [lesson, documentLang])
  if (terms.length === 0) return null
  return (
    <section className={styles.words}>
      <h2>{t('words')}</h2>
      <TermList terms={terms} />
    </section>
  )
}

interface SheetsProps extends HeadProps, Pick<ReturnType<typeof usePictures>, 'trace' | 'scenario' | 'pictures'> {
  readonly printsAnswers: boolean
  readonly hasWritingLines: boolean
}

export function Sheets({ trace, scenario, pictures, printsAnswers, hasWritingLines, ...head }: SheetsProps): ReactNode {
  const words = useWords('handout')
  const { lesson } = head
  const formatOf = (index: number): LessonTextFormatter => partTextFormatter(words, lesson, trace, index)
  const resultOf = (index: number): Result | null => {
    const stop = stopOfPart(lesson, trace, index)
    return scenario && stop && resultAt({ trace, scenario, ...stop }, words)
  }
  return (
    <article className={styles.paper} lang={words.locale}>
      <Head {...head} />
      {lesson.parts.map((part, index) => (
        <PartSheet
          key={index}
          {...{ part, index, hasWritingLines }}
          answered={predictionsJudgedAt(lesson, index)}
          picture={pictures[index] ?? null}
          stop={stopOfPart(lesson, trace, index)}
          result={part.showsResult ? resultOf(index) : null}
          format={formatOf(index)}
        />
      ))}
      {lesson.takeaways?.length ? (
        <section className={styles.step}>
          <h2>{words.t('takeaways')}</h2>
          <ul className="bullets">
            {lesson.takeaways.map((text, index) => (
              <li key={index}>{formatOf(lesson.parts.length - 1)(text)}</li>
            ))}
          </ul>
        </section>
      ) : null}
      {lesson.review?.length ? (
        <section>
          <h2>{words.t('questions')}</h2>
          <ol className={styles.questions}>
            {lesson.review.map((question, index) => (
              <li key={index}>
                <PrintedQuestion question={question} format={formatOf(0)} />
              </li>
            ))}
          </ol>
        </section>
      ) : null}
      <Glossary lesson={lesson} />
      {printsAnswers ? <Answers lesson={lesson} formatOf={formatOf} /> : null}
    </article>
  )
}
