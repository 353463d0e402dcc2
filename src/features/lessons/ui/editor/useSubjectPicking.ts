/**
 * Lets a lesson's author choose what the open part points at (a subject) by clicking it. This works only after the
 * author has pressed Pick, and for one click, so moving through the run never changes a part.
 */
import { isAtPart } from '#features/lessons/store/authoring/editorRun.ts'
import { lessonEditorStore, stopPicking } from '#features/lessons/store/authoring/editorState.ts'
import { changeLesson } from '#features/lessons/store/authoring/draftChanges.ts'
import { partFieldsFor, withPart } from '#features/lessons/store/authoring/lessonEdits.ts'
import { type Subject, subjectsOf } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import { selectsMoment } from '#store/session/session.ts'
import { useApp, useWords } from '#ui/widgets/context.ts'
import { useListener } from '#ui/widgets/useListener.ts'
import { useEffect } from 'react'
import { clickedSubject, selectedSubject } from './clickedSubjects.ts'
import { focusAfterRender } from './useEditor.ts'

/** A selected row or chapter stays, because it is the moment that the page shows. */
export function clearSelection({ store, intents, highlight }: App): void {
  if (!selectsMoment(store.getState().selection)) intents.select(null)
  highlight.clear()
}

/** Ends the picking, and returns the focus to the button that began it. */
export function cancelPicking(app: App): void {
  focusAfterRender(`[name=pick${lessonEditorStore(app).getState().pickingIndex}]`)
  stopPicking(app)
}

function pick(app: App, subject: Subject): void {
  const { part, pickingIndex } = lessonEditorStore(app).getState()
  if (part === null || pickingIndex === null || !isAtPart(app)) return
  cancelPicking(app)
  changeLesson(app, (lesson) =>
    withPart(lesson, part, partFieldsFor(subjectsOf(lesson.parts[part]).with(pickingIndex, subject))),
  )
  clearSelection(app) // An open card would cover the cluster.
}

/** For a component that is mounted while the author picks. */
export function useSubjectPicking(): void {
  const app = useApp()
  const words = useWords()
  const onActivate = (event: MouseEvent | KeyboardEvent): void => {
    const { target } = event
    // The diagram's arrow keys dispatch a click, which only moves the focus.
    if (!event.isTrusted || !(target instanceof Element) || target.closest('[data-lesson-editor]')) return
    const subject = clickedSubject(app.store.getState(), words, target, 'clientY' in event ? event.clientY : null)
    if (subject) {
      event.preventDefault()
      event.stopPropagation()
      return pick(app, subject)
    }
    // The page's own handlers select an app, an agent or a task. In the timeline, a task stands for its bar.
    const isInTimeline = target.closest('[data-timeline]') !== null
    setTimeout(() => {
      const selected = selectedSubject(app)
      if (selected) pick(app, isInTimeline && selected.kind === 'task' ? { kind: 'bar', id: selected.id } : selected)
    })
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' || event.key === ' ') onActivate(event)
    if (event.key !== 'Escape') return
    event.stopPropagation()
    cancelPicking(app)
  }
  useListener(document, 'click', onActivate, { capture: true })
  useListener(document, 'keydown', onKeyDown, { capture: true })
  // What the page shows at another moment may not exist at that of the part.
  useEffect(() => {
    let wasAtPart = isAtPart(app)
    return app.store.subscribe(() => {
      if (isAtPart(app)) wasAtPart = true
      else if (wasAtPart) stopPicking(app)
    })
  }, [app])
}
