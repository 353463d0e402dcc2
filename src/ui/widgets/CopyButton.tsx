/** A button that copies a text to the clipboard and confirms it. A notice reports if the browser refuses. */
import { copyPending, copyText } from '#store/session/clipboard.ts'
import { type ComponentProps, type ReactNode, useState } from 'react'
import { Button } from './Button.tsx'
import { useApp, useWords } from './context.ts'

interface CopyButtonProps extends ComponentProps<typeof Button> {
  readonly label: string
  /** The text, or a function that creates it on a click. Null copies nothing. */
  readonly text: string | (() => string | Promise<string | null>)
  /** If the text is an address: what rich text shows instead. */
  readonly linkTitle?: string | undefined
  readonly onCopied?: (() => void) | undefined
}

function write(text: string | Promise<string | null>, title: string | undefined): Promise<boolean> {
  if (typeof text !== 'string') return copyPending(text)
  return title ? copyPending(Promise.resolve({ url: text, title }), { isLink: true }) : copyText(text)
}

export function CopyButton(props: CopyButtonProps): ReactNode {
  const { label, text, linkTitle, onCopied, 'aria-label': name, ...button } = props
  const { intents } = useApp()
  const { t } = useWords()
  const [copied, setCopied] = useState<string | null>(null)
  const isCopied = typeof text === 'string' ? copied === text : copied !== null
  const copy = async (): Promise<void> => {
    const pending = typeof text === 'string' ? text : text()
    if (pending === '') return // It is still being made.
    const isWritten = write(pending, linkTitle)
    const value = await pending
    if (value === null) return
    if (!(await isWritten)) return intents.notify({ key: 'notice.notCopied', params: {}, tone: 'warning' })
    setCopied(value)
    onCopied?.()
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
