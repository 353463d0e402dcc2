/** The context menu of a lane (a column of the diagram) or a message, and the fault menu that a shortcut opens. */
import type { Words } from '#content/locales/words.ts'
import type { App } from '#store/app.ts'
import { openMachine } from '#store/session/machineChoice.ts'
import type { ContextMenuState } from '#store/session/openPanels.ts'
import type { ReactNode } from 'react'
import { useApp, useOpenPanels, useWords } from '../widgets/context.ts'
import { MenuAt, type MenuGroup } from '../widgets/Menu.tsx'
import { laneViewMenu, followMessageMenu } from './viewMenus.ts'
import { crashMenu, componentActionMenu, messageActionMenu } from './actionMenus.ts'
import { repairsMenu } from './repairMenu.ts'

function groupsOf(app: App, words: Words, what: ContextMenuState['what']): readonly MenuGroup[] {
  if (what.kind === 'lane') {
    const chart = { items: [{ label: words.t('laneMenu.machine'), run: () => openMachine(what.id) }] }
    return [chart, ...laneViewMenu(app, words, what.id), ...componentActionMenu(app, words, what.id)]
  }
  if (what.kind === 'message')
    return [...followMessageMenu(app, words, what.ordinal), ...messageActionMenu(app, words, what.ordinal)]
  return [...repairsMenu(app, words), ...crashMenu(app, words)]
}

export function ContextMenu(): ReactNode {
  const app = useApp()
  const words = useWords()
  const menu = useOpenPanels((s) => s.menu)
  if (!menu) return null
  const { what, ...place } = menu
  const label = words.t(what.kind === 'lane' || what.kind === 'message' ? 'menu.selection' : 'command.faults')
  const close = (): void => app.panels.setState({ menu: null })
  return <MenuAt {...place} label={label} groups={groupsOf(app, words, what)} onClose={close} />
}
