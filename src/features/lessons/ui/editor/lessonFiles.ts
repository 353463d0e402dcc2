/** Saves a lesson as a file, and opens one in the editor. A saved web page plays instead, as its link would. */
import { sameJson } from '#base/json.ts'
import { editLesson } from '#features/lessons/store/authoring/editorOpening.ts'
import { lessonEditorStore } from '#features/lessons/store/authoring/editorState.ts'
import { playableLesson } from '#features/lessons/store/authoring/lessonEdits.ts'
import { readLessonOrReport } from '#features/lessons/store/lessonLink.ts'
import { textOfBytes } from '#model/import/bytes.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { LESSON_LIMITS } from '#model/lesson/limits.ts'
import { lessonText } from '#model/lesson/text.ts'
import type { App } from '#store/app.ts'
import { findBuiltInOrigin } from '#store/links/builtIn.ts'
import { branchKey, markSaved } from '#store/persistence/unsavedWork.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { fileName, saveText } from '#ui/panels/share/dialog/files.ts'
import { openChosenFiles } from '#ui/shell/chooseFiles.ts'
import { askForFiles } from '#ui/widgets/askForFiles.ts'

export function lessonFileName({ title }: Lesson): string {
  return fileName(lessonText(title, 'en'), 'lesson')
}

/** Saves the open draft, even if it is unfinished. An unchanged built-in scenario is saved as its id. */
export function saveDraftAsFile(app: App): void {
  const { draft } = lessonEditorStore(app).getState()
  if (!draft) return
  const lesson = playableLesson(draft.lesson)
  const base = findBuiltInOrigin(lesson.scenario)
  const scenario = base && sameJson(base.document, lesson.scenario) ? base.id : lesson.scenario
  const json = JSON.stringify({ ...lesson, scenario }, null, 2)
  saveText(`${lessonFileName(lesson)}.lesson.json`, 'application/json', `${json}\n`)
  for (const id of [draft.id, branchKey(app.store.getState())]) markSaved(app.store, id)
}

async function editLessonFile(app: App, file: File): Promise<void> {
  const max = LESSON_LIMITS.megabytes
  if (file.size > max * 2 ** 20)
    return app.intents.notify({ key: 'notice.import.lessonTooLarge', params: { name: file.name, max }, tone: 'error' })
  const text = textOfBytes(new Uint8Array(await file.arrayBuffer()))
  const lesson = await readLessonOrReport(app, text.ok ? text.value : await file.text(), file.name, { isDraft: true })
  if (lesson) await editLesson(app, lesson, { isImported: true })
}

function openWebPage(app: App, file: File): Promise<void> {
  closeDialog(app.panels)
  return openChosenFiles(app, app.store.getState().words, [file])
}

/** Must be called during a click or a key press. */
export function chooseLessonFile(app: App): void {
  askForFiles('oneJsonOrHtmlFile', (file) => (/\.html?$/i.test(file.name) ? openWebPage : editLessonFile)(app, file))
}
