/** The tabs below the cluster. A small screen has their contents in its sheet. */
import { COLUMN_TABS, type ColumnTab } from '#store/session/openPanels.ts'
import type { ReactNode } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { Tabs } from '../../../widgets/Tabs.tsx'
import { FairShares } from '../drf/FairShares.tsx'
import { Strips } from '../machine/Strips.tsx'
import styles from './column.module.css'
import { useColumnTab } from './useColumnTab.ts'
import { Timing } from './Selected.tsx'

const CONTENTS: Readonly<Record<ColumnTab, ReactNode>> = {
  machines: <Strips />,
  shares: <FairShares />,
  timing: <Timing />,
}

export function TabContents({ tab }: { readonly tab: ColumnTab }): ReactNode {
  return (
    <div key={tab} className={`${styles.contents} scroll-shadows`}>
      {CONTENTS[tab]}
    </div>
  )
}

export function ColumnTabs(): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const tab = useColumnTab()
  return (
    <div className={styles.tabs}>
      <Tabs
        label={t('sheet.title')}
        value={tab}
        options={COLUMN_TABS}
        nameOf={(value) => t(`sheet.${value}`)}
        onChange={(columnTab) => panels.setState({ columnTab })}
      >
        <TabContents tab={tab} />
      </Tabs>
    </div>
  )
}
