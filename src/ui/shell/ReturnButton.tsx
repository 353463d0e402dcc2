import { type ReactNode, useRef } from 'react'
import { Button, useShortcut } from '../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { useRefocusOnRemoval } from '../widgets/focus.ts'

/** Returns from a selected row or chapter to the playback position. */
export function ReturnButton({ isCompact }: { readonly isCompact: boolean }): ReactNode {
  const { playback } = useApp()
  const { t, number } = useWords()
  const atMs = useSession(({ cursor }) => cursor.at)
  const label = t('transport.returnTo', { s: number(atMs / 1000, atMs < 100_000 ? 1 : 0) })
  const button = useRef<HTMLButtonElement>(null)
  useRefocusOnRemoval(button)
  return (
    <Button
      ref={button}
      variant="primary"
      aria-label={label}
      data-tip={label}
      data-chord={useShortcut('escape')}
      onClick={() => playback.deselectRow()}
    >
      {isCompact ? t('transport.return') : label}
    </Button>
  )
}
