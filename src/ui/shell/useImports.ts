/** Handles files and texts that are dropped or pasted on the page. The code that reads them is loaded on demand. */
import { type DroppedData, readDroppedData, takePendingDrop } from '#store/links/pendingFiles.ts'
import { type RefObject, useEffect, useRef } from 'react'
import { useApp, useWords } from '../widgets/context.ts'

const load = () => import('../panels/edit/import/openFiles.ts')

const FIELDS = 'input, textarea, select, [contenteditable], .cm-editor'

function isField(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest(FIELDS) !== null
}

/** Adds the listeners. Returns a ref for the overlay that is shown while files are dragged over the page. */
export function useImports(): RefObject<HTMLDivElement | null> {
  const app = useApp()
  const words = useWords()
  const over = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const show = (on: boolean): void => {
      if (over.current) over.current.hidden = !on
    }
    const take = async ({ sources, text }: DroppedData, alone = false): Promise<void> => {
      const { openSources, openText } = await load()
      if (sources) await openSources(app, words, await sources, { alone })
      else if (text !== '') await openText(app, words, text, { alone })
    }
    const onDragOver = (event: DragEvent): void => {
      if (isField(event.target)) return
      event.preventDefault()
      show(true)
    }
    const onLeave = (event: DragEvent): void => {
      if (event.relatedTarget === null) show(false)
    }
    const onDrop = (event: DragEvent): void => {
      show(false)
      if (isField(event.target) || !event.dataTransfer) return
      event.preventDefault()
      void take(readDroppedData(event.dataTransfer))
    }
    const onPaste = (event: ClipboardEvent): void => {
      if (isField(event.target) || !event.clipboardData) return
      event.preventDefault()
      void take(readDroppedData(event.clipboardData))
    }
    const files = takePendingDrop()
    if (files) void app.page.ready.then(() => take(files, true))
    // Tests wait for this attribute.
    if (over.current) over.current.dataset['listens'] = ''
    const stop = new AbortController()
    const { signal } = stop
    document.addEventListener('dragover', onDragOver, { signal })
    document.addEventListener('dragleave', onLeave, { signal })
    document.addEventListener('drop', onDrop, { signal })
    document.addEventListener('paste', onPaste, { signal })
    return () => stop.abort()
  }, [app, words])
  return over
}
