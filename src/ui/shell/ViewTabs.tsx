/** The tabs Flow, Overview and Messages, and the choice of detail within Messages. */
import type { Words } from '#content/locales/words.ts'
import type { App } from '#store/app.ts'
import { chooseTab, DEPTHS, flowObstacle, tabOf } from '#store/session/level.ts'
import type { Session } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { Dropdown, type MenuAction, type MenuGroup } from '../widgets/Menu.tsx'
import { Segmented } from '../widgets/Segmented.tsx'
import styles from './topbar.module.css'

const MESSAGES = 1
const TOP_TABS = ['flow', 0, MESSAGES] as const
type TopTab = (typeof TOP_TABS)[number]

/** What if shows no diagram. */
const hasDiagram = ({ selection, comparedWith }: Session): boolean =>
  selection?.kind !== 'whatIf' || comparedWith !== null

function topTabOf(session: Session): TopTab {
  const tab = tabOf(session)
  return tab === 'flow' || tab === 0 ? tab : MESSAGES
}

/** Messages opens with the detail that it had last. */
function chooseTopTab(app: App, tab: TopTab): void {
  chooseTab(app, tab === MESSAGES ? app.store.getState().view.depth : tab)
}

const detailKey = (depth: (typeof DEPTHS)[number]) => (depth === 1 ? 'depth.basic' : (`depth.${depth}` as const))

function detailEntries(app: App, { t }: Words): readonly MenuAction[] {
  return DEPTHS.map((depth) => ({
    label: t(detailKey(depth)),
    note: t(`depth.tip.${depth}`),
    chosen: depth === app.store.getState().view.depth,
    run: () => chooseTab(app, depth),
  }))
}

/** The same choices as entries of a menu, for a narrow window. */
export function viewTabGroups(app: App, words: Words): readonly MenuGroup[] {
  const { t } = words
  const session = app.store.getState()
  if (!hasDiagram(session)) return []
  const current = topTabOf(session)
  const items = TOP_TABS.map((tab) => ({
    label: t(`depth.${tab}`),
    chosen: tab === current,
    run: () => chooseTopTab(app, tab),
  }))
  const tabs = { label: t('depth.label'), items }
  if (current !== MESSAGES) return [tabs]
  return [tabs, { label: t('depth.detail'), items: detailEntries(app, words) }]
}

function DetailMenu(): ReactNode {
  const app = useApp()
  const words = useWords()
  const depth = useSession(({ view }) => view.depth)
  return (
    <Dropdown groups={() => [{ items: detailEntries(app, words) }]} variant="bare">
      {words.t('depth.chosenDetail', { detail: words.t(detailKey(depth)) })}
    </Dropdown>
  )
}

export function ViewTabs(): ReactNode {
  const app = useApp()
  const { t } = useWords()
  const current = useSession(topTabOf)
  const fitsFlow = useSession((session) => flowObstacle(session) === null)
  const obstacle = fitsFlow ? null : flowObstacle(app.store.getState())
  if (!useSession(hasDiagram)) return <span className={styles.space} />
  return (
    <>
      <span className={styles.space} />
      <Segmented
        label={t('depth.label')}
        value={current}
        options={TOP_TABS}
        nameOf={(tab) => t(`depth.${tab}`)}
        tipOf={(tab) => (tab === 'flow' && obstacle ? t(obstacle.key, obstacle.params) : t(`depth.tip.${tab}`))}
        onChange={(tab) => chooseTopTab(app, tab)}
      />
      <div className={styles.space}>{current === MESSAGES ? <DetailMenu /> : null}</div>
    </>
  )
}
