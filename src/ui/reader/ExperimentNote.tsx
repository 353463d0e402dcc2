/** Takes the place of the sender's note once the reader has changed the run. */
import { returnToShared } from '#store/links/reading.ts'
import type { ReactNode } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useApp, useBranch, useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import styles from './reader.module.css'

export function ReturnButton(): ReactNode {
  const app = useApp()
  const { t } = useWords('reader')
  return (
    <Button variant="link" className={styles.return} data-return onClick={() => returnToShared(app)}>
      <Icon name="left" small />
      {t('return')}
    </Button>
  )
}

export function ExperimentNote(): ReactNode {
  const { t, colon } = useWords('reader')
  const name = useBranch((branch) => branch.name)
  return (
    <div className={styles.experiment} data-experiment>
      <p>
        <b>{t('experiment') + colon}</b>
        {name}
      </p>
      <ReturnButton />
    </div>
  )
}
