/** Runs through a lesson for an unattended screen: presses Next after the time to read, and starts again at the end. */
import { combineCallbacks } from '#base/collections.ts'
import { readingMs } from '#features/lessons/facts/lessonMinutes.ts'
import { hasEnding, type Lesson } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import { canAutoplay } from '#store/playback/autoplay.ts'
import { setVisibleTimeout } from '#store/playback/visibleTimeout.ts'
import { pressNext } from './lessonNext.ts'
import { currentLessonProgress, goToPart } from './lessonPlay.ts'

function endsHere(app: App, lesson: Lesson): boolean {
  const { part, task } = currentLessonProgress(app, lesson)
  return part === lesson.parts.length - 1 && task !== 'open' && !hasEnding(lesson)
}

/** The next visitor must not see the last one's answers. */
function startAgain(app: App): void {
  void goToPart(app, 0)
  app.panels.setState({ givenAnswers: {} })
}

async function turnPage(app: App, lesson: Lesson): Promise<void> {
  if (endsHere(app, lesson) || app.panels.getState().isAtEnding) return startAgain(app)
  if ((await pressNext(app)) === 'missing') app.panels.setState({ isAutoplaying: false })
}

/** Someone is looking at a detail or has left the script, or the lesson needs a learner. */
function mustStop(app: App, lesson: Lesson): boolean {
  const { selection, openBox } = app.store.getState()
  const { dialog, isAtEnding } = app.panels.getState()
  if (selection || openBox || dialog || currentLessonProgress(app, lesson).strayActions.length > 0) return true
  return !isAtEnding && !canAutoplay(app)
}

/** Moves on at once, because Play was just pressed. Returns a function that ends the autoplay. */
export function autoplayLesson(app: App, lesson: Lesson): () => void {
  const { store, panels, intents } = app
  // Off the script, and where a lesson ends, Play is for the learner's own run.
  if (endsHere(app, lesson) || currentLessonProgress(app, lesson).strayActions.length > 0) {
    panels.setState({ isAutoplaying: false })
    intents.setPlaying(true)
    return () => undefined
  }
  let waiting: { readonly page: string; readonly cancel: () => void } | null = null
  const update = (): void => {
    if (!panels.getState().isAutoplaying) return waiting?.cancel()
    if (mustStop(app, lesson)) return panels.setState({ isAutoplaying: false })
    const { playing, cursor, speed, lang } = store.getState()
    const { part, isAtEnding, answer } = panels.getState()
    const page = [part, isAtEnding, answer?.index, cursor.ordinal, playing, speed].join()
    if (page === waiting?.page) return
    waiting?.cancel()
    const ms = readingMs(lesson, isAtEnding ? 'ending' : part, lang) / speed
    waiting = playing ? null : { page, cancel: setVisibleTimeout(() => void turnPage(app, lesson), ms) }
  }
  intents.select(null)
  intents.openBox(null)
  const stop = combineCallbacks(store.subscribe(update), panels.subscribe(update), () => waiting?.cancel())
  update()
  if (panels.getState().isAutoplaying && !store.getState().playing) void turnPage(app, lesson)
  return stop
}
