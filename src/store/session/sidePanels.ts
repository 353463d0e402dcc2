/**
 * Panels of the lab that open automatically when they have content. Each opens automatically once in a scenario; a
 * panel that the user opened or closed stays that way.
 */
import type { App } from '../app.ts'
import type { OpenPanels } from './openPanels.ts'
import type { Session } from './session.ts'

/** `capacity` is the cluster column and `shares` its DRF sections; settings and commands are stored by these names. */
export const SIDE_PANELS = ['narration', 'inspector', 'capacity', 'shares'] as const
export type SidePanel = (typeof SIDE_PANELS)[number]

/** In the Overview these panels have choices of their own, so that closing one beside the diagram does not hide it there. */
const IN_OVERVIEW = { capacity: 'cluster', shares: 'drf' } as const
export const CHOICE_KEYS = [...SIDE_PANELS, ...Object.values(IN_OVERVIEW)]
type ChoiceKey = (typeof CHOICE_KEYS)[number]

/** The user's choice by panel; a panel without a choice opens automatically. */
export type PanelChoices = Readonly<Partial<Record<ChoiceKey, boolean>>>

type Chosen = Pick<Session, 'selection' | 'settings' | 'view'>

function choiceKey(name: SidePanel, { view }: Chosen): ChoiceKey {
  return view.figure === 'overview' && (name === 'capacity' || name === 'shares') ? IN_OVERVIEW[name] : name
}

/** Undefined if the user has not opened or closed the panel. */
export function panelChoice(name: SidePanel, session: Chosen): boolean | undefined {
  return session.settings.panels[choiceKey(name, session)]
}

/** The inspector is open while something is selected; the cluster beside the Overview, and with the shares in it. */
function opensItself(name: SidePanel, session: Chosen, panels: Pick<OpenPanels, 'opened'>): boolean {
  if (name === 'inspector') return session.selection !== null
  if (name === 'capacity' && (session.view.figure === 'overview' || isPanelOpen('shares', session, panels))) return true
  return panels.opened.includes(name)
}

export function isPanelOpen(name: SidePanel, session: Chosen, panels: Pick<OpenPanels, 'opened'>): boolean {
  return panelChoice(name, session) ?? opensItself(name, session, panels)
}

/** Opens a panel that has new content, unless the user closed it. */
export function openItself({ panels }: App, name: SidePanel): void {
  const { opened } = panels.getState()
  if (!opened.includes(name)) panels.setState({ opened: [...opened, name] })
}

/**
 * Opens or closes a panel at the user's request. Closing an inspector that was opened without a selection does not
 * count as a choice: it still opens automatically for the next selection.
 */
export function togglePanel({ store, panels, intents }: App, name: SidePanel): void {
  const session = store.getState()
  const key = choiceKey(name, session)
  const { [key]: choice, ...others } = session.settings.panels
  const open = !isPanelOpen(name, session, panels.getState())
  const follows = name === 'inspector' && (open ? session.selection !== null : choice === true && !session.selection)
  intents.setSettings({ panels: follows ? others : { ...others, [key]: open } })
}
