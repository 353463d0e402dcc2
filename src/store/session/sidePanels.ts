/** The panels of the right-hand column. Each is open while it has content, unless the user opened or closed it. */
import type { RowReference } from '#views/moment/selectedRow.ts'
import type { App } from '../app.ts'
import { openDockTab } from './dock.ts'
import type { ColumnTab } from './openPanels.ts'
import { hasRivals } from './scenarioFacts.ts'
import { type Session, selectsMoment } from './session.ts'

/**
 * `inspector` shows the selection, and `capacity` the cluster with the tabs below it. Users' stored key
 * bindings contain these names, so they must not change.
 */
export const SIDE_PANELS = ['inspector', 'capacity'] as const
export type SidePanel = (typeof SIDE_PANELS)[number]

/** The keys in `settings.panels`. One differs from its panel's name, because `LEGACY_KEYS` occupies that. */
const STORAGE_KEY_BY_PANEL = { inspector: 'inspector', capacity: 'cluster' } as const
/** Earlier releases stored choices under these keys. They are preserved, but have no effect. */
const LEGACY_KEYS = ['narration', 'capacity', 'shares', 'drf'] as const
export const STORED_PANEL_KEYS = [...Object.values(STORAGE_KEY_BY_PANEL), ...LEGACY_KEYS] as const

/** The user's choice by panel; a panel without a choice opens automatically. */
export type PanelChoices = Readonly<Partial<Record<(typeof STORED_PANEL_KEYS)[number], boolean>>>

function hasContent(name: SidePanel, { selection }: Session): boolean {
  return name === 'capacity' || selection?.kind === 'component'
}

export function isPanelOpen(name: SidePanel, session: Session): boolean {
  if (name === 'inspector' && session.selection?.kind === 'record' && session.selection.showsDetails) return true
  return session.settings.panels[STORAGE_KEY_BY_PANEL[name]] ?? hasContent(name, session)
}

/** Opens or closes a panel, and stores that choice. The details of a row stay open only while rows are selected. */
export function togglePanel({ store, intents }: App, name: SidePanel): void {
  const session = store.getState()
  if (name === 'inspector' && session.selection?.kind === 'record') {
    intents.select({ ...session.selection, showsDetails: !isPanelOpen(name, session) })
    if (!session.settings.panels.inspector) return
  }
  intents.setSettings({ panels: choicesAfterToggle(name, session) })
}

/** Selects a record, and opens the inspector for it. */
export function showDetails({ intents }: Pick<App, 'intents'>, reference: RowReference): void {
  intents.select({ kind: 'record', ...reference, showsDetails: true })
}

/** The chosen tab, or else the shares if frameworks compete, or else the machines. */
export function columnTabOf(chosen: ColumnTab | null, session: Session): ColumnTab {
  const scenario = session.branches[session.current]?.scenario
  return chosen ?? (scenario && hasRivals(scenario) ? 'shares' : 'machines')
}

/** Switches to a tab, and closes whatever would hide it. A small screen's sheet keeps its size, unless one is given. */
export function showColumnTab(app: App, tab: ColumnTab, sheetSize = app.panels.getState().sheet.size): void {
  const { task, agent } = app.highlight.getState()
  if (task !== null || agent !== null) app.highlight.clear()
  if (!selectsMoment(app.store.getState().selection)) app.intents.select(null)
  openDockTab(null)
  if (isPanelOpen('inspector', app.store.getState())) togglePanel(app, 'inspector')
  if (!isPanelOpen('capacity', app.store.getState())) togglePanel(app, 'capacity')
  app.panels.setState({ columnTab: tab, sheet: { tab, size: sheetSize } })
}

function choicesAfterToggle(name: SidePanel, session: Session): PanelChoices {
  const choices = session.settings.panels
  const opens = !isPanelOpen(name, session)
  const updated = { ...choices, [STORAGE_KEY_BY_PANEL[name]]: opens }
  if (name !== 'inspector') return updated
  // If the user chooses what the inspector would do by itself, it goes back to opening for a selected component.
  const { inspector: _inspector, ...otherChoices } = choices
  return opens === hasContent(name, session) ? otherChoices : updated
}
