/** Context menu of the faults, a lane or a message, opened at its position by a key or a click. */
import { beside, type BesideTab, openBeside } from '#store/session/lowerPanel.ts'
import { machineChoice, openMachine } from '#store/session/machineChoice.ts'
import type { MenuPlace } from '#store/session/openPanels.ts'
import { type ReactNode, useEffect, useRef } from 'react'
import { useApp, useOpenPanels, useWords } from '../widgets/context.ts'
import { MenuAt, type MenuAction, type MenuGroup } from '../widgets/Menu.tsx'
import { viewGroups, followGroups } from './viewGroups.ts'
import { crashGroups, laneGroups, messageGroups } from './actionMenus.ts'

/**
 * Shows the state chart of a lane together with its menu. It stays when the menu is dismissed; the returned function
 * restores the former panel.
 */
function useLaneChart(lane: string | null): () => void {
  const before = useRef<{ readonly tab: BesideTab | null; readonly id: string | null } | null>(null)
  useEffect(() => {
    if (lane === null) return
    before.current = { ...beside.getState(), ...machineChoice.getState() }
    openMachine(lane)
  }, [lane])
  return () => {
    if (!before.current) return
    machineChoice.setState({ id: before.current.id })
    openBeside(before.current.tab)
  }
}

/** The same entries; each calls `first` before its own action. */
function preceded(groups: readonly MenuGroup[], first: () => void): readonly MenuGroup[] {
  const entry = (item: MenuAction): MenuAction => ({
    ...item,
    run: () => {
      first()
      item.run()
    },
  })
  return groups.map((group) => ({ ...group, items: group.items.map(entry) }))
}

function useGroups(closeChart: () => void): (what: MenuPlace['what']) => readonly MenuGroup[] {
  const app = useApp()
  const words = useWords()
  return (what) => {
    if (what.kind === 'lane') {
      const chart = { items: [{ label: words.t('laneMenu.machine'), run: () => openMachine(what.id) }] }
      return [chart, ...preceded([...viewGroups(app, words, what.id), ...laneGroups(app, words, what.id)], closeChart)]
    }
    if (what.kind === 'message')
      return [...followGroups(app, words, what.ordinal), ...messageGroups(app, words, what.ordinal)]
    return crashGroups(app, words)
  }
}

export function PlaceMenu(): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const menu = useOpenPanels((s) => s.menu)
  const groupsOf = useGroups(useLaneChart(menu?.what.kind === 'lane' ? menu.what.id : null))
  if (!menu) return null
  return (
    <MenuAt
      x={menu.x}
      y={menu.y}
      label={t(menu.what.kind === 'lane' || menu.what.kind === 'message' ? 'menu.selection' : 'command.faults')}
      groups={groupsOf(menu.what)}
      onClose={() => panels.setState({ menu: null })}
    />
  )
}
