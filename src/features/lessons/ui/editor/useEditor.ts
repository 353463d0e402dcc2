/** Hooks of the lesson editor's components. */
import { lessonEditorStore, type EditorState } from '#features/lessons/store/authoring/editorState.ts'
import { changeLesson } from '#features/lessons/store/authoring/draftChanges.ts'
import { type Changes, withPart } from '#features/lessons/store/authoring/lessonEdits.ts'
import type { Part } from '#model/lesson/document.ts'
import { useApp, useWords } from '#ui/widgets/context.ts'
import { useStore } from 'zustand'

export function useEditorWords() {
  return useWords('lessonEditor')
}

export type EditorWords = ReturnType<typeof useEditorWords>

export function useEditor<T>(select: (state: EditorState) => T): T {
  return useStore(lessonEditorStore(useApp()), select)
}

/** `field` names the text field that is being typed in, so that undo takes the typing back as a whole. */
export type OnChange<T> = (value: T, field?: string) => void

export type PartChange = OnChange<Changes<Part>>

export function usePartChange(n: number): PartChange {
  const app = useApp()
  return (changes, field) => changeLesson(app, (lesson) => withPart(lesson, n, changes), { field })
}

/** After the next render, focuses the editor's element for the first selector that matches, and scrolls to it. */
export function focusAfterRender(...selectors: readonly string[]): void {
  requestAnimationFrame(() => {
    const found = selectors.map((one) => document.querySelector<HTMLElement>(`[data-lesson-editor] ${one}`))
    const element = found.find((one) => one !== null)
    element?.closest('fieldset')?.scrollIntoView({ block: 'nearest' })
    element?.focus()
  })
}
