/** The right-hand column of the main page: frameworks in DRF order, the agents, and the selected task or agent. */
import { DRF_TEXTS } from '#content/locales/features/drf.ts'
import { panelChoice } from '#store/session/sidePanels.ts'
import type { ReactNode } from 'react'
import { addAgentEntry, addFrameworkMenu } from '../../../acting/additionMenu.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useOpenPanels, usePanel, useSession, useWords } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'
import { MenuButton } from '../../../widgets/Menu.tsx'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import { DrfOrder } from '../drf/DrfOrder.tsx'
import styles from './cluster.module.css'
import { Cluster } from './Cluster.tsx'
import { Selected } from './Selected.tsx'

function AddButtons(): ReactNode {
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
    <div className="flex-wrap">
      <Button onClick={agent.run}>
        <Icon name="plus" small />
        {agent.label}
      </Button>
      <MenuButton trigger={trigger} groups={() => addFrameworkMenu(app, words)} />
    </div>
  )
}

/** Whether the DRF order (the panel `shares`) is shown. A lesson decides that, unless the user has opened the panel. */
function useShowsDrfOrder(): boolean {
  const isOpenedByUser = useSession((session) => panelChoice('shares', session) === true)
  const isWantedByLesson = useOpenPanels(({ lesson, lessonPanels }) => (lesson ? lessonPanels?.order : undefined))
  const isOpenOutsideLesson = usePanel('shares')
  return isOpenedByUser || (isWantedByLesson ?? isOpenOutsideLesson)
}

export function ClusterColumn(): ReactNode {
  // With over 3 frameworks, the DRF order goes below the cluster, which it would otherwise push out of view.
  const isOrderShort = useBranch(({ scenario }) => scenario.frameworks.length <= 3)
  const { task, agent } = useHighlight()
  const hasSelection = task !== null || agent !== null
  const lessonSetsPanels = useOpenPanels(({ lessonPanels }) => lessonPanels !== null)
  const showsDrfOrder = useShowsDrfOrder()
  return (
    <div className={styles.column}>
      {showsDrfOrder && isOrderShort ? <DrfOrder /> : null}
      <Cluster />
      {hasSelection ? <Selected /> : null}
      {showsDrfOrder && !isOrderShort ? <DrfOrder /> : null}
      <AddButtons />
      {/* Without a selected task or agent, `Selected` shows the current app's newest launch, and comes last. */}
      {hasSelection || lessonSetsPanels ? null : <Selected />}
    </div>
  )
}
