/** The context menu of a lane (a column of the diagram), a message or a rack, and the fault menu that a shortcut opens. */
import type { Words } from '#content/locales/words.ts'
import { instancesOfRecord } from '#facts/records/instances.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import type { App } from '#store/app.ts'
import { openStateChart } from '#store/session/machineChoice.ts'
import type { ContextMenuState } from '#store/session/openPanels.ts'
import { rowsOfOpenChapter, makeHasRowPredicate } from '#store/session/shownDiagram.ts'
import { findShownCause, findShownEffect } from '#store/playback/causeAndEffect.ts'
import { suspendPlayback } from '#store/playback/interruption.ts'
import { currentBranch } from '#store/session/session.ts'
import { showDetails } from '#store/session/sidePanels.ts'
import { type ReactNode, useEffect } from 'react'
import { useApp, useOpenPanels, useWords } from '../widgets/context.ts'
import { MenuAt, type MenuGroup, type MenuAction } from '../widgets/Menu.tsx'
import { componentActionMenu, messageActionMenu } from './actionMenus.ts'
import { breakItMenu } from './breakMenu.ts'
import { headingMenu } from './rackMenus.ts'
import { placeName } from '../wording/placeName.ts'

/** The entries of a lane that change only the view. */
function laneViewMenu(app: App, { t }: Words, id: string): readonly MenuGroup[] {
  const { view } = app.store.getState()
  const lanes = rowsOfOpenChapter(app.store.getState())?.lanes ?? []
  const lane = lanes.find((other) => other.id === id)
  if (!lane) return []
  // A program, such as the master, has a lane for each of its components; folding merges them into one column.
  // `folded` is undefined until the user has chosen: the width decides then, and both entries are offered.
  const { [lane.program]: folded, ...others } = view.folded // The newest choice must be the last key, which wins.
  const fold = (value: boolean): void => app.intents.setView({ folded: { ...others, [lane.program]: value } })
  const select = (): void => app.intents.select({ kind: 'component', id: lane.component ?? lane.id })
  const items: MenuAction[] = [{ label: t('laneMenu.select'), run: select }]
  const hasParts = lanes.some((other) => other !== lane && other.program === lane.program)
  if (hasParts && folded !== true) items.push({ label: t('laneMenu.fold'), run: () => fold(true) })
  if (hasParts && folded !== false) items.push({ label: t('laneMenu.unfold'), run: () => fold(false) })
  items.push({ label: t('laneMenu.hide'), run: () => app.intents.setView({ hidden: [...view.hidden, lane.id] }) })
  if (view.hidden.length > 0)
    items.push({ label: t('command.showLanes'), run: () => app.intents.setView({ hidden: [] }) })
  return [{ items }]
}

/** Entries that go to a message, its cause or its effect. `ordinal`: the message's index in the run's event log. */
function followMessageMenu(app: App, { t }: Words, ordinal: number): readonly MenuGroup[] {
  const { trace, scenario } = currentBranch(app.store.getState())
  const hasRow = makeHasRowPredicate(app.store.getState())
  const selectEntry = (label: string, record: number, whyMissing: string): MenuAction => ({
    label,
    disabledReason: record < 0 ? whyMissing : null,
    run: () => showDetails(app, { ordinal: record }),
  })
  const items = [
    { label: t('inspector.goTo'), run: () => app.playback.jumpToRecord(ordinal) },
    selectEntry(t('command.cause'), findShownCause(trace, ordinal, hasRow), t('refusal.noCause')),
    selectEntry(t('command.effect'), findShownEffect(trace, ordinal, hasRow), t('refusal.noEffect')),
  ]
  const [id] = instancesOfRecord(runIndex(trace, scenario), ordinal)
  if (id !== undefined && app.store.getState().view.figure === 'sequence')
    items.unshift({ label: t('laneMenu.follow'), run: () => app.intents.setView({ follow: { kind: 'instance', id } }) })
  return [{ items }]
}

function groupsOf(app: App, words: Words, what: ContextMenuState['what']): readonly MenuGroup[] {
  if (what.kind === 'lane') {
    const stateMachineGroup = { items: [{ label: words.t('laneMenu.machine'), run: () => openStateChart(what.id) }] }
    return [stateMachineGroup, ...laneViewMenu(app, words, what.id), ...componentActionMenu(app, words, what.id)]
  }
  if (what.kind === 'message')
    return [...followMessageMenu(app, words, what.ordinal), ...messageActionMenu(app, words, what.ordinal)]
  if (what.kind === 'place') return headingMenu(app, words, what)
  return breakItMenu(app, words)
}

export function ContextMenu(): ReactNode {
  const app = useApp()
  const words = useWords()
  const menu = useOpenPanels((s) => s.menu)
  const presenting = useOpenPanels((s) => s.presenting)
  const hasFaults = menu?.what.kind === 'faults'
  useEffect(() => {
    const resume = hasFaults ? suspendPlayback(app) : undefined
    // The menu closes before the chosen entry runs.
    return resume && (() => void setTimeout(resume))
  }, [app, hasFaults])
  if (!menu) return null
  const { what, ...place } = menu
  const label =
    what.kind === 'place'
      ? placeName(words, what)
      : words.t(what.kind === 'faults' ? 'command.faults' : 'menu.selection')
  const close = (): void => app.panels.setState({ menu: null })
  return <MenuAt {...place} label={label} groups={groupsOf(app, words, what)} isLarge={presenting} onClose={close} />
}
