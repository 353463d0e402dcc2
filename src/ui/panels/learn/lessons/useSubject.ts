/** Marks the subject of a lesson's part with `data-subject`, while the run stands where the part stops. */
import { shownSubject, stopOf } from '#derive/lessons/lessonSubject.ts'
import type { Lesson, LessonSubject } from '#model/lesson.ts'
import type { App } from '#store/app.ts'
import { modelOf } from '#store/commands/playCommands.ts'
import { subjectMessage } from '#store/learning/subjectMessage.ts'
import { currentBranch } from '#store/session/session.ts'
import { openItself } from '#store/session/sidePanels.ts'
import { useEffect, useRef } from 'react'
import { useApp, useSession } from '../../../widgets/context.ts'

/** The first visible element with an attribute such as `data-agent`; a value that ends in `*` is a prefix. */
function elementOf({ kind, id }: LessonSubject): Element | undefined {
  const selector = `[data-${kind}${id.endsWith('*') ? '^' : ''}="${CSS.escape(id.replace(/\*$/, ''))}"]`
  return [...document.querySelectorAll(selector)].find((element) => element.getClientRects().length > 0)
}

/** The Overview reveals nothing after the cursor, so its last row is the current one. */
function newestRow(): Element | undefined {
  const top = (row: Element): number => row.getBoundingClientRect().top
  return (
    [...document.querySelectorAll('[data-row]')].toSorted((a, b) => top(a) - top(b)).at(-1) ??
    elementOf({ kind: 'lane', id: 'master' })
  )
}

/**
 * Marks the named element. If the page does not show it, as on a phone, or the part names none, marks the row, message
 * or lane of the part's record. Returns a function that removes the mark.
 */
function mark(app: App, named: LessonSubject | undefined, stop: number): () => void {
  let marked: Element | undefined
  if (named && named.kind !== 'app' && named.kind !== 'lane') openItself(app, 'capacity')
  const update = (): void => {
    const own = named && elementOf(named)
    const session = app.store.getState()
    const shown = own || session.view.figure === 'overview' ? null : shownSubject(modelOf(session), stop)
    const element = shown
      ? 'lane' in shown
        ? elementOf({ kind: 'lane', id: shown.lane })
        : undefined
      : (own ?? newestRow())
    const sent = shown && 'sent' in shown ? shown.sent : null
    if (subjectMessage.getState().sent !== sent) subjectMessage.setState({ sent })
    if (element === marked) return
    marked?.removeAttribute('data-subject')
    marked = element
    element?.setAttribute('data-subject', '')
    // Lanes scroll with the diagram's camera, not with the browser.
    if (!element?.hasAttribute('data-lane')) element?.scrollIntoView({ block: 'nearest' })
  }
  // Panels load on demand, and draw after the cursor has arrived.
  const observer = new MutationObserver(update)
  observer.observe(document.body, { childList: true, subtree: true })
  update()
  return () => {
    observer.disconnect()
    marked?.removeAttribute('data-subject')
    subjectMessage.setState({ sent: null })
  }
}

/** Follows the depths of the lesson's parts. The user's own choice holds until the lesson changes the depth. */
function useDepth(lesson: Lesson, step: number): void {
  const { intents } = useApp()
  const depth = lesson.steps.slice(0, step + 1).findLast((one) => one.depth !== undefined)?.depth ?? 1
  const last = useRef(depth)
  useEffect(() => {
    if (last.current !== depth) intents.setView({ depth })
    last.current = depth
  }, [intents, depth])
}

export function useSubject(lesson: Lesson, step: number): void {
  const app = useApp()
  useDepth(lesson, step)
  const view = useSession((session) => session.view)
  const stop = useSession((session) => {
    const { ordinal } = session.cursor
    return !session.playing && stopOf(lesson, currentBranch(session).trace, step) === ordinal ? ordinal : null
  })
  useEffect(
    () => (stop === null ? undefined : mark(app, lesson.steps[step]?.subject, stop)),
    [app, lesson, step, stop, view],
  )
}
