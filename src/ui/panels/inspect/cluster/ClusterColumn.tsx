/** The right-hand column of the main page: the cluster, and below it the tabs or the selected task or agent. */
import type { CSSProperties, ReactNode } from 'react'
import { addAgentEntry, addFrameworkMenu } from '../../../acting/additionMenu.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'
import { lazily } from '../../../widgets/lazily.tsx'
import { MenuButton } from '../../../widgets/Menu.tsx'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import styles from './column.module.css'
import { ColumnTabs } from './ColumnTabs.tsx'
import { Cluster } from './Cluster.tsx'
import { Selected } from './Selected.tsx'

const AgentEditor = lazily(async () => (await import('./AgentEditor.tsx')).AgentEditor)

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
    <div className={styles.add}>
      <Button variant="link" onClick={agent.run}>
        <Icon name="plus" small />
        {agent.label}
      </Button>
      <MenuButton trigger={trigger} groups={() => addFrameworkMenu(app, words)} />
    </div>
  )
}

/** More cards than these leave no spare room below them. */
const MAX_AGENTS_WITH_SPARE_ROOM = 3

export function ClusterColumn({ hasTabs }: { readonly hasTabs: boolean }): ReactNode {
  const agentCount = useBranch(({ scenario }) => Math.min(scenario.agents.length, MAX_AGENTS_WITH_SPARE_ROOM))
  const { task, agent } = useHighlight()
  const hasSelection = task !== null || agent !== null
  const preferred = useOpenPanels(({ lessonPanels }) => {
    if (lessonPanels?.order) return 'tab'
    return lessonPanels?.cluster ? 'cluster' : undefined
  })
  return (
    <div className={styles.column} data-prefers={preferred}>
      <div className={styles.cluster} style={{ '--agents': agentCount } as CSSProperties}>
        <Cluster agentEditor={agent === null ? null : <AgentEditor key={agent} id={agent} />} />
        <AddButtons />
      </div>
      {task !== null ? (
        <div className={styles.details}>
          <Selected />
        </div>
      ) : null}
      {hasTabs && !hasSelection ? <ColumnTabs /> : null}
    </div>
  )
}
