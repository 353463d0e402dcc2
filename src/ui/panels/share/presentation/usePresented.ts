/** Steps a presentation and supplies its notes: for the open lesson, or else for the twelve steps of a launch. */
import type { Lesson } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import { pressBack, pressNext } from '#store/learning/lessonPlay.ts'
import { launchStepsIn } from '#store/playback/launchSteps.ts'
import { currentBranch } from '#store/session/session.ts'
import { useApp, useWords } from '../../../widgets/context.ts'
import { usePartTexts, useProgress } from '../../learn/lessons/useLesson.ts'
import { useThrottledCursor } from '../../../widgets/moment.ts'

export function stepPresentation(app: App, lesson: Lesson | null, way: 'forward' | 'backward'): void {
  if (lesson) return way === 'forward' ? void pressNext(app) : pressBack(app)
  if (way === 'forward') app.playback.playLaunchStep(app.reducedMotion())
  else app.playback.previousLaunchStep()
}

export interface SlideTexts {
  readonly headline: string
  readonly note: string | null
  /** Headline of the next part; null at the end. */
  readonly next: string | null
  /** Whether the next key press performs an action. */
  readonly nextPerformsAction: boolean
}

/** Notes for the current step of a lesson. */
export function useLessonTexts(lesson: Lesson): SlideTexts {
  const { part, task } = useProgress(lesson)
  const [partText, nextPartText] = [usePartTexts(lesson, part), usePartTexts(lesson, part + 1)]
  const [current, next] = lesson.parts.slice(part)
  return {
    headline: partText(current?.title ?? current?.text),
    note: partText(current?.notes) || null,
    next: next ? nextPartText(next.title ?? next.text ?? next.question?.text) : null,
    nextPerformsAction: task === 'open',
  }
}

const FORWARD = 1
type StepNumber = 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10 | 11 | 12

/** Without a lesson, the slides are the twelve numbered messages of a task's launch. Step 0 precedes the first. */
export function useStepTexts(): SlideTexts {
  const { t } = useWords()
  const { playback, store } = useApp()
  const { ordinal } = useThrottledCursor('atOnce')
  const { trace } = currentBranch(store.getState())
  const stepNumberAt = (record: number): number => {
    const lastStepMessage = launchStepsIn(trace).at(record)
    return lastStepMessage < 0 ? 0 : trace.stepOf(lastStepMessage)
  }
  const headlineOf = (step: number): string => t(`step.${step as StepNumber}.headline`) // -- the trace has no others
  // Where the next key press would take the cursor; this call does not move it.
  const nextStop = playback.findLaunchStep(FORWARD)
  return {
    headline: headlineOf(stepNumberAt(ordinal)),
    note: null,
    next: nextStop && headlineOf(nextStop.step ?? stepNumberAt(nextStop.ordinal)),
    nextPerformsAction: false,
  }
}
