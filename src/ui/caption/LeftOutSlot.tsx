/** Loads the note about the later actions that a new branch has left out. It is shown until the branch's next edit. */
import type { Moment } from '#views/moment/moment.ts'
import type { ReactNode } from 'react'
import { lazily } from '../widgets/lazily.tsx'
import { useBranch } from '../widgets/context.ts'

const LeftOutActions = lazily(async () => (await import('../editing/LeftOutActions.tsx')).LeftOutActions)

export function LeftOutSlot({ moment: { reached, isSummary } }: { readonly moment: Moment }): ReactNode {
  const actions = useBranch(({ leftOut, undo, redo, forkedAtMs }) => {
    // Undo keeps the time, which need not be that of a result.
    const isDue = (isSummary || redo.length > 0) && reached.at > (forkedAtMs ?? 0)
    return isDue && undo.length === 0 ? leftOut : undefined
  })
  return actions?.length ? <LeftOutActions actions={actions} /> : null
}
