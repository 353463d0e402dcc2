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
  readonly here: string
  readonly note: string | null
  /** Headline of the next part; null at the end. */
  readonly next: string | null
  /** Whether the next key press performs an action. */
  readonly acts: boolean
}

/** Notes for the current step of a lesson. */
export function useLessonTexts(lesson: Lesson): SlideTexts {
  const { part, task } = useProgress(lesson)
  const [say, sayNext] = [usePartTexts(lesson, part), usePartTexts(lesson, part + 1)]
  const [here, next] = lesson.parts.slice(part)
  return {
    here: say(here?.title ?? here?.text),
    note: say(here?.notes) || null,
    next: next ? sayNext(next.title ?? next.text ?? next.question?.text) : null,
    acts: task === 'open',
  }
}

const STEPS = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12] as const

/** Without a lesson, the slides are the twelve numbered messages of a task's launch. Step 0 precedes the first. */
export function useStepTexts(): SlideTexts {
  const { t } = useWords()
  const { playback, store } = useApp()
  const { ordinal } = useThrottledCursor('atOnce')
  const { trace } = currentBranch(store.getState())
  const to = playback.launchStep(1)
  const launchSteps = launchStepsIn(trace)
  const sent = launchSteps.at(ordinal)
  const step = (sent < 0 ? undefined : STEPS[trace.stepOf(sent)]) ?? 0
  const following = to === null ? undefined : STEPS[to.step ?? trace.stepOf(launchSteps.at(to.ordinal))]
  return {
    here: t(`step.${step}.headline`),
    note: null,
    next: following === undefined ? null : t(`step.${following}.headline`),
    acts: false,
  }
}
