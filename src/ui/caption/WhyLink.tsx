import { subjectToFix } from '#narration/suggestions/experiments.ts'
import type { Moment } from '#views/moment/moment.ts'
import { openDialog } from '#store/session/openPanels.ts'
import type { ReactNode } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'
import styles from './caption.module.css'

/** Ends the explanation of a wait. It opens all the evidence, the fixes and the forecast. */
export function WhyLink({
  moment: { chapter, result },
}: {
  readonly moment: Pick<Moment, 'chapter' | 'result'>
}): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const [isEmbedded, hidesCauses] = [useSession(({ embed }) => embed), useHidesCauses()]
  const subject = chapter && subjectToFix({ chapter, result })
  if (!subject || isEmbedded || hidesCauses) return null
  const open = (): void =>
    'app' in subject
      ? openDialog(panels, 'why', subject.app, subject.scheduler ?? undefined)
      : openDialog(panels, 'why', subject.framework)
  return (
    <Button variant="link" className={styles.why} data-not-exported onClick={open}>
      {t('apps.why')}
    </Button>
  )
}
