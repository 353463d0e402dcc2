/** In the branch of a lost message: says what the branch is, and offers the way back and the comparison. */
import { sameJson } from '#base/json.ts'
import { startComparison } from '#store/compare/comparing.ts'
import { lossBranchOf } from '#store/loss/lossBranch.ts'
import { lossStore } from '#store/loss/playLoss.ts'
import type { ReactNode } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import styles from './loss.module.css'

/** `isShortcut`: the way back stays in view below a phone's folded caption. */
export function WayBack({ atMs, isShortcut }: { readonly atMs: number; readonly isShortcut?: true }): ReactNode {
  const app = useApp()
  const { t } = useWords('loss')
  const { loss, parent } = lossBranchOf(app.store.getState()) ?? {}
  if (!loss || !parent || atMs < loss.atMs) return null
  const count = parent.scenario.actions.filter((action) => action.atMs > loss.atMs).length
  const params = { name: loss.name ?? loss.message ?? '', count }
  const goBack = (): void => {
    const { origin } = lossStore.getState()
    app.intents.switchBranch(parent.id)
    if (origin && sameJson(origin.loss, loss)) app.intents.select(origin.selection)
  }
  return (
    <div className={styles.wayBack}>
      <small>{t(count === 0 ? 'branch.about' : 'branch.without', params)}</small>
      <Button data-shortcut={isShortcut} onClick={goBack}>
        {t('back')}
      </Button>
      <Button onClick={() => startComparison(app, parent.id)}>{t('compare')}</Button>
    </div>
  )
}
