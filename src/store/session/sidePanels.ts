/** The panels of the right-hand column. Each is open while it has content, unless the user opened or closed it. */
import type { App } from '../app.ts'
import type { Session } from './session.ts'

/**
 * `inspector` shows the selection, `capacity` the cluster, and `shares` the DRF order of offers. Users' stored key
 * bindings contain these names, so they must not change.
 */
export const SIDE_PANELS = ['inspector', 'capacity', 'shares'] as const
export type SidePanel = (typeof SIDE_PANELS)[number]

/** The keys in `settings.panels`. Two differ from their panels' names, because `LEGACY_KEYS` occupies those. */
const STORAGE_KEY_BY_PANEL = { inspector: 'inspector', capacity: 'cluster', shares: 'drf' } as const
/** Earlier releases stored choices under these keys. They are preserved, but have no effect. */
const LEGACY_KEYS = ['narration', 'capacity', 'shares'] as const
export const STORED_PANEL_KEYS = [...Object.values(STORAGE_KEY_BY_PANEL), ...LEGACY_KEYS] as const

/** The user's choice by panel; a panel without a choice opens automatically. */
export type PanelChoices = Readonly<Partial<Record<(typeof STORED_PANEL_KEYS)[number], boolean>>>

/** Undefined if the user has not opened or closed the panel. */
export function panelChoice(name: SidePanel, { settings }: Session): boolean | undefined {
  return settings.panels[STORAGE_KEY_BY_PANEL[name]]
}

function hasContent(name: SidePanel, { selection, branches, current, cursor }: Session): boolean {
  if (name === 'inspector') return selection !== null
  if (name === 'capacity') return true
  const { frameworks = [] } = branches[current]?.scenario ?? {}
  // Frameworks compete once two of them have started. One that the user has just added starts 1 ms after the cursor.
  return frameworks.filter(({ startAtMs }) => startAtMs <= cursor.at + 1).length > 1
}

export function isPanelOpen(name: SidePanel, session: Session): boolean {
  return panelChoice(name, session) ?? hasContent(name, session)
}

/** Opens or closes a panel at the user's request, and stores that choice. */
export function togglePanel({ store, intents }: App, name: SidePanel): void {
  intents.setSettings({ panels: choicesAfterToggle(name, store.getState()) })
}

function choicesAfterToggle(name: SidePanel, session: Session): PanelChoices {
  const choices = session.settings.panels
  const opens = !isPanelOpen(name, session)
  const updated = { ...choices, [STORAGE_KEY_BY_PANEL[name]]: opens }
  // `shares` is shown within `capacity`, so opening it opens that panel too.
  if (name === 'shares' && opens) return { ...updated, [STORAGE_KEY_BY_PANEL.capacity]: true }
  if (name !== 'inspector') return updated
  // If the user chooses what the inspector would do by itself, it goes back to opening with each selection.
  const { inspector: _inspector, ...otherChoices } = choices
  return opens === hasContent(name, session) ? otherChoices : updated
}
