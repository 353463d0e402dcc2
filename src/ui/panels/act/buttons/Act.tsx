/**
 * Actions on the cluster: buttons to submit work, and a menu of faults. On a tablet, each kind of fault has its own
 * button.
 */
import { openDialog } from '#store/session/openPanels.ts'
import type { ReactNode } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { lazily } from '../../../widgets/lazily.tsx'
import styles from './act.module.css'
import { SubmitButton, useWork } from './SubmitButton.tsx'

const Faults = lazily(async () => ({ default: (await import('./Faults.tsx')).Faults }))
const BreakMenu = lazily(async () => ({ default: (await import('./BreakMenu.tsx')).BreakMenu }))

/** Desktop layout: the main button and one menu next to the diagram. */
export function Act(): ReactNode {
  const { t } = useWords()
  const [main, ...others] = useWork()
  return (
    <section className={styles.brief} aria-label={t('act.title')}>
      <SubmitButton work={main} isMain />
      <BreakMenu />
      {others.map((work) => (
        <SubmitButton key={work} work={work} isMain={false} />
      ))}
    </section>
  )
}

/** Layout for a tab of the bottom sheet. */
export function ActTab(): ReactNode {
  const app = useApp()
  const { t } = useWords()
  const works = useWork()
  return (
    <section className={styles.act} aria-label={t('act.title')}>
      <h2 className={styles.title}>{t('act.title')}</h2>
      <div className={styles.first}>
        {works.map((work, i) => (
          <SubmitButton key={work} work={work} isMain={i === 0} />
        ))}
        {works.includes('app') ? (
          <Button onClick={() => openDialog(app.panels, 'scale')}>{t('act.scale')}</Button>
        ) : null}
        <Button onClick={() => openDialog(app.panels, 'kill')}>{t('act.kill')}</Button>
      </div>
      <h3 className={styles.sub}>{t('act.faults')}</h3>
      <Faults fallback={<div className={styles.faults} />} />
    </section>
  )
}
