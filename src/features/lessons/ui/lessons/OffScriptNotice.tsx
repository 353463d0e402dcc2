/** Shown when the user's own actions have changed the lesson's run: lists them and offers the way back. */
import { isFreePlay, type LessonProgress } from '#features/lessons/views/lessonProgress.ts'
import { findDifference } from '#features/lessons/narration/unaskedChanges.ts'
import { usesLessonScenario, returnToLesson } from '#features/lessons/store/learning/lessonUndo.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { currentBranch } from '#store/session/session.ts'
import { type ReactNode, useMemo } from 'react'
import { actionLabel } from '#ui/acting/actionLabel.ts'
import { branchNameFromFeatureText } from '#ui/acting/branchName.ts'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp, useBranch, useWords } from '#ui/widgets/context.ts'
import { useScrollIntoView } from '#ui/widgets/useScrollIntoView.ts'
import styles from './lesson.module.css'
import { nearMissText } from './nearMissText.ts'
import { usePlayedAnswer } from './useLesson.ts'

interface NoticeProps {
  readonly lesson: Lesson
  readonly progress: LessonProgress
  /** Whether Next was pressed and the run never reaches the lesson's next part (page). */
  readonly isNextPartMissing: boolean
}

export function OffScriptNotice({ lesson, progress, isNextPartMissing }: NoticeProps): ReactNode {
  const app = useApp()
  const words = useWords('lessons')
  const document = useBranch((branch) => branch.document)
  // `strayActions`: trace indexes of the user's actions that the lesson did not ask for.
  const { part, strayActions } = progress
  // A changed scenario is expected while a quiz answer is played, and in the parts that invite experiments.
  const mayEdit = usePlayedAnswer() !== null || isFreePlay(lesson, part)
  const isOtherScenario = useMemo(() => !mayEdit && !usesLessonScenario(lesson, document), [mayEdit, lesson, document])
  const isShown = strayActions.length > 0 || isNextPartMissing || isOtherScenario
  const box = useScrollIntoView<HTMLOutputElement>(isShown, isNextPartMissing)
  if (!isShown) return null
  const { trace } = currentBranch(app.store.getState())
  const list = words.list(strayActions.map((i) => actionLabel(words, recordAt(trace, i) as unknown as ActionDraft)))
  // A near miss is the kind of action that the open exercise asks for, with the wrong arguments.
  const task = lesson.parts[part]?.task
  const isNearMiss = progress.task === 'open' && strayActions.every((i) => trace.nameAt(i) === task?.solution.do)
  const attempt = strayActions.at(-1)
  const difference = isNearMiss && task && attempt !== undefined ? findDifference(trace, attempt, task) : null
  const deviations = (
    <>
      {strayActions.length > 0 ? (
        <p>{isNearMiss ? nearMissText(words, difference) : words.t('strayActions', { list })}</p>
      ) : null}
      {isNextPartMissing ? <p>{words.t('nextPartMissing')}</p> : null}
    </>
  )
  return (
    <output ref={box} className={styles.apart}>
      {isOtherScenario ? <p>{words.t('otherCluster')}</p> : deviations}
      <Button onClick={() => returnToLesson(app, lesson, branchNameFromFeatureText(words, 'lessons', 'back'))}>
        {words.t(isOtherScenario ? 'toLesson' : 'takeBack')}
      </Button>
    </output>
  )
}
