/** Saves pictures as SVG or PNG files. */
import { sameJson } from '#base/json.ts'
import { lessonText } from '#model/lesson/text.ts'
import type { App } from '#store/app.ts'
import { sameDocument } from '#store/links/opening.ts'
import { hasReplacedTexts } from '#store/links/redactedSession.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch } from '#store/session/session.ts'
import { fitsPng, type Picture, pngOf, svgWithFont } from '../../../pictures/picture.ts'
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

export const headlineFileName = (app: App, headline: string, extension: string): string =>
  fileName(headline, '') ? `${fileName(headline)}.${extension}` : runFileName(app, extension)

/** Returns the key of the reason if nothing was saved. */
export async function savePicture(name: string, picture: Picture) {
  if (name.endsWith('.svg')) return void saveText(name, 'image/svg+xml', svgWithFont(picture))
  if (!fitsPng(picture)) return 'share.tooLargeForPng'
  return pngOf(picture).then(
    (png) => void saveBlob(name, png),
    () => 'share.notDrawn' as const,
  )
}

/** For a caller without a place for the reason. */
export async function savePictureOrNotify({ store, intents }: App, name: string, picture: Picture | null) {
  const failure = picture ? await savePicture(name, picture) : 'share.notDrawn'
  const text = failure && store.getState().words.with('share').t(failure)
  if (text) intents.notify({ key: 'notice.import.said', params: { text }, tone: 'error' })
}

export async function saveDiagram(app: App): Promise<void> {
  // Only the Share dialog draws the redacted run.
  if (hasReplacedTexts(app.store.getState())) return openDialog(app.panels, 'share')
  const credit = app.store.getState().words.with('share').t('share.credit')
  await savePictureOrNotify(app, runFileName(app, 'png'), slideOfPage(credit))
}
