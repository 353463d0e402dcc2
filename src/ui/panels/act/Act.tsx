/**
 * Actions on the cluster: a button to submit an app, and a menu of faults. On a tablet, each kind of fault has its own
 * button.
 */
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { openDialog } from '#store/session/openPanels.ts'
import type { ReactNode } from 'react'
import { Button, useChord } from '../../widgets/Button.tsx'
import { useApp, useBranch, useWords } from '../../widgets/context.ts'
import { Icon } from '../../widgets/Icon.tsx'
import { lazily } from '../../widgets/lazily.tsx'
import styles from './act.module.css'

const Faults = lazily(async () => ({ default: (await import('./Faults.tsx')).Faults }))
const BreakMenu = lazily(async () => ({ default: (await import('./BreakMenu.tsx')).BreakMenu }))

function useHasMarathon(): boolean {
  return useBranch((branch) => frameworksOf(branch.scenario, 'marathon').length > 0)
}

function SubmitButton(): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const chord = useChord('submit')
  const marathon = useHasMarathon()
  return (
    <Button
      look="primary"
      data-tour="submit"
      aria-disabled={!marathon}
      title={marathon ? undefined : t('act.noMarathon')}
      data-tip={t('command.submit')}
      data-chord={chord}
      onClick={() => (marathon ? openDialog(panels, 'submit') : undefined)}
    >
      <Icon name="plus" />
      {t('act.submit')}
    </Button>
  )
}

/** Desktop layout: one button and one menu next to the diagram. */
export function Act(): ReactNode {
  const { t } = useWords()
  const marathon = useHasMarathon()
  return (
    <section className={styles.brief} aria-label={t('act.title')}>
      <SubmitButton />
      <BreakMenu />
      {marathon ? null : <p className={styles.note}>{t('act.noMarathon')}</p>}
    </section>
  )
}

/** Layout for a tab of the bottom sheet. */
export function ActTab(): ReactNode {
  const app = useApp()
  const { t } = useWords()
  const marathon = useHasMarathon()
  const refused = marathon ? undefined : t('act.noMarathon')
  return (
    <section className={styles.act} aria-label={t('act.title')}>
      <h2 className={styles.title}>{t('act.title')}</h2>
      <div className={styles.first}>
        <SubmitButton />
        <Button
          aria-disabled={!marathon}
          title={refused}
          onClick={() => (marathon ? openDialog(app.panels, 'scale') : undefined)}
        >
          {t('act.scale')}
        </Button>
        <Button onClick={() => openDialog(app.panels, 'kill')}>{t('act.kill')}</Button>
      </div>
      {marathon ? null : <p className={styles.note}>{refused}</p>}
      <h3 className={styles.sub}>{t('act.faults')}</h3>
      <Faults fallback={<div className={styles.faults} />} />
    </section>
  )
}
