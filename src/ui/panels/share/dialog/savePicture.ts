/** Saves pictures as SVG or PNG files. */
import { sameJson } from '#base/json.ts'
import { lessonText } from '#model/lesson/text.ts'
import type { App } from '#store/app.ts'
import { sameDocument } from '#store/links/opening.ts'
import { currentBranch } from '#store/session/session.ts'
import { type Picture, pngOf } from '../../../pictures/picture.ts'
import { slideOfPage } from '../../../pictures/slide.ts'
import { fileName, saveBlob, saveText } from './files.ts'

/** Names a file after the run or its lesson. A learner's attempt gets a suffix, so that it does not replace the task. */
export function runFileName({ store, panels }: App, extension: string): string {
  const { document } = currentBranch(store.getState())
  const { lesson, part } = panels.getState()
  // A user's lesson usually plays on a scenario that is still called "Playground".
  const isLessonRun = lesson !== null && sameJson(document.title, lesson.scenario.title)
  const title = isLessonRun && lesson.id === undefined ? lesson.title : document.title
  const isAttempt = isLessonRun && lesson.parts[part]?.goal && !sameDocument(document, lesson.scenario)
  return `${fileName(lessonText(title, 'en'))}${isAttempt ? '-solution' : ''}.${extension}`
}

export async function savePicture(name: string, picture: Picture): Promise<void> {
  if (name.endsWith('.svg')) saveText(name, 'image/svg+xml', picture.svg)
  else saveBlob(name, await pngOf(picture))
}

export async function saveDiagram(app: App): Promise<void> {
  const picture = slideOfPage()
  if (picture) await savePicture(runFileName(app, 'png'), picture)
}
