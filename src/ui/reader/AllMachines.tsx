/** The board of state machines, or one machine's chart, in the figure's place. */
import { openDockTab } from '#store/session/dock.ts'
import type { ReactNode } from 'react'
import { Machine } from '../panels/inspect/machine/Machine.tsx'
import { IconButton } from '../widgets/Button.tsx'
import { useWords } from '../widgets/context.ts'
import styles from './reader.module.css'

export function AllMachines(): ReactNode {
  const { t } = useWords('beside')
  return (
    <section className={styles.machines} aria-label={t('beside.machine')}>
      <header>
        <h2>{t('beside.machine')}</h2>
        <IconButton icon="cross" label={t('beside.close')} onClick={() => openDockTab(null)} />
      </header>
      <div>
        <Machine />
      </div>
    </section>
  )
}
