/** The right-hand column of the lab: DRF order, cluster, selection, shares over time. */
import { CLUSTER_TEXTS } from '#content/locales/features/cluster.ts'
import { nextAgent } from '#derive/cluster/additions.ts'
import { currentBranch } from '#store/session/session.ts'
import { panelChoice } from '#store/session/sidePanels.ts'
import type { ReactNode } from 'react'
import { perform } from '../../../acting/perform.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useSession, useWords } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'
import { useRoom } from '../../../widgets/media.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import { AddFramework } from '../drf/AddFramework.tsx'
import { AllControls } from '../drf/FrameworkControls.tsx'
import { Order } from '../drf/Order.tsx'
import { ShareChart } from '../drf/ShareChart.tsx'
import styles from './cluster.module.css'
import { Cluster } from './Cluster.tsx'
import { Selected } from './Selected.tsx'

function AddAgent(): ReactNode {
  const app = useApp()
  const words = useWords(CLUSTER_TEXTS)
  const add = (): void =>
    void perform(app, words, { do: 'addAgent', agent: nextAgent(currentBranch(app.store.getState()).scenario) })
  return (
    <Button onClick={add}>
      <Icon name="plus" small />
      {words.t('do.addAgent')}
    </Button>
  )
}

export function ClusterColumn(): ReactNode {
  const competes = useBranch(({ scenario }) => scenario.frameworks.length > 1)
  // A longer order would push the cluster out of view.
  const isOrderShort = useBranch(({ scenario }) => scenario.frameworks.length <= 3)
  const { task, agent } = useHighlight()
  const isSelected = task !== null || agent !== null
  // In a wide window the controls are in the list of frameworks on the left.
  const hasControls = useRoom() !== 'desktop'
  const showsShares = useSession((session) => panelChoice('shares', session)) ?? competes
  return (
    <div className={styles.column}>
      {showsShares && isOrderShort ? <Order /> : null}
      {hasControls && competes ? <AllControls /> : null}
      <Cluster />
      {isSelected ? <Selected /> : null}
      {showsShares && !isOrderShort ? <Order /> : null}
      {showsShares ? <ShareChart /> : null}
      <div className={styles.actions}>
        <AddAgent />
        <AddFramework />
      </div>
      {isSelected ? null : <Selected />}
    </div>
  )
}
