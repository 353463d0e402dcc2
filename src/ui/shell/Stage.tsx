/** The middle of the page: the Overview, the detailed diagram or the concept figure, and the panel below it. */
import type { ReactNode } from 'react'
import { BesidePlace } from '../panels/inspect/dock/Place.tsx'
import { useBeside } from '../panels/inspect/dock/useBeside.ts'
import { CommandButton } from '../widgets/Button.tsx'
import { useSession, useWords } from '../widgets/context.ts'
import { Concept, DetailedDiagram, Overview, Replaying } from './later.tsx'
import styles from './shell.module.css'

export function Stage(): ReactNode {
  const besides = useBeside((state) => state.tab !== null)
  const figure = useSession((session) => session.view.figure)
  const replaying = useSession((session) => typeof session.replaying === 'number')
  const { t } = useWords()
  return (
    <div className={styles.stage} data-beside={besides || undefined}>
      {figure === 'concept' ? (
        <div className={styles.drawing}>
          <Concept />
          <CommandButton id="nextView" look="outline" className={styles.backToSequence}>
            {t('view.sequence')}
          </CommandButton>
        </div>
      ) : figure === 'overview' ? (
        <div className={styles.drawing}>
          <Overview fallback={<div aria-busy="true" />} />
        </div>
      ) : (
        <DetailedDiagram fallback={<div aria-busy="true" />} />
      )}
      <BesidePlace />
      {replaying ? <Replaying /> : null}
    </div>
  )
}
