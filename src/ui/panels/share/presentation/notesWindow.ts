/** A separate window for the presenter's screen. The page renders the notes into it. */
import { useEffect, useRef, useState } from 'react'
import { useListener } from '../../../widgets/useListener.ts'

const WINDOW_FEATURES = 'popup,width=640,height=520'

/**
 * Copies the page's styles into the window. Its address is blank, so it inherits the page's origin and content policy.
 */
function copyStyles(popup: Window, title: string): void {
  const { document: notesDocument } = popup
  notesDocument.title = title
  notesDocument.documentElement.lang = document.documentElement.lang
  const { theme } = document.documentElement.dataset
  if (theme) notesDocument.documentElement.dataset['theme'] = theme
  notesDocument.documentElement.dataset['notes'] = ''
  for (const sheet of document.querySelectorAll('link[rel=stylesheet], style')) {
    const copy = notesDocument.importNode(sheet, true)
    if (sheet instanceof HTMLLinkElement) (copy as HTMLLinkElement).href = sheet.href
    notesDocument.head.append(copy)
  }
}

export type NotesWindow = ReturnType<typeof useNotesWindow>

/**
 * `open` returns false if the browser blocks the window. A browser leaves full screen in order to open a window, so
 * `onUserLeavesFullScreen` is not called for the first exit after `open`.
 */
export function useNotesWindow(onUserLeavesFullScreen: () => void) {
  const [popup, setPopup] = useState<Window | null>(null)
  useListener(popup, 'pagehide', () => setPopup(null))
  useListener(window, 'pagehide', () => popup?.close())
  useEffect(() => () => popup?.close(), [popup])
  const expectsExit = useRef(false)
  useListener(document, 'fullscreenchange', () => {
    if (document.fullscreenElement) return
    if (!expectsExit.current) onUserLeavesFullScreen()
    expectsExit.current = false
  })
  // If the browser has stayed in full screen, the presenter's next command shows that no exit is coming.
  const expectNoExit = (): void => void (expectsExit.current = false)
  useListener(window, 'keydown', expectNoExit, { capture: true })
  useListener(window, 'pointerdown', expectNoExit, { capture: true })
  useListener(popup, 'keydown', expectNoExit, { capture: true })
  const open = (title: string): boolean => {
    // The exit may come before `window.open` returns.
    expectsExit.current = true
    const opened = window.open('', 'mesoscope-notes', WINDOW_FEATURES)
    if (opened) copyStyles(opened, title)
    else expectsExit.current = false
    setPopup(opened)
    return opened !== null
  }
  return { popup, open }
}
