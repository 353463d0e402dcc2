/** Loads the note about the later actions that a new branch has left out. It is shown until the branch's next edit. */
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { ReactNode } from 'react'
import { lazily } from '../widgets/lazily.tsx'
import { useBranch } from '../widgets/context.ts'

const LeftOutActions = lazily(async () => (await import('../editing/LeftOutActions.tsx')).LeftOutActions)

export function LeftOutSlot({ now }: { readonly now: TraceMoment }): ReactNode {
  const actions = useBranch(({ leftOut, undo, forkedAtMs }) =>
    undo.length === 0 && now.at > (forkedAtMs ?? 0) ? leftOut : undefined,
  )
  return actions?.length ? <LeftOutActions actions={actions} /> : null
}
