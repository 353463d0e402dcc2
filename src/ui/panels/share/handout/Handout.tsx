/** Print preview of a lesson or of the open run, for A4 and Letter. */
import { HANDOUT_TEXTS } from '#content/locales/features/handout.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { Dialog } from '@base-ui/react/dialog'
import { type ReactNode, useEffect, useState } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { useLesson } from '../../learn/lessons/useLesson.ts'
import { Bar } from './Bar.tsx'
import { BoardPaper } from './BoardPaper.tsx'
import { Drawer } from '../../../pictures/Drawer.tsx'
import styles from './handout.module.css'
import { Sheets } from './Sheets.tsx'
import { usePictures } from './usePictures.ts'

/** Switches to the light theme while the handout is open. */
function useLight(): void {
  useEffect(() => {
    const { dataset } = document.documentElement
    const before = dataset['theme']
    dataset['theme'] = 'light'
    return () => {
      if (before === undefined) delete dataset['theme']
      else dataset['theme'] = before
    }
  }, [])
}

function Paper({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const { t } = useWords(HANDOUT_TEXTS)
  const [answers, setAnswers] = useState(false)
  const { failed, pictures, shots, played, now, done, drawn } = usePictures(lesson)
  return (
    <>
      <Bar
        progress={
          done ? (failed ? t('none') : '') : t('drawingOf', { n: pictures.length + 1, of: lesson.parts.length })
        }
        option={t('answers')}
        isChosen={answers}
        onChoose={setAnswers}
        isReady={done}
      />
      <div className={styles.desk} aria-busy={!done}>
        <Sheets lesson={lesson} pictures={pictures} shots={shots} trace={played?.trace ?? null} answers={answers} />
      </div>
      {played && now ? (
        <Drawer key={now.ordinal} trace={played.trace} scenario={played.scenario} shot={now} onDrawn={drawn} />
      ) : null}
    </>
  )
}

/** `about`: id of the lesson; null: the open run. */
export function Handout({ about }: { readonly about: string | null }): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const lesson = useLesson(about ?? '')
  useLight()
  return (
    <Dialog.Root open onOpenChange={(open) => (open ? undefined : closeDialog(panels))}>
      <Dialog.Portal>
        <Dialog.Popup className={styles.handout}>
          {about === null ? (
            <BoardPaper />
          ) : lesson ? (
            <Paper lesson={lesson} />
          ) : (
            <output>{t('dialog.loading')}</output>
          )}
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
