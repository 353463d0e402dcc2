/** The end of a lesson: a decision for the reader, its outcome, and a picture of the run. */
import { LESSON_TEXTS } from '#content/locales/features/lessons.ts'
import { DECISIONS } from '#content/lessons/decisions.ts'
import type { Lesson, LessonChoice } from '#model/lesson.ts'
import { type Crossroads, crossroads, decide } from '#store/learning/lessonDecision.ts'
import { titleOf } from '#store/links/builtIn.ts'
import { currentBranch } from '#store/session/session.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { textBranch } from '../../../acting/branchName.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../../../widgets/context.ts'
import { fileName, saveBlob } from '../../share/dialog/files.ts'
import { pngOf } from '../../../pictures/picture.ts'
import styles from './end.module.css'
import { pictureOfRun } from './runPicture.ts'

interface Decided {
  readonly from: Crossroads
  readonly choice: LessonChoice
  /** Ordinal of the record that shows the outcome; null until it has occurred. */
  readonly shows: number | null
}

function Decision({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const app = useApp()
  const words = useWords()
  const { documentLang: lang } = words
  const say = useWords(LESSON_TEXTS).t
  const [decided, setDecided] = useState<Decided | null>(null)
  const ordinal = useSession((session) => session.cursor.ordinal)
  const isShown = decided !== null && decided.shows !== null && ordinal >= decided.shows
  const box = useRef<HTMLFieldSetElement>(null)
  useEffect(() => {
    if (isShown) box.current?.scrollIntoView({ block: 'nearest' })
  }, [isShown])
  const decision = DECISIONS[lesson.id]
  if (!decision) return null
  const choose = (choice: LessonChoice): void => {
    const from = decided?.from ?? crossroads(app)
    setDecided({ from, choice, shows: null })
    void decide(app, from, choice, textBranch(words, choice.text)).then((shows) =>
      setDecided((now) => (now?.choice === choice ? { from, choice, shows } : now)),
    )
  }
  return (
    <fieldset ref={box} className={styles.decision}>
      <legend>
        <strong>{say('decide')}</strong> {decision.ask[lang]}
      </legend>
      {decision.choices.map((choice) => (
        <Button key={choice.text.en} aria-pressed={decided?.choice === choice} onClick={() => choose(choice)}>
          {choice.text[lang]}
        </Button>
      ))}
      <p className={styles.outcome} aria-live="polite">
        {isShown ? decided.choice.outcome[lang] : ''}
      </p>
    </fieldset>
  )
}

function Keep(): ReactNode {
  const app = useApp()
  const say = useWords(LESSON_TEXTS).t
  const keep = async (): Promise<void> => {
    const name = titleOf(currentBranch(app.store.getState()).document, 'en')
    const picture = await pictureOfRun(app)
    if (picture) saveBlob(`${fileName(name)}.png`, await pngOf(picture))
  }
  return (
    <p className={styles.keep}>
      <Button look="bare" onClick={() => void keep()}>
        {say('keep')}
      </Button>
      <Button look="bare" onClick={() => openDialog(app.panels, 'share')}>
        {say('share')}
      </Button>
    </p>
  )
}

export function End({ lesson }: { readonly lesson: Lesson }): ReactNode {
  return (
    <>
      <Decision lesson={lesson} />
      <Keep />
    </>
  )
}
