/** Shown while an author records the sample solution for the goal of lesson part `index`: verdict, Save and Cancel. */
import { changeLesson } from '#features/lessons/store/authoring/draftChanges.ts'
import { openPart } from '#features/lessons/store/authoring/editorRun.ts'
import { withPart } from '#features/lessons/store/authoring/lessonEdits.ts'
import { fitToResult, resultTimeMs } from '#features/lessons/store/learning/goalResult.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { Goal } from '#model/lesson/goal.ts'
import { makePatch } from '#model/patch.ts'
import type { ReactNode } from 'react'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp, useBranch } from '#ui/widgets/context.ts'
import { useSolvedVerdict } from '../challenge/useVerdict.ts'
import styles from './editor.module.css'
import { focusAfterRender, useEditorWords } from './useEditor.ts'

interface RecordingProps {
  readonly lesson: Lesson
  readonly index: number
  readonly goal: Goal
}

export function Recording({ lesson, index, goal }: RecordingProps): ReactNode {
  const app = useApp()
  const { t } = useEditorWords()
  const document = useBranch((branch) => branch.document)
  const verdict = useSolvedVerdict(goal, lesson.scenario)
  const isSolved = verdict !== null
  const end = (): void => {
    openPart(app, index)
    focusAfterRender('[name=solution]', '[name=text]')
  }
  const save = (): void => {
    const solution = { text: goal.solution?.text ?? '', change: makePatch(lesson.scenario, document) }
    if (verdict && solution.change.length > 0) {
      // Later parts may have been written on the unsolved run.
      const fitted = fitToResult(lesson, index, resultTimeMs(document, goal, verdict))
      changeLesson(app, () => withPart(fitted, index, { goal: { ...goal, solution } }))
    }
    end()
  }
  return (
    <div className={styles.recording}>
      <p>{t('solution.recording')}</p>
      <output data-solved={isSolved}>{t(isSolved ? 'verdict.solved' : 'verdict.unsolved')}</output>
      <div className="flex-row">
        <Button variant="primary" disabled={!isSolved} onClick={save}>
          {t('solution.save')}
        </Button>
        <Button name="cancelSolution" onClick={end}>
          {t('solution.cancel')}
        </Button>
      </div>
    </div>
  )
}
