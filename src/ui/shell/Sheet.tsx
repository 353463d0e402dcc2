/** Tablet and phone: the side panels as tabs of a single sheet below the diagram. */
import { SHEET_TABS, type SheetTab } from '#store/session/openPanels.ts'
import type { ReactNode } from 'react'
import { SubmitButton, useSubmittableWork } from '../panels/act/buttons/SubmitButton.tsx'
import { ClusterColumn } from '../panels/inspect/cluster/ClusterColumn.tsx'
import { TabContents } from '../panels/inspect/cluster/ColumnTabs.tsx'
import { IconButton } from '../widgets/Button.tsx'
import { Tabs } from '../widgets/Tabs.tsx'
import { useApp, useOpenPanels, useWords } from '../widgets/context.ts'
import { Inspector } from './lazyComponents.tsx'
import styles from './sheet.module.css'

/**
 * A submit button for each kind of work (app, job, process) but the first, which the play bar has. The apps themselves
 * are the tracks below, which unfold while this tab is open.
 */
function AppsTab(): ReactNode {
  const { t } = useWords()
  const [, ...others] = useSubmittableWork()
  if (others.length === 0) return null
  return (
    <section className={styles.actions} aria-label={t('act.title')}>
      {others.map((work) => (
        <SubmitButton key={work} work={work} isMain={false} />
      ))}
    </section>
  )
}

const NEXT_SIZE = { closed: 'low', low: 'high', high: 'closed' } as const

const CONTENTS: Record<SheetTab, ReactNode> = {
  apps: <AppsTab />,
  cluster: <ClusterColumn hasTabs={false} sharesColumn={false} />,
  machines: <TabContents tab="machines" />,
  shares: <TabContents tab="shares" />,
  timing: <TabContents tab="timing" />,
  details: <Inspector />,
}

export function Sheet(): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const { tab, size } = useOpenPanels((s) => s.sheet)
  const next = tab === 'apps' ? 'closed' : NEXT_SIZE[size] // That tab has one height.
  const choose = (value: SheetTab): void =>
    panels.setState({ sheet: { tab: value, size: size === 'closed' ? 'low' : size } })
  const grip = (
    <IconButton
      icon="down"
      className={styles.grip}
      label={t(`sheet.to.${next}`)}
      aria-expanded={size !== 'closed'}
      onClick={() => panels.setState({ sheet: { tab, size: next } })}
    />
  )
  return (
    <aside className={styles.sheet} data-size={size} data-tab={tab} aria-label={t('sheet.title')}>
      <Tabs
        label={t('sheet.title')}
        value={tab}
        options={SHEET_TABS}
        nameOf={(value) => t(`sheet.${value}`)}
        onChange={choose}
        aside={grip}
      >
        <div className={styles.contents}>{CONTENTS[tab]}</div>
      </Tabs>
    </aside>
  )
}
