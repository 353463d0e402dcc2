/** Opens the lesson in the address (`?lesson=ID`) once. */
import type { App } from '#store/app.ts'
import { beginLesson, loadLesson } from '#store/learning/lessonOpening.ts'

let done = false

export async function openAsked(app: App, id: string): Promise<void> {
  if (done) return
  done = true
  const [lesson] = await Promise.all([loadLesson(id), app.page.ready])
  if (!lesson) return
  // Starting a lesson marks the invitation as answered; that is undone here, so that the tour is still offered.
  const { settings } = app.store.getState()
  beginLesson(app, lesson)
  app.intents.setSettings({ invited: settings.invited })
}
