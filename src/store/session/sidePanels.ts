/** The panels of the right-hand column. Each is open while it has content, unless the user opened or closed it. */
import type { App } from '../app.ts'
import type { Session } from './session.ts'

/** `capacity` is the cluster panel, `shares` the DRF order of offers. Stored key bindings use these names. */
export const SIDE_PANELS = ['inspector', 'capacity', 'shares'] as const
export type SidePanel = (typeof SIDE_PANELS)[number]

const CHOICE_KEY = { inspector: 'inspector', capacity: 'cluster', shares: 'drf' } as const
/** Keys of the stored choices. The last three have no effect, but earlier releases stored them. */
export const CHOICE_KEYS = [...Object.values(CHOICE_KEY), 'narration', 'capacity', 'shares'] as const

/** The user's choice by panel; a panel without a choice opens automatically. */
export type PanelChoices = Readonly<Partial<Record<(typeof CHOICE_KEYS)[number], boolean>>>

/** Undefined if the user has not opened or closed the panel. */
export function panelChoice(name: SidePanel, { settings }: Session): boolean | undefined {
  return settings.panels[CHOICE_KEY[name]]
}

function hasContent(name: SidePanel, { selection, branches, current, cursor }: Session): boolean {
  if (name === 'inspector') return selection !== null
  const { frameworks = [] } = branches[current]?.scenario ?? {}
  // Frameworks compete once two of them have started.
  return name === 'capacity' || frameworks.filter(({ startAtMs }) => startAtMs <= cursor.at + 1).length > 1
}

export function isPanelOpen(name: SidePanel, session: Session): boolean {
  return panelChoice(name, session) ?? hasContent(name, session)
}

/**
 * Opens or closes a panel at the user's request. Closing an inspector that was opened without a selection does not
 * count as a choice: it still opens automatically for the next selection.
 */
export function togglePanel({ store, intents }: App, name: SidePanel): void {
  const session = store.getState()
  const key = CHOICE_KEY[name]
  const { [key]: choice, ...others } = session.settings.panels
  const open = !isPanelOpen(name, session)
  const staysAutomatic =
    name === 'inspector' && (open ? session.selection !== null : choice === true && !session.selection)
  // The order of offers is part of the cluster column, so opening it opens that column too.
  const column = name === 'shares' && open ? { cluster: true } : {}
  intents.setSettings({ panels: staysAutomatic ? others : { ...others, ...column, [key]: open } })
}
