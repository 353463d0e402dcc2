/** The right-hand column of the main page: the cluster, and below it the tabs or the selected task or agent. */
import { hasRivals } from '#store/session/scenarioFacts.ts'
import { type ReactNode, useRef } from 'react'
import { addAgentEntry, addFrameworkMenu } from '../../../acting/additionMenu.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'
import { MenuButton } from '../../../widgets/Menu.tsx'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import { useSize } from '../../../widgets/useSize.ts'
import { AgentEditor } from './AgentEditor.tsx'
import { CARD_SHAPES, cardPitch, LOWEST_CARD } from './cardShapes.ts'
import styles from './column.module.css'
import { ColumnTabs } from './ColumnTabs.tsx'
import { Cluster } from './Cluster.tsx'
import { Selected } from './Selected.tsx'
import { waitingHeight } from './waitingInstances.ts'

function AddButtons(): ReactNode {
  const app = useApp()
  const words = useWords('drf')
  const agent = addAgentEntry(app, words)
  const trigger = (
    <Button variant="link">
      <Icon name="plus" small />
      {words.t('add')}
    </Button>
  )
  return (
    <div className={styles.add} data-not-exported>
      <Button variant="link" onClick={agent.run}>
        <Icon name="plus" small />
        {agent.label}
      </Button>
      <MenuButton trigger={trigger} groups={() => addFrameworkMenu(app, words)} />
    </div>
  )
}

/** In px: the cluster's heading and its buttons; the tabs with five machines; with two frameworks' shares. */
const AROUND_CARDS = 60
const TABS_HEIGHT = 240
const SHARES_HEIGHT = 284
/** The field of more agents needs some of the tabs' room, or its dots would blur. */
const MAX_AGENTS_IN_LOW_FIELD = 5000

export function ClusterColumn({ hasTabs }: { readonly hasTabs: boolean }): ReactNode {
  const column = useRef<HTMLDivElement>(null)
  const { height } = useSize(column)
  const agentCount = useBranch(({ scenario }) => scenario.agents.length)
  const isContest = useBranch(({ scenario }) => hasRivals(scenario))
  const { task, agent } = useHighlight()
  const hasSelection = task !== null || agent !== null
  const tabsHeight = useOpenPanels(({ lessonPanels }) => {
    if (lessonPanels?.cluster && !lessonPanels.order && agentCount > 2) return TABS_HEIGHT / 2
    if (agentCount > MAX_AGENTS_IN_LOW_FIELD && !isContest) return TABS_HEIGHT / 2
    return isContest || lessonPanels?.order ? SHARES_HEIGHT : TABS_HEIGHT
  })
  const room = Math.max(2 * cardPitch(LOWEST_CARD), height - AROUND_CARDS - (hasTabs ? tabsHeight : 0))
  // Room for a waiting app, or two rivals' queues, is kept, so that the tabs stay in place during a launch.
  const heights = CARD_SHAPES.map((shape) => agentCount * cardPitch(shape) + waitingHeight(isContest ? 2 : 1))
  const minHeight = AROUND_CARDS + (heights.find((cards) => cards <= room) ?? room)
  const showsTabs = hasTabs && !hasSelection
  return (
    <div ref={column} className={styles.column} data-column>
      <div className={styles.cluster} style={showsTabs ? { minHeight, maxHeight: room + AROUND_CARDS } : undefined}>
        <div className={`${styles.cards} scroll-shadows`}>
          <Cluster room={room} agentEditor={agent === null ? null : <AgentEditor key={agent} id={agent} />} />
        </div>
        <AddButtons />
      </div>
      {task !== null ? (
        <div className={styles.details}>
          <Selected />
        </div>
      ) : null}
      {showsTabs ? <ColumnTabs /> : null}
    </div>
  )
}
