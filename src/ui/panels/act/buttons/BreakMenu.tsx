/** The menu “Break it”: crashes, cut links, lost messages, drains, and actions that need a form. */
import { LAB_TEXTS } from '#content/locales/features/lab.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { type DialogName, openDialog } from '#store/session/openPanels.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { crashGroups, cutGroups, drainGroups, loseGroups } from '../../../acting/actionMenus.ts'
import { launchGroups } from '../../../acting/launchMenus.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'
import { MenuButton, type MenuAction, type MenuGroup } from '../../../widgets/Menu.tsx'

const FAULTS = [
  ['crash', 'cross', crashGroups],
  ['cut', 'cut', cutGroups],
  ['lose', 'lose', loseGroups],
  ['drain', 'drain', drainGroups],
  ['launches', 'warning', launchGroups],
] as const

export function BreakMenu(): ReactNode {
  const app = useApp()
  const words = useWords()
  const { t } = words
  const say = useWords(LAB_TEXTS).t
  const form = (name: DialogName, label: string): MenuAction => ({
    label,
    run: () => openDialog(app.panels, name),
  })
  const groups = (): readonly MenuGroup[] => {
    const { scenario } = currentBranch(app.store.getState())
    const hasApps = frameworksOf(scenario, 'marathon').length > 0
    return [
      {
        items: FAULTS.map(([name, icon, groupsOf]) => ({
          label: t(`act.${name}`),
          icon,
          inner: () => groupsOf(app, words),
          run: () => undefined,
        })),
      },
      {
        items: [
          form('kill', t('act.kill')),
          ...(hasApps ? [form('scale', t('act.scale'))] : []),
          form('operate', t('act.more')),
        ],
      },
    ]
  }
  const trigger = (
    <Button data-command="break">
      {say('break')}
      <Icon name="down" />
    </Button>
  )
  return <MenuButton groups={groups} trigger={trigger} />
}
