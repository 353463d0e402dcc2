/** Says which versions a link has: the current branch, and the one compared with it or the one that was received. */
import { parseFragment } from '#model/link/fragment.ts'
import { runCommand } from '#store/commands/commands.ts'
import { branchInComparison } from '#store/compare/comparing.ts'
import { earlierVersionOf } from '#store/links/privacy.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import type { Session } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'

interface OmittedBranchesProps {
  readonly session: Session
  /** Undefined while it is being created; null if it is too large. */
  readonly fragment: string | null | undefined
}

export function EarlierVersion({ session, fragment }: OmittedBranchesProps): ReactNode {
  const { t } = useWords('share')
  if (!fragment || !earlierVersionOf(session)) return null
  const isIncluded = parseFragment(fragment)?.params['was'] !== undefined
  return <p className="secondary">{t(isIncluded ? 'share.reply' : 'share.replyTooLarge')}</p>
}

export function OmittedBranches({ session, fragment }: OmittedBranchesProps): ReactNode {
  const app = useApp()
  const { t, gap } = useWords('share')
  const isComparing = branchInComparison(session) !== undefined
  if (isComparing && fragment && parseFragment(fragment)?.params['c'] === undefined)
    return <p className="secondary">{t('share.comparisonTooLarge')}</p>
  const count = session.branchIds.length - (isComparing ? 2 : 1)
  if (count <= 0) return null
  if (isComparing) return <p className="secondary">{t('share.uncomparedBranches', { count })}</p>
  const compare = (): void => {
    closeDialog(app.panels)
    runCommand(app, 'compare')
  }
  return (
    <p className="secondary">
      {t('share.otherBranches', { count }) + gap}
      <Button variant="link" onClick={compare}>
        {t('command.compare')}
      </Button>
    </p>
  )
}
