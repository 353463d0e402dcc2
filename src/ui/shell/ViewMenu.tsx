/** The menu “View”: all panels and views of the run, with check marks for the open ones. */
import { LAB_TEXTS } from '#content/locales/features/lab.ts'
import { DOCK_TABS, dockStore } from '#store/session/dock.ts'
import { isPanelOpen, SIDE_PANELS } from '#store/session/sidePanels.ts'
import type { ReactNode } from 'react'
import { useApp, useWords } from '../widgets/context.ts'
import { Dropdown, type MenuGroup } from '../widgets/Menu.tsx'
import { commandEntry } from './commandEntry.ts'

export function useViewGroups(): () => readonly MenuGroup[] {
  const app = useApp()
  const words = useWords(LAB_TEXTS)
  const entry = (id: string, checked?: boolean) => commandEntry(app, words, id, checked)
  return () => {
    const session = app.store.getState()
    const { tab } = dockStore.getState()
    return [
      { label: words.t('panels'), items: SIDE_PANELS.flatMap((name) => entry(name, isPanelOpen(name, session))) },
      {
        label: words.t('views'),
        items: [
          ...entry('nextView', session.view.figure === 'concept'),
          ...DOCK_TABS.flatMap((name) => entry(name, tab === name)),
        ],
      },
      { label: words.t('moments'), items: ['markers', 'until', 'branch'].flatMap((id) => entry(id)) },
      { items: ['palette', 'settings'].flatMap((id) => entry(id)) },
    ]
  }
}

export function ViewMenu(): ReactNode {
  const { t } = useWords(LAB_TEXTS)
  const groups = useViewGroups()
  return (
    <Dropdown groups={groups} variant="bare">
      {t('view')}
    </Dropdown>
  )
}
