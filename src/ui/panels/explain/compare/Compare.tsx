/**
 * Shows two branches (forks of a run) side by side at the same time, with a summary of how their outcomes differ. `App`
 * is the page's context. Each side has its own, so that the ordinary panels work on either branch. The left run is the
 * session's current branch. `comparisonStore` has the right run's id (`with`) and `selection`, and the active `side`.
 */
import { combineCallbacks } from '#base/collections.ts'
import { COMPARE_TEXTS } from '#content/locales/features/compare.ts'
import { type Both, type SideName, SIDES } from '#derive/compare/chapters.ts'
import type { App } from '#store/app.ts'
import { simulateComparedBranch } from '#store/compare/comparedRun.ts'
import { compareWith, comparisonStore } from '#store/compare/comparing.ts'
import { dockStore, openDockTab } from '#store/session/dock.ts'
import { type ReactNode, useEffect, useMemo, useState } from 'react'
import { useStore } from 'zustand'
import { Button, IconButton, useShortcut } from '../../../widgets/Button.tsx'
import { AppContext, useApp, useSession, useWords } from '../../../widgets/context.ts'
import { lazily } from '../../../widgets/lazily.tsx'
import { useScreenSize } from '../../../widgets/media.ts'
import { Segmented } from '../../../widgets/Segmented.tsx'
import { Cluster } from '../../inspect/cluster/Cluster.tsx'
import { Inspector } from '../../inspect/inspector/Inspector.tsx'
import styles from './compare.module.css'
import { Side } from './Side.tsx'
import { appForComparedBranch, swapComparedBranches } from './sides.ts'
import { DifferenceSteps, Outcomes, Totals } from './Summary.tsx'
import { type Comparison, useComparison } from './useComparison.ts'
import { type Navigation, useNavigation } from './useNavigation.ts'

const Machine = lazily(async () => (await import('../../inspect/machine/Machine.tsx')).Machine)

/** Shows the summary, unless the user has selected a record or asked for the cluster of one run. */
function SummaryColumn({ contexts, navigation }: Readonly<{ contexts: Both<App>; navigation: Navigation }>): ReactNode {
  const { t } = useWords(COMPARE_TEXTS)
  const [clusterSide, setClusterSide] = useState<SideName | null>(null)
  const hasLeftSelection = useSession(({ selection }) => selection !== null)
  const hasRightSelection = useStore(comparisonStore, ({ selection }) => selection !== null)
  const selectionSide = hasLeftSelection ? 'left' : hasRightSelection ? 'right' : null
  const detailSide = selectionSide ?? clusterSide
  const backToSummary = (): void => {
    if (selectionSide) contexts[selectionSide].intents.select(null)
    setClusterSide(null)
  }
  if (detailSide !== null)
    return (
      <aside className={styles.details} aria-label={t('details', { side: t(detailSide) })}>
        <header>
          <Button variant="bare" onClick={backToSummary}>
            ‹ {t('back')}
          </Button>
          <b>{t('details', { side: t(detailSide) })}</b>
        </header>
        <AppContext key={detailSide} value={contexts[detailSide]}>
          {selectionSide ? <Inspector /> : <Cluster />}
        </AppContext>
      </aside>
    )
  return (
    <div className={styles.words}>
      <Outcomes comparison={navigation.comparison} />
      <DifferenceSteps {...navigation} />
      <Button onClick={() => compareWith(null)}>{t('close')}</Button>
      <Totals comparison={navigation.comparison} />
      <div>
        {SIDES.map((side) => (
          <Button key={side} variant="bare" onClick={() => setClusterSide(side)}>
            {t('cluster', { side: t(side) })}
          </Button>
        ))}
      </div>
    </div>
  )
}

