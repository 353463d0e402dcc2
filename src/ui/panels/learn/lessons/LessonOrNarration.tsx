/** Shows the explanation of the run unless a lesson is open. In a presentation the lesson takes its place. */
import type { Lesson } from '#model/lesson/document.ts'
import { learningOf } from '#store/learning/learning.ts'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { useApp, useOpenPanels } from '../../../widgets/context.ts'
import { lazily } from '../../../widgets/lazily.tsx'

const Predict = lazily(async () => ({ default: (await import('./Predict.tsx')).Predict }))
export const LessonRunner = lazily<{ readonly lesson: Lesson }>(async () => ({
  default: (await import('./LessonRunner.tsx')).LessonRunner,
}))

export function LessonOrNarration({ otherwise }: { readonly otherwise: ReactNode }): ReactNode {
  const lesson = useOpenPanels((s) => s.lesson)
  const presenting = useOpenPanels((s) => s.presenting)
  const predicting = useStore(learningOf(useApp()), (learning) => learning.predicting)
  return (
    <>
      {predicting ? <Predict /> : null}
      {lesson === null ? otherwise : presenting ? <LessonRunner lesson={lesson} /> : null}
    </>
  )
}
