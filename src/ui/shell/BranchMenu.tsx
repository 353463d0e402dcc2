/** Menu of the scenario's branches: switch, compare, rename, close. */
import type { ReactNode } from 'react'
import { useApp, useOpenPanels, useSessionShallow, useSession, useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import { Dropdown, type MenuAction, type MenuGroup } from '../widgets/Menu.tsx'
import { commandEntry } from './commandEntry.ts'
import styles from './topbar.module.css'

/** Returns the display name of a branch; the first branch is called the main one until the user renames it. */
export function useBranchName(): (id: string) => string {
  const { store } = useApp()
  const { t } = useWords()
  return (id) => {
    const { branches } = store.getState()
    const branch = branches[id]
    return branch && (branch.parent || branch.isNamed || branch.made) ? branch.name : t('branch.main')
  }
}

export function BranchMenu({ compact }: { readonly compact: boolean }): ReactNode {
  const app = useApp()
  const words = useWords()
  const { t, seconds } = words
  const nameOf = useBranchName()
  const order = useSessionShallow((session) => session.branchIds)
  const current = useSession((session) => session.current)
  useSession((session) => session.branches[current]?.name) // Renders again when the branch is renamed.
  const groups = (): readonly MenuGroup[] => {
    const { branches } = app.store.getState()
    const choices = order.map((id): MenuAction => {
      const forked = branches[id]?.forkedAtMs
      const note = forked === null || forked === undefined ? undefined : t('branch.from', { s: seconds(forked) })
      return { label: nameOf(id), note, chosen: id === current, run: () => app.intents.switchBranch(id) }
    })
    const entries = (ids: readonly string[]) => ids.flatMap((id) => commandEntry(app, words, id))
    return [
      { label: t('branch.title'), items: choices },
      { items: entries([...(order.length > 1 ? ['compare'] : []), 'renameBranch', 'closeBranch']) },
    ]
  }
  const name = nameOf(current)
  // A lesson names a branch after its question, which the top bar has no room for.
  const isInLesson = useOpenPanels(({ lesson }) => lesson !== null)
  const showsNumber = compact || (isInLesson && order.length > 1)
  const number = `${order.indexOf(current) + 1}/${order.length}`
  const label = t('branch.menu', { name, count: order.length })
  return (
    <Dropdown
      groups={groups}
      variant="bare"
      className={styles.branch}
      aria-label={showsNumber && order.length > 1 ? `${label}, ${number}` : label}
    >
      <Icon name="branch" />
      {compact && order.length === 1 ? null : <span>{showsNumber ? number : name}</span>}
    </Dropdown>
  )
}
