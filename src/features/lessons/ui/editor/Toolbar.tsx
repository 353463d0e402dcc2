/** Undo, redo, the menu and the close button of the lesson editor. A lesson is a list of parts: stops in a run. */
import { sameJson } from '#base/json.ts'
import { closeEditor, startNewDraft } from '#features/lessons/store/authoring/editorOpening.ts'
import { openPart } from '#features/lessons/store/authoring/editorRun.ts'
import { lessonEditorStore } from '#features/lessons/store/authoring/editorState.ts'
import { undoOrRedoLesson } from '#features/lessons/store/authoring/draftChanges.ts'
import type { Lesson, Part } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { IconButton } from '#ui/widgets/Button.tsx'
import { MenuButton, type MenuGroup } from '#ui/widgets/Menu.tsx'
import { useApp } from '#ui/widgets/context.ts'
import styles from './editor.module.css'
import { chooseLessonFile, saveDraftAsFile } from './lessonFiles.ts'
import { addParts, launchStepParts } from './newParts.ts'
import { useEditor, useEditorWords } from './useEditor.ts'

export function undoOrRedo(app: App, way: 'undo' | 'redo'): void {
  const before = lessonEditorStore(app).getState()
  if (!undoOrRedoLesson(app, way)) return
  const { draft, part } = lessonEditorStore(app).getState()
  const isSamePlace = part === before.part && draft?.lesson.scenario === before.draft?.lesson.scenario
  // Opening the part reloads its run, which also ends the recording of a challenge's solution.
  const wasRecording = before.run === 'solution'
  if (!isSamePlace || wasRecording) openPart(app, part)
}

export function Toolbar({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const app = useApp()
  const words = useEditorWords()
  const { t } = words
  const [canUndo, canRedo] = [useEditor(({ undo }) => undo.length > 0), useEditor(({ redo }) => redo.length > 0)]
  const groups = (): readonly MenuGroup[] => {
    // The menu offers a part for each of the twelve steps of a task's launch at which the lesson does not stop yet.
    const isMissing = ({ moment }: Part): boolean => !lesson.parts.some((part) => sameJson(part.moment, moment))
    const steps = launchStepParts(words, currentBranch(app.store.getState()).trace).filter(isMissing)
    const addSteps = { label: t('addSteps', { count: steps.length }), run: () => addParts(app, steps) }
    const items = [
      { label: t('new'), run: () => void startNewDraft(app) },
      { label: t('openFile'), run: () => chooseLessonFile(app) },
      ...(lesson.parts.length > 0 ? [{ label: t('saveFile'), run: () => saveDraftAsFile(app) }] : []),
    ]
    return steps.length > 0 ? [{ items: [addSteps] }, { items }] : [{ items }]
  }
  const close = (): void => {
    closeEditor(app)
    // The focused button disappears with the editor, so the focus goes to the page's Share button.
    requestAnimationFrame(() => document.querySelector<HTMLElement>('[data-command=share]')?.focus())
  }
  return (
    <span className={styles.toolbar}>
      <IconButton icon="undo" label={t('undo')} aria-disabled={!canUndo} onClick={() => undoOrRedo(app, 'undo')} />
      <IconButton icon="redo" label={t('redo')} aria-disabled={!canRedo} onClick={() => undoOrRedo(app, 'redo')} />
      <MenuButton groups={groups} trigger={<IconButton icon="more" label={t('menu')} />} />
      <IconButton icon="cross" label={t('close')} onClick={close} />
    </span>
  )
}