/** Both runs; on a phone only the active one. An open state chart replaces the inactive run, or a phone's only run. */
function Runs({ contexts, comparison }: { readonly contexts: Both<App>; readonly comparison: Comparison }): ReactNode {
  const { t } = useWords(COMPARE_TEXTS)
  const navigation = useNavigation(comparison)
  const active = useStore(comparisonStore, ({ side }) => side)
  const hasChart = useStore(dockStore, ({ tab }) => tab === 'machine')
  const isPhone = useScreenSize() === 'phone'
  const closeShortcut = useShortcut('compare')
  const swap = (): void => swapComparedBranches(contexts.left, comparison.ids.right)
  const activate = (side: SideName): void => comparisonStore.setState({ side })
  const chart = (
    <section key="chart" className={styles.side} aria-label={t('chart', { side: t(active) })}>
      <header>
        <span>{t('chart', { side: t(active) })}</span>
        <IconButton icon="cross" label={t('closeChart')} onClick={() => openDockTab(null)} />
      </header>
      <div>
        <Machine />
      </div>
    </section>
  )
  const renderRun = (side: SideName): ReactNode => (
    <Side side={side} navigation={navigation}>
      {isPhone ? (
        <Segmented label={t('side')} value={active} options={SIDES} nameOf={(name) => t(name)} onChange={activate} />
      ) : null}
      {side === 'right' ? (
        <Button variant="bare" aria-label={t('swap')} data-tip={t('swap')} onClick={swap}>
          ⇄
        </Button>
      ) : null}
      {side === 'right' || isPhone ? (
        <IconButton icon="cross" label={t('stop')} chord={closeShortcut} onClick={() => compareWith(null)} />
      ) : null}
    </Side>
  )
  return (
    <>
      <SummaryColumn contexts={contexts} navigation={navigation} />
      {(isPhone ? [active] : SIDES).map((side) => {
        const isChart = hasChart && (isPhone || side !== active)
        return (
          // A phone keeps one frame for both runs, so that the switch between them keeps the focus.
          <AppContext key={isPhone ? 'phone' : side} value={contexts[isChart ? active : side]}>
            {isChart ? chart : renderRun(side)}
          </AppContext>
        )
      })}
    </>
  )
}

/** Creates both contexts, and keeps the right branch (id `other`) simulated. */
function useContextOfEachSide(other: string): Both<App> {
  const left = useApp()
  const contexts = useMemo(() => ({ left, right: appForComparedBranch(left, other) }), [left, other])
  useEffect(() => {
    // Keyboard commands are handled outside this component, so the store tells them which side has the selection.
    comparisonStore.setState({ appWithSelection: () => (comparisonStore.getState().selection ? contexts.right : left) })
    const stopSimulating = simulateComparedBranch(left, other)
    // Only one side has a selection, so selecting on the left clears that of the right.
    const unsubscribe = left.store.subscribe((now, before) => {
      if (now.selection && now.selection !== before.selection) comparisonStore.setState({ selection: null })
    })
    return combineCallbacks(stopSimulating, unsubscribe, () => comparisonStore.setState({ appWithSelection: null }))
  }, [left, other, contexts])
  return contexts
}

function ComparedRuns({ left, right }: Both<string>): ReactNode {
  const { t } = useWords(COMPARE_TEXTS)
  const ids = useMemo(() => ({ left, right }), [left, right])
  const contexts = useContextOfEachSide(right)
  const comparison = useComparison(ids)
  return (
    <section className={styles.compare} aria-label={t('title')} aria-busy={comparison === null}>
      {comparison ? <Runs {...{ contexts, comparison }} /> : <output className={styles.working}>{t('working')}</output>}
    </section>
  )
}

/** `other`: id of the branch that is compared with the current one. */
export function Compare({ other }: { readonly other: string }): ReactNode {
  const current = useSession((session) => session.current)
  const isValid = useSession((session) => session.branches[other] !== undefined) && current !== other
  useEffect(() => {
    if (!isValid && comparisonStore.getState().with === other) compareWith(null)
  }, [isValid, other])
  return isValid ? <ComparedRuns key={`${current} ${other}`} left={current} right={other} /> : null
}
