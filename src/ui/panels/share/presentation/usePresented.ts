/**
 * Subject of a presentation, with steps forwards and backwards: the open lesson, the storyboard, or the twelve steps.
 */
import { NOTES } from '#content/lessons/notes/index.ts'
import type { BothWords, Lesson } from '#model/lesson.ts'
import type { App } from '#store/app.ts'
import { useEffect, useState } from 'react'
import { useApp, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { backward, doGoal, onward, progressNow, useLesson, useProgress } from '../../learn/lessons/useLesson.ts'
import { useTold } from '../../inspect/narration/Narration.tsx'
import type { ShownMoments } from './useMoments.ts'

export interface Beats {
  readonly forward: () => void
  readonly backward: () => void
}

/** Performs one step for each key press: the current task, or else the next part of the lesson. */
async function lessonForward(app: App, lesson: Lesson): Promise<void> {
  const { step, goal } = progressNow(app, lesson)
  const { playing } = app.store.getState()
  if (goal === 'open' && !playing) doGoal(app, lesson, step, app.store.getState().lang)
  else await onward(app, lesson)
}

export function beatsOf(app: App, lesson: Lesson | null): Beats {
  if (!lesson) {
    const { playback } = app
    return { forward: () => playback.playBeat(app.reducedMotion()), backward: () => playback.previousBeat() }
  }
  return { forward: () => void lessonForward(app, lesson), backward: () => backward(app, lesson) }
}

/** The open lesson; null until it is loaded. */
export function usePresentedLesson(): Lesson | null {
  return useLesson(useOpenPanels((s) => s.lesson) ?? '')
}

export interface SlideTexts {
  readonly here: string
  readonly note: string | null
  /** Headline of the next part; null at the end. */
  readonly next: string | null
  /** Whether the next key press performs an action. */
  readonly acts: boolean
}

function useNotes(id: string): readonly BothWords[] {
  const [notes, setNotes] = useState<readonly BothWords[]>([])
  useEffect(() => {
    let wanted = true
    void NOTES[id]?.().then((loaded) => (wanted ? setNotes(loaded) : undefined))
    return () => {
      wanted = false
    }
  }, [id])
  return notes
}

/** Notes for the current step of a lesson. */
export function useLessonTold(lesson: Lesson): SlideTexts {
  const { documentLang: lang } = useWords()
  const { step, goal } = useProgress(lesson)
  const note = useNotes(lesson.id)[step]
  return {
    here: lesson.steps[step]?.headline[lang] ?? '',
    note: note?.[lang] ?? null,
    next: lesson.steps[step + 1]?.headline[lang] ?? null,
    acts: goal === 'open',
  }
}

/** Notes for a storyboard frame: the text of the step that it shows. */
export function useMomentTold({ n, headline }: ShownMoments): SlideTexts {
  const { t } = useWords()
  const { cause } = useTold()
  return { here: headline(n) ?? '', note: t(`step.${cause}.text`), next: headline(n + 1), acts: false }
}

const STEPS = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12] as const

/** Notes for the twelve steps: only their headlines. */
export function useStepsTold(): SlideTexts {
  const { t } = useWords()
  const { playback } = useApp()
  const { cause } = useTold()
  const to = playback.nextBeat()
  const { trace } = playback.timeline()
  const following = to === null ? undefined : STEPS[trace.stepOf(to)]
  return {
    here: t(`step.${cause}.headline`),
    note: null,
    next: following === undefined ? null : t(`step.${following}.headline`),
    acts: false,
  }
}
