/** Says beforehand that an action will happen in the past, and so create a branch. */
import { branchPoint } from '#store/playback/past.ts'
import type { ReactNode } from 'react'
import { useApp, useOpenPanels, useSession, useWords } from './context.ts'

export function useBranchNote(): string | undefined {
  const app = useApp()
  const { t, seconds } = useWords()
  useOpenPanels(() => branchPoint(app)) // A lesson can begin or end without a change of the session.
  const point = useSession(() => branchPoint(app))
  if (point === null) return undefined
  // Without a time, so that the panels need not render at each step of playback.
  return point === 'playback' ? t('branch.fromPast') : t('branch.fromSelection', { s: seconds(point.at) })
}

export function BranchNote({ className = 'muted' }: { readonly className?: string | undefined }): ReactNode {
  const note = useBranchNote()
  return note ? <p className={className}>{note}</p> : null
}
