/** Note that a form contains text from an earlier visit, with a button to start over. */
import type { ReactNode } from 'react'
import { Button } from './Button.tsx'
import { useWords } from './context.ts'
import type { Draft } from './useDraft.ts'

export function DraftNote({ draft }: { readonly draft: Pick<Draft, 'wasRestored' | 'clear'> }): ReactNode {
  const { t } = useWords('submit')
  if (!draft.wasRestored) return null
  return (
    <p className="muted">
      {t('drafted')}{' '}
      <Button variant="bare" onClick={draft.clear}>
        {t('afresh')}
      </Button>
    </p>
  )
}
