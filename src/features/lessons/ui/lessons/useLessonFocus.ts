import type { Lesson } from '#model/lesson/document.ts'
import { useApp } from '#ui/widgets/context.ts'
import { type RefObject, useEffect, useLayoutEffect, useRef } from 'react'
import type { AwaitedInput } from './LessonButtons.tsx'

/**
 * Returns the ref of the lesson's card, and keeps the focus on Next while the lesson only waits for that. At a question,
 * a task or the ending it rests on the text, so that Enter decides nothing, and Tab leads to the choices.
 */
export function useLessonFocus(lesson: Lesson, page: string, awaited: AwaitedInput): RefObject<HTMLElement | null> {
  const { store } = useApp()
  const card = useRef<HTMLElement>(null)
  const focusedLesson = useRef<Lesson>(null)
  const lastAwaited = useRef(awaited)
  useLayoutEffect(() => {
    const scroller = card.current?.querySelector('[data-lesson-text]')?.parentElement
    if (scroller) scroller.scrollTop = 0
  }, [page])
  useEffect(() => {
    const isNew = focusedLesson.current !== lesson
    focusedLesson.current = lesson
    const { activeElement, body } = document
    // A task has led the focus away, to the control that did it.
    const isBack = lastAwaited.current === 'task' && !activeElement?.closest('[role=slider]')
    lastAwaited.current = awaited
    const isFree = isBack || activeElement === body || activeElement?.closest('[data-lesson-text], [data-lesson-next]')
    // An embedded lesson must not take the focus from its host page.
    const mayFocus = store.getState().embed ? !isNew && isFree && document.hasFocus() : isNew || isFree
    const find = (selector: string) => card.current?.querySelector<HTMLElement>(selector)
    const target =
      (awaited === 'next' && find('[data-lesson-next]:not([data-lesson-next=exit])')) || find('[data-lesson-text]')
    // Deferred, because a dialog that has just closed returns the focus to its opener in the same way.
    if (mayFocus) queueMicrotask(() => target?.focus({ preventScroll: true }))
  }, [store, lesson, page, awaited])
  return card
}
