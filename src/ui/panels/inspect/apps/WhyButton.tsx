/** Button that opens “Why is it waiting?” for an app or a framework. */
import { openDialog } from '#store/session/openPanels.ts'
import type { ReactNode } from 'react'
import { Button, useChord } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import styles from './apps.module.css'

export function WhyButton({ id, name = id }: { readonly id: string; readonly name?: string }): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const chord = useChord('why')
  return (
    <Button
      className={styles.why}
      aria-label={t('apps.whyOf', { name })}
      data-tip={t('apps.whyOf', { name })}
      data-chord={chord}
      onClick={() => openDialog(panels, 'why', id)}
    >
      {t('apps.why')}
    </Button>
  )
}
