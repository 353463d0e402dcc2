/** An impatient user of a lesson, simulated on the page's store with the real simulation code. */
import type { Lesson } from '#model/lesson/document.ts'
import type { Action } from '#model/scenario/document.ts'
import { expect, onTestFinished, vi } from 'vitest'
import type { App } from '#store/app.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { flowCodeStore } from '#store/playback/flowCode.ts'
import { FLOW_CODE } from '#store/playback/flowMoves.ts'
import { currentBranch } from '#store/session/session.ts'
import { beginLesson } from './lessonOpening.ts'
import { syncLessonWithPlayback } from './lessonPace.ts'
import { pressNext, type NextResult } from './lessonNext.ts'
import { currentLessonProgress } from './lessonPlay.ts'

/** One frame of playing, ms: long, so that a skipped part of the lesson is noticed. */
const FRAME_MS = 250
const MAX_FRAMES = 4000

export class ImpatientUser {
  readonly app: App
  readonly lesson: Lesson
  /** Steps of the lesson, in the order in which they were shown. */
  readonly shownParts: number[] = [0]
  held = 0
  private readonly work: () => void

  /** `isStill`: with reduced motion. */
  constructor(lesson: Lesson, isStill = false) {
    // A real timer would wait a millisecond in each of thousands of frames.
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    const { app, work } = nearApp()
    app.intents.setSettings({ reducedMotion: isStill })
    this.app = app
    this.work = work
    this.lesson = lesson
    // The page loads Flow's pace together with its drawing.
    const { code } = flowCodeStore.getState()
    flowCodeStore.setState({ code: FLOW_CODE })
    onTestFinished(() => flowCodeStore.setState({ code }))
    onTestFinished(app.playback.start())
    beginLesson(app, lesson)
    onTestFinished(syncLessonWithPlayback(app, lesson, () => (this.held += 1)))
    onTestFinished(app.store.subscribe(() => this.hear()))
  }

  get progress() {
    return currentLessonProgress(this.app, this.lesson)
  }

  /** Records each shown step: no step may be skipped. */
  private hear(): void {
    const { part: step } = this.progress
    if (step !== this.shownParts.at(-1)) this.shownParts.push(step)
  }

  /** Lets the simulator answer, and resolves the promises that wait for it. */
  async breathe(): Promise<void> {
    this.work()
    await vi.advanceTimersByTimeAsync(1)
    this.work()
  }

  /** Presses the Next button without waiting for its effect. */
  press(): Promise<NextResult> {
    return pressNext(this.app)
  }

  /** Plays frames until playing stops. */
  async watch(frames = MAX_FRAMES): Promise<void> {
    // The simulator first searches for a later step before playing starts.
    if (frames === MAX_FRAMES) for (let n = 0; n < 3; n += 1) await this.breathe()
    for (let n = 0; n < frames; n += 1) {
      await this.breathe()
      if (!this.app.store.getState().playing) return
      await vi.advanceTimersByTimeAsync(FRAME_MS)
    }
    if (frames === MAX_FRAMES) expect.fail(`part ${this.progress.part} of ${this.lesson.id} plays on and on`)
  }

  /** Performs an action as the page's forms and menus do; some of them start playing afterwards. */
  act(action: Omit<Action, 'atMs'>, plays: boolean): void {
    expect(this.app.intents.act(action, 'by hand')).toBe(true)
    if (plays) this.app.intents.setPlaying(true)
  }

  get document() {
    return currentBranch(this.app.store.getState()).document
  }
}
