/** Shows the explanation of the run: the twelve steps, or the open lesson. */
import { learningOf } from '#store/learning/learning.ts'
import { type ReactNode, useEffect } from 'react'
import { useStore } from 'zustand'
import { useApp, useOpenPanels } from '../../../widgets/context.ts'
import { lazily } from '../../../widgets/lazily.tsx'

const Predict = lazily(async () => ({ default: (await import('./Predict.tsx')).Predict }))
const LessonRunner = lazily(async () => ({ default: (await import('./LessonRunner.tsx')).LessonRunner }))

export function Telling({ otherwise }: { readonly otherwise: ReactNode }): ReactNode {
  const app = useApp()
  const lesson = useOpenPanels((s) => s.lesson)
  useEffect(() => {
    const { current } = learningOf(app).getState()
    if (current !== null) app.panels.setState({ lesson: current })
    const asked = /[?&]lesson=([\w-]+)/.exec(location.search)?.[1]
    // A link with a moment of its own takes precedence over the lesson's start.
    if (asked && location.hash.length < 2) void import('./asked.ts').then(({ openAsked }) => openAsked(app, asked))
  }, [app])
  const predicting = useStore(learningOf(app), (learning) => learning.predicting)
  return (
    <>
      {predicting ? <Predict /> : null}
      {lesson === null ? otherwise : <LessonRunner key={lesson} id={lesson} fallback={otherwise} />}
    </>
  )
}
