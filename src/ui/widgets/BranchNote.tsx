/** Says beforehand that an action will happen at the selected row, and so create a branch. */
import { rewindForAction } from '#store/playback/selectedRow.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { useApp, useSession, useWords } from './context.ts'

export function useBranchNote(): string | undefined {
  const app = useApp()
  const { t, seconds } = useWords()
  const atMs = useSession((session) => {
    const cursor = rewindForAction(app)
    return cursor && cursor.ordinal < currentBranch(session).seen ? cursor.at : null
  })
  return atMs === null ? undefined : t('branch.fromSelection', { s: seconds(atMs) })
}

export function BranchNote({ className = 'muted' }: { readonly className?: string | undefined }): ReactNode {
  const note = useBranchNote()
  return note ? <p className={className}>{note}</p> : null
}
