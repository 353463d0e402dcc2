/** The button that saves a link together with all of Mesoscope as one HTML file. */
import { type LinkLimits, MAX_WEB_PAGE_MB, WEB_PAGE_LIMITS } from '#model/link/types.ts'
import { TEMPLATE_FILE, webPageWithLink } from '#model/link/webPage.ts'
import { loadTemplate } from '#store/standalone.ts'
import { type MouseEvent, type ReactNode, useState } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useWords } from '../../../widgets/context.ts'
import { saveText } from './files.ts'
import styles from './share.module.css'

export interface WebPage {
  readonly fileName: string
  /** The function that also creates the dialog's link, so that both contain the same. Null: too large. */
  readonly createFragment: (limits: LinkLimits) => Promise<string | null>
  readonly onSaved: () => void
}

type Status = 'saving' | 'saved' | 'tooLarge' | 'unreachable' | 'noTemplate'

async function save({ fileName, createFragment, onSaved }: WebPage): Promise<Status> {
  const fragment = await createFragment(WEB_PAGE_LIMITS)
  if (fragment === null) return 'tooLarge'
  const template = await loadTemplate(TEMPLATE_FILE).catch(() => null)
  if (template === null) return 'unreachable'
  const html = webPageWithLink(template, fragment)
  if (html === null) return 'noTemplate'
  saveText(fileName, 'text/html', html)
  onSaved()
  return 'saved'
}

export function SaveWebPage({ page, isPrimary }: { readonly page: WebPage; readonly isPrimary: boolean }): ReactNode {
  const { t, maybe } = useWords('share')
  const [status, setStatus] = useState<Status | null>(null)
  const onClick = ({ detail: clickCount }: MouseEvent): void => {
    // Saving can finish between the two clicks of a double click.
    if (status === 'saving' || (status === 'saved' && clickCount > 1)) return
    setStatus('saving')
    void save(page).then(setStatus)
  }
  return (
    <>
      <Button
        variant={isPrimary ? 'primary' : 'outline'}
        data-first={isPrimary || undefined}
        aria-disabled={status === 'saving'}
        onClick={onClick}
      >
        {t('share.webPage')}
      </Button>
      <p className={styles.status} aria-live="polite" data-status={status}>
        {status && maybe(`webPage.${status}`, { name: page.fileName, max: MAX_WEB_PAGE_MB }, '')}
      </p>
    </>
  )
}
