/** Tablet layout: the side panels as tabs of a single sheet below the diagram. */
import { SHEET_TABS, type SheetTab } from '#store/session/openPanels.ts'
import type { ReactNode } from 'react'
import { ActTab } from '../panels/act/buttons/Act.tsx'
import { Apps } from '../panels/inspect/apps/Apps.tsx'
import { ClusterColumn } from '../panels/inspect/cluster/ClusterColumn.tsx'
import { Inspector } from '../panels/inspect/inspector/Inspector.tsx'
import { Narration } from '../panels/inspect/narration/Narration.tsx'
import { IconButton } from '../widgets/Button.tsx'
import { Tabs } from '../widgets/Tabs.tsx'
import { useApp, useOpenPanels, useWords } from '../widgets/context.ts'
import styles from './sheet.module.css'

const CONTENTS: Readonly<Record<SheetTab, () => ReactNode>> = {
  explain: () => (
    <>
      <Narration />
      <Apps />
    </>
  ),
  act: () => (
    <>
      <ActTab />
      <Apps />
    </>
  ),
  cluster: () => <ClusterColumn />,
  details: () => <Inspector />,
}

export function Sheet(): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const { tab, size } = useOpenPanels((s) => s.sheet)
  const next = size === 'closed' ? 'low' : size === 'low' ? 'high' : 'closed'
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
    <aside className={styles.sheet} data-size={size} aria-label={t('sheet.title')}>
      <Tabs
        label={t('sheet.title')}
        value={tab}
        tabs={SHEET_TABS.map((value) => ({ value, label: t(`sheet.${value}`) }))}
        onChange={choose}
        aside={grip}
      >
        <div className={styles.contents} data-tab={tab}>
          {CONTENTS[tab]()}
        </div>
      </Tabs>
    </aside>
  )
}
