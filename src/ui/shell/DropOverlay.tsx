/** Imports files and texts that are dropped or pasted on the page, and shows an overlay during the drag. */
import { type DroppedData, readDroppedData, takePendingDrop } from '#store/links/pendingFiles.ts'
import { withLazyTexts } from '#content/locales/index.ts'
import { type ReactNode, useLayoutEffect, useState } from 'react'
import { useApp, useWords } from '../widgets/context.ts'
import { useListener } from '../widgets/useListener.ts'
import styles from './drop.module.css'

/** The JSON editor may have removed the target by now. That it has handled the event shows in `defaultPrevented`. */
function isForField({ target, defaultPrevented }: Event): boolean {
  if (defaultPrevented) return true
  return target instanceof Element && target.closest('input, textarea, select, [contenteditable], .cm-editor') !== null
}

export function DropOverlay(): ReactNode {
  const app = useApp()
  const words = useWords()
  const [isDragging, setDragging] = useState(false)
  const importData = async ({ sources, text }: DroppedData, inNewCluster = false): Promise<void> => {
    const { openSources, openText } = await withLazyTexts(import('../panels/edit/import/openFiles.ts'))
    if (sources) await openSources(app, words, await sources, inNewCluster)
    else if (text !== '') await openText(app, words, text, inNewCluster)
  }
  const onData = (event: Event, data: DataTransfer | null): void => {
    setDragging(false)
    if (isForField(event) || !data) return
    event.preventDefault()
    void importData(readDroppedData(data))
  }
  useListener(document, 'dragover', (event) => {
    if (isForField(event)) return
    event.preventDefault()
    setDragging(true)
  })
  useListener(document, 'dragleave', (event) => event.relatedTarget === null && setDragging(false))
  useListener(document, 'drop', (event) => onData(event, event.dataTransfer))
  useListener(document, 'paste', (event) => onData(event, event.clipboardData))
  useLayoutEffect(() => {
    const landingPageDrop = takePendingDrop() // Only the first call can return one.
    if (landingPageDrop) void app.page.ready.then(() => importData(landingPageDrop, /* inNewCluster */ true))
  })
  // Tests wait for `data-listens`.
  return (
    <div className={styles.over} hidden={!isDragging} data-listens>
      {words.t('import.drop')}
    </div>
  )
}
