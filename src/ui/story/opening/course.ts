/** Shows the learner's stored progress in the opening page's row of the course, and opens its lessons. */
import { asObject, memberAt, parseOrUndefined } from '#base/json.ts'
import { continueAt, isFinished, PROGRESS_ENTRY, type ProgressState, progressStateOf } from '#model/lesson/progress.ts'
import { tryStorage } from '#store/persistence/failure.ts'
import type { LabHandover } from '#store/session/handover.ts'
import { find } from '../controls.ts'
import { currentLang } from '../settings.ts'
import { storyWords } from '../storyWords.ts'

const stepsOf = (host: HTMLElement) => [...host.querySelectorAll<HTMLElement>('[data-course] li')]

const storedProgress = (): string => tryStorage(() => localStorage.getItem(PROGRESS_ENTRY.key)) ?? ''

function storedState(stored: unknown, step: HTMLElement): ProgressState {
  const record = asObject(memberAt(stored, ['lessons', find(step, 'a').dataset['lesson'] ?? '']))
  const progress = record && { reached: Number(record['reached']), done: record['done'] === true }
  return progressStateOf(Number(step.dataset['parts']), progress)
}

export function showCourseProgress(host: HTMLElement): void {
  const stored = parseOrUndefined(storedProgress())
  const steps = stepsOf(host)
  const states = steps.map((step) => storedState(stored, step))
  if (states.every((state) => state === 'new')) return
  const { say } = storyWords(currentLang())
  const next = steps[continueAt(states)]
  for (const [n, step] of steps.entries()) {
    const state = states[n] ?? 'new'
    step.dataset['progress'] = state
    step.ariaCurrent = step === next ? 'step' : null
    find(step, 'a').ariaDescription = isFinished(state) ? say('course.finished') : null
  }
  const done = states.filter(isFinished).length
  find(host, '[data-course] p').textContent = say('course.progress', { done, total: steps.length })
  const button = find(host, '[data-course] [data-do="course"]')
  button.hidden = !next
  if (next) button.setAttribute('href', find(next, 'a').getAttribute('href') ?? '')
  find(host, '[data-course] [data-do="courseResult"]').hidden = next !== undefined
}

/** The text of Copy my result. The lessons and their texts are loaded only for it. */
export async function courseResult(): Promise<string> {
  const { storedCourseResult } = await import('#features/lessons/store/learning/storedCourseResult.ts')
  return storedCourseResult(storedProgress(), currentLang())
}

/** For a link with `data-lesson`. In the course's row, a lesson that the learner has begun continues. */
export function lessonOfLink(link: HTMLElement): LabHandover {
  const { lesson: lessonId = '', inFlow } = link.dataset
  const continuesLesson = link.closest('[data-progress="started"]') !== null
  return { lessonId, isFlowLesson: inFlow !== undefined, continuesLesson }
}

/** Null if the learner has finished the course. */
export function nextOfCourse(host: HTMLElement): LabHandover | null {
  const steps = stepsOf(host)
  const next = steps[continueAt(steps.map(({ dataset }) => (dataset['progress'] ?? 'new') as ProgressState))]
  return next ? lessonOfLink(find(next, 'a')) : null
}
