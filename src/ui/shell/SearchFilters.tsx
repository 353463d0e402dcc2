/** Menu of search filters: each adds its keyword to the search field or removes it. */
import { appsAt } from '#facts/trace/seriesIndex.ts'
import { PRESETS, toggleSearchFilter } from '#views/search/query.ts'
import { MESSAGE_KINDS } from '#model/messages/catalogue.ts'
import { currentBranch } from '#store/session/session.ts'
import { shownCursor } from '#store/playback/selectedRow.ts'
import type { ReactNode } from 'react'
import { useApp, useWords } from '../widgets/context.ts'
import { Dropdown, type MenuAction, type MenuGroup } from '../widgets/Menu.tsx'
import { componentName } from '../widgets/names.ts'

/** Upper limit of lanes and apps in the menu; others can be typed. */
const MAX_MENU_ITEMS = 12

export function SearchFilters(): ReactNode {
  const { panels, store } = useApp()
  const words = useWords('search')
  const { t } = words
  const entry = (label: string, filter: string): MenuAction => ({
    label,
    note: filter,
    chosen: panels.getState().find.text.split(/\s+/).includes(filter),
    run: () => {
      const { text } = panels.getState().find
      panels.setState({ find: { open: true, text: toggleSearchFilter(text, filter) } })
    },
  })
  const groups = (): readonly MenuGroup[] => {
    const session = store.getState()
    const { frameworks, agents } = currentBranch(session).scenario
    const lanes = ['client', 'master', 'allocator', 'executor', ...[...frameworks, ...agents].map(({ id }) => id)]
    const apps = appsAt(currentBranch(session).trace, shownCursor(session).ordinal).slice(0, MAX_MENU_ITEMS)
    return [
      {
        label: t('search.presets'),
        items: PRESETS.map((preset) => entry(t(`search.${preset}`), `is:${preset}`)),
      },
      { label: t('search.kind'), items: MESSAGE_KINDS.map((kind) => entry(t(`kind.${kind}`), `kind:${kind}`)) },
      {
        label: t('search.lanes'),
        items: lanes
          .slice(0, MAX_MENU_ITEMS)
          .map((id) => entry(id === 'executor' ? t('lane.executor') : componentName(words, id), `lane:${id}`)),
      },
      { label: t('apps.title'), items: apps.map(({ point: app }) => entry(app.id, `app:${app.id}`)) },
    ].filter(({ items }) => items.length > 0)
  }
  return (
    <Dropdown groups={groups} variant="bare" aria-label={t('search.filters')}>
      {t('search.filter')}
    </Dropdown>
  )
}
