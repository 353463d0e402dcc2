/** Menu with all ways to share a run: presentation, pictures, print, link. */
import { commandById, runCommand } from '#store/commands/commands.ts'
import type { ReactNode } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { Icon, type IconName } from '../../../widgets/Icon.tsx'
import { MenuButton, type MenuAction, type MenuGroup } from '../../../widgets/Menu.tsx'

/** The menu's groups, each with the icons of its commands by their ids. */
const GROUPS: readonly Readonly<Record<string, IconName>>[] = [
  { share: 'share', copyLink: 'file' },
  { storyboard: 'plus', editLesson: 'plus', present: 'play', presentMoments: 'play', handout: 'file' },
]

/** `compact`: shows only the icon. */
export function ShareMenu({ compact = false }: { readonly compact?: boolean }): ReactNode {
  const app = useApp()
  const { t } = useWords()
  const entry = ([id, icon]: readonly [string, IconName]): MenuAction[] => {
    const command = commandById(id)
    if (command.when && !command.when(app)) return []
    return [{ label: t(command.name), icon, run: () => runCommand(app, id) }]
  }
  const groups = (): readonly MenuGroup[] => GROUPS.map((icons) => ({ items: Object.entries(icons).flatMap(entry) }))
  return (
    <MenuButton
      groups={groups}
      trigger={
        <Button variant={compact ? 'icon' : 'outline'} data-command="share" aria-label={t('top.share')}>
          <Icon name="share" />
          {compact ? null : t('top.share')}
        </Button>
      }
    />
  )
}
