/** Takes the place of the sender's note once the reader has changed the run. */
import { returnToShared } from '#store/links/reading.ts'
import { targetAhead } from '#store/playback/target.ts'
import type { Session } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useApp, useBranch, useSession, useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import { lazily } from '../widgets/lazily.tsx'
import styles from './reader.module.css'

const Changes = lazily(async () => (await import('../panels/explain/compare/Changes.tsx')).Changes)

/** Both results are known once the experiment has played to its own. */
function isAtResult(session: Session): boolean {
  return !session.playing && !targetAhead(session) && session.selection === null && session.comparedWith === null
}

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
  const { t } = useWords('reader')
  const name = useBranch((branch) => branch.name)
  const shared = useSession(({ arrival, branches }) => branches[arrival?.branch ?? '']?.document)
  const hasResult = useSession(isAtResult)
  const brief = <p>{name}</p>
  return (
    <div className={styles.experiment} data-experiment>
      <b>{t('experiment')}</b>
      <ReturnButton />
      {hasResult && shared ? <Changes before={shared} fallback={brief} /> : brief}
    </div>
  )
}
