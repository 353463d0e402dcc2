/** The right-hand column of the lab: DRF order, cluster, selection. */
import { DRF_TEXTS } from '#content/locales/features/drf.ts'
import { panelChoice } from '#store/session/sidePanels.ts'
import type { ReactNode } from 'react'
import { addAgentEntry, addFrameworkGroups } from '../../../acting/additionMenu.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useSession, useWords } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'
import { MenuButton } from '../../../widgets/Menu.tsx'
import { useScreenSize } from '../../../widgets/media.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import { AllControls } from '../drf/FrameworkControls.tsx'
import { Order } from '../drf/Order.tsx'
import styles from './cluster.module.css'
import { Cluster } from './Cluster.tsx'
import { Selected } from './Selected.tsx'

function Additions(): ReactNode {
  const app = useApp()
  const words = useWords(DRF_TEXTS)
  const agent = addAgentEntry(app, words)
  const trigger = (
    <Button>
      <Icon name="plus" small />
      {words.t('add')}
    </Button>
  )
  return (
    <div className={styles.actions}>
      <Button onClick={agent.run}>
        <Icon name="plus" small />
        {agent.label}
      </Button>
      <MenuButton trigger={trigger} groups={() => addFrameworkGroups(app, words)} />
    </div>
  )
}

export function ClusterColumn(): ReactNode {
  const competes = useBranch(({ scenario }) => scenario.frameworks.length > 1)
  // A longer order would push the cluster out of view.
  const isOrderShort = useBranch(({ scenario }) => scenario.frameworks.length <= 3)
  const { task, agent } = useHighlight()
  const isSelected = task !== null || agent !== null
  // In a wide window the controls are in the list of frameworks on the left.
  const hasControls = useScreenSize() !== 'desktop'
  const showsShares = useSession((session) => panelChoice('shares', session)) ?? competes
  return (
    <div className={styles.column}>
      {showsShares && isOrderShort ? <Order /> : null}
      {hasControls && competes ? <AllControls /> : null}
      <Cluster />
      {isSelected ? <Selected /> : null}
      {showsShares && !isOrderShort ? <Order /> : null}
      <Additions />
      {isSelected ? null : <Selected />}
    </div>
  )
}
