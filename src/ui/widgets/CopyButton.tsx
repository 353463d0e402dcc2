/** A button that copies a text to the clipboard and confirms it. A notice reports if the browser refuses. */
import { copyPendingText, copyText } from '#store/session/clipboard.ts'
import { type ComponentProps, type ReactNode, useState } from 'react'
import { Button } from './Button.tsx'
import { useApp, useWords } from './context.ts'

interface CopyButtonProps extends ComponentProps<typeof Button> {
  readonly label: string
  /** The text, or a function that creates it on a click. Null copies nothing. */
  readonly text: string | (() => string | Promise<string | null>)
}

export function CopyButton({ label, text, 'aria-label': name, ...button }: CopyButtonProps): ReactNode {
  const { intents } = useApp()
  const { t } = useWords()
  const [copied, setCopied] = useState<string | null>(null)
  const isCopied = typeof text === 'string' ? copied === text : copied !== null
  const copy = async (): Promise<void> => {
    const pending = typeof text === 'string' ? text : text()
    const isWritten = typeof pending === 'string' ? copyText(pending) : copyPendingText(pending)
    const value = await pending
    if (value === null) return
    if (await isWritten) setCopied(value)
    else intents.notify({ key: 'notice.notCopied', params: {}, tone: 'warning' })
  }
  return (
    <Button
      {...button}
      aria-label={isCopied ? undefined : name}
      aria-live="polite"
      onClick={() => void copy()}
      onBlur={() => setCopied(null)}
    >
      {isCopied ? t('share.copied') : label}
    </Button>
  )
}
