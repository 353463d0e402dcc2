/** The menu “Break it”: repairs of what is broken, then crashes, cut links, lost messages, drains and failing launches. */
import type { Words } from '#content/locales/words.ts'
import type { App } from '#store/app.ts'
import { openDialog } from '#store/session/openPanels.ts'
import type { MenuGroup } from '../widgets/Menu.tsx'
import { crashMenu, cutLinkMenu, drainAgentMenu, loseMessageMenu } from './actionMenus.ts'
import { failLaunchesMenu } from './launchMenus.ts'
import { repairsMenu } from './repairMenu.ts'

const FAULTS = [
  ['crash', 'cross', crashMenu],
  ['cut', 'cut', cutLinkMenu],
  ['lose', 'lose', loseMessageMenu],
  ['drain', 'drain', drainAgentMenu],
  ['launches', 'warning', failLaunchesMenu],
] as const

export function breakItMenu(app: App, words: Words): readonly MenuGroup[] {
  const faults = FAULTS.map(([name, icon, groupsOf]) => ({
    label: words.t(`act.${name}`),
    icon,
    submenu: () => groupsOf(app, words),
  }))
  const more = { label: words.t('act.more'), run: () => openDialog(app.panels, 'operate') }
  return [...repairsMenu(app, words), { items: faults }, { items: [more] }]
}
