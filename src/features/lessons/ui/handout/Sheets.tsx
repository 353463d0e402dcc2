/** Content of a handout: head with link, parts with pictures, review questions, glossary, takeaways, answers. */
import { TERMS } from '#content/glossary/terms.ts'
import { resultAt } from '#narration/result/result.ts'
import type { Result } from '#narration/result/types.ts'
import { termsOfParts } from '#features/lessons/facts/lessonTerms.ts'
import { partTextFormatter, type LessonTextFormatter } from '#features/lessons/views/placeholders.ts'
import { displayedAnswers, predictionsJudgedAt } from '#features/lessons/facts/questions.ts'
import { stopOfPart } from '#features/lessons/store/authoring/editorRun.ts'
import type { Lesson, LessonReply, Part } from '#model/lesson/document.ts'
import { goalItems } from '#model/lesson/goal.ts'
import type { Cursor } from '#store/session/session.ts'
import { type ReactNode, useMemo } from 'react'
import { imageUrl, type Picture } from '#ui/pictures/picture.ts'
import { TermList } from '#ui/widgets/TermList.tsx'
import { useWords } from '#ui/widgets/context.ts'
import { itemText } from '../challenge/goalText.ts'
import { RunbookList } from '../requests/Runbook.tsx'
import { Terminal } from '../requests/Terminal.tsx'
import type { Sheet } from './FigureSheet.tsx'
import styles from './handout.module.css'
import { Head, type HeadProps } from './Head.tsx'
import { numberedTitles } from './numberedTitles.ts'
import { Answers, PrintedQuestion, Lines } from './Questions.tsx'
import type { usePictures } from './usePictures.tsx'

/** A text of up to so many characters is printed beside its picture, and a longer one below it. */
const MAX_TEXT_BESIDE = 400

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
      {(task ?? goal) ? <Lines count={goal ? 2 : 1} /> : null}
    </div>
  )
}

interface PartProps {
  readonly part: Part
  readonly heading: string
  /** The questions of earlier predictions that this part answers. */
  readonly answered: readonly string[]
  readonly picture: Picture | null
  readonly stop: Cursor | null
  readonly result: Result | null
  readonly replies: readonly LessonReply[] | undefined
  readonly format: LessonTextFormatter
  readonly hasWritingLines: boolean
  readonly isLast: boolean
}

/** Leaves out a headline that the part's heading has already. */
function PrintedResult({ result, heading }: { readonly result: Result; readonly heading: string }): ReactNode {
  const { colon, series } = useWords()
  const phases = series(result.phases.map(({ time, label }) => `${time} ${label}`))
  if (heading.includes(result.headline)) return phases && <p>{phases}</p>
  return (
    <p>
      <strong>{result.headline}</strong>
      {phases && colon + phases}
    </p>
  )
}

function PartSheet(props: PartProps): ReactNode {
  const { part, heading, answered, picture, stop, result, replies, format, hasWritingLines, isLast } = props
  const isAnsweredByRun = part.goal !== undefined || part.question?.answers?.some(({ actions }) => actions)
  const { t, seconds } = useWords('handout')
  return (
    <section
      className={styles.step}
      data-beside={(picture && format(part.text).length <= MAX_TEXT_BESIDE) || undefined}
      data-ends-page={part.question?.predicts || (isAnsweredByRun && !isLast) || undefined}
    >
      <header>
        <h2>{heading}</h2>
        {stop ? <time className="muted">{t('time.s', { s: seconds(stop.at) })}</time> : null}
      </header>
      {picture ? (
        <figure>
          <img
            alt={format(part.title) || heading}
            width={picture.width}
            height={picture.height}
            src={imageUrl(picture)}
          />
        </figure>
      ) : null}
      <div className={styles.explanation}>
        <p className={styles.written}>{format(part.text)}</p>
        {result ? <PrintedResult result={result} heading={heading} /> : null}
        {answered.map((asked) => (
          <p key={asked}>
            <strong>{t('checkPrediction')}</strong> {asked}
          </p>
        ))}
      </div>
      {part.requests?.map((request, n) => (
        <div key={n} className={styles.request}>
          <Terminal request={request} reply={replies?.[n]} />
          {request.text ? <p className={styles.written}>{format(request.text)}</p> : null}
        </div>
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

function PrintedRunbook({ lesson, format }: Readonly<{ lesson: Lesson; format: LessonTextFormatter }>): ReactNode {
  const { t } = useWords('requests')
  if (!lesson.runbook) return null
  return (
    <section className={styles.runbook}>
      <h2>{t('runbook')}</h2>
      <RunbookList entries={lesson.runbook} formatText={format} />
    </section>
  )
}

/** The parts with their answers in the same order as on the screen. */
function partsAsDisplayed(lesson: Lesson): Part[] {
  return lesson.parts.map((part, index) => {
    const answers = displayedAnswers(lesson, index).map(([, answer]) => answer)
    return part.question ? { ...part, question: { ...part.question, answers } } : part
  })
}

interface SheetsProps
  extends HeadProps, Pick<ReturnType<typeof usePictures>, 'printedLesson' | 'runOf' | 'pictures' | 'replies'> {
  readonly cover: Sheet | undefined
  readonly printsAnswers: boolean
  readonly hasWritingLines: boolean
}

export function Sheets(props: SheetsProps): ReactNode {
  const { printedLesson: lesson, runOf, pictures, replies, printsAnswers, hasWritingLines, ...head } = props
  const words = useWords('handout')
  const formatOf = (index: number): LessonTextFormatter => partTextFormatter(words, lesson, runOf(index).trace, index)
  const results = lesson.parts.map(({ showsResult }, index) => {
    const { trace, scenario } = runOf(index)
    const stop = showsResult ? stopOfPart(lesson, trace, index) : null
    return scenario && stop && resultAt({ trace, scenario, ...stop }, words)
  })
  const titles = lesson.parts.map(({ title }, index) => formatOf(index)(title) || (results[index]?.headline ?? ''))
  const headings = numberedTitles(titles).map((heading, n) => (titles[n] ? heading : words.t('part', { n: n + 1 })))
  const parts = partsAsDisplayed(lesson)
  return (
    <article className={styles.paper} lang={words.locale}>
      <Head {...head} />
      {parts.map((part, index) => (
        <PartSheet
          key={index}
          {...{ part, hasWritingLines }}
          heading={headings[index] ?? ''}
          answered={predictionsJudgedAt(lesson, index).map((asked) => formatOf(asked)(parts[asked]?.question?.text))}
          picture={pictures[index] ?? null}
          stop={stopOfPart(lesson, runOf(index).trace, index)}
          result={results[index] ?? null}
          replies={replies[index]}
          format={formatOf(index)}
          isLast={index === parts.length - 1}
        />
      ))}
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
      {lesson.takeaways?.length ? (
        <section className={styles.takeaways}>
          <h2>{words.t('takeaways')}</h2>
          <ul className="bullets">
            {lesson.takeaways.map((text, index) => (
              <li key={index}>{formatOf(lesson.parts.length - 1)(text)}</li>
            ))}
          </ul>
        </section>
      ) : null}
      <PrintedRunbook lesson={lesson} format={formatOf(lesson.parts.length - 1)} />
      {printsAnswers ? <Answers lesson={{ ...lesson, parts }} {...{ headings, formatOf, runOf }} /> : null}
    </article>
  )
}
