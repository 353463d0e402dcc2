/** Imports files and texts that are dropped or pasted on the page, and shows an overlay during the drag. */
import { type DroppedData, readDroppedData, takePendingDrop } from '#store/links/pendingFiles.ts'
import { type ReactNode, useLayoutEffect, useState } from 'react'
import { useApp, useWords } from '../widgets/context.ts'
import styles from './drop.module.css'

function isField(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('input, textarea, select, [contenteditable], .cm-editor') !== null
}

export function DropOverlay(): ReactNode {
  const app = useApp()
  const words = useWords()
  const [isDragging, setDragging] = useState(false)
  useLayoutEffect(() => {
    const importData = async ({ sources, text }: DroppedData, inNewCluster = false): Promise<void> => {
      const { openSources, openText } = await import('../panels/edit/import/openFiles.ts')
      if (sources) await openSources(app, words, await sources, inNewCluster)
      else if (text !== '') await openText(app, words, text, inNewCluster)
    }
    const onDragOver = (event: DragEvent): void => {
      if (isField(event.target)) return
      event.preventDefault()
      setDragging(true)
    }
    const onData = (event: Event, data: DataTransfer | null): void => {
      setDragging(false)
      if (isField(event.target) || !data) return
      event.preventDefault()
      void importData(readDroppedData(data))
    }
    const landingPageDrop = takePendingDrop()
    if (landingPageDrop) void app.page.ready.then(() => importData(landingPageDrop, /* inNewCluster */ true))
    const stop = new AbortController()
    const { signal } = stop
    document.addEventListener('dragover', onDragOver, { signal })
    document.addEventListener('dragleave', (event) => event.relatedTarget === null && setDragging(false), { signal })
    document.addEventListener('drop', (event) => onData(event, event.dataTransfer), { signal })
    document.addEventListener('paste', (event) => onData(event, event.clipboardData), { signal })
    return () => stop.abort()
  }, [app, words])
  // Tests wait for `data-listens`.
  return (
    <div className={styles.over} hidden={!isDragging} data-listens>
      {words.t('import.drop')}
    </div>
  )
}
