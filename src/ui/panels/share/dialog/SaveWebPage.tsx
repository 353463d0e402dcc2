/** The button that saves a web page, and the line that reports the result. */
import { MAX_WEB_PAGE_MB } from '#model/link/types.ts'
import { type MouseEvent, type ReactNode, useState } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import styles from './share.module.css'
import { type SaveResult, saveWebPage, type WebPage } from './webPage.ts'

interface SaveWebPageProps {
  readonly label: string
  readonly createPage: () => WebPage
  readonly isPrimary?: boolean
  /** Whether it is not known yet if there is something to share, as while the editor checks a lesson. */
  readonly isWaiting?: boolean
  readonly onSaved?: (() => void) | undefined
}

export function SaveWebPage({ label, createPage, isPrimary, isWaiting, onSaved }: SaveWebPageProps): ReactNode {
  const { store } = useApp()
  const { maybe } = useWords('share')
  const [status, setStatus] = useState<SaveResult | 'saving' | null>(null)
  const [name, setName] = useState('')
  const onClick = ({ detail: clickCount }: MouseEvent): void => {
    // Saving can finish between the two clicks of a double click.
    if (isWaiting || status === 'saving' || (status === 'saved' && clickCount > 1)) return
    const page = createPage()
    setName(page.fileName)
    setStatus('saving')
    void saveWebPage(store, page).then((result) => {
      setStatus(result)
      if (result === 'saved') onSaved?.()
    })
  }
  return (
    <>
      <Button
        variant={isPrimary ? 'primary' : 'outline'}
        data-first={isPrimary || undefined}
        aria-disabled={isWaiting || status === 'saving'}
        onClick={onClick}
      >
        {label}
      </Button>
      <p className={styles.status} aria-live="polite" data-status={status}>
        {status && maybe(`webPage.${status}`, { name, max: MAX_WEB_PAGE_MB }, '')}
      </p>
    </>
  )
}
