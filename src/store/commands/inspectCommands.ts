/** Commands for markers (bookmarks), for the panel beside the diagram, and for running until a condition holds. */
import { toggleDockTab } from '../session/dock.ts'
import type { App } from '../app.ts'
import { type Command, hasRun, defineCommands, dialogOpener } from './command.ts'
import { isSingleRun } from './compareCommands.ts'
import {
  markerAtCursor,
  markersOf,
  cursorOfMarker,
  adjacentMarker,
  withoutMarker,
  withMarker,
} from '../session/markers.ts'
import { currentBranch, type Marker } from '../session/session.ts'
import { decisionsShownStore } from '../session/decisionsShown.ts'
import { isPanelOpen, togglePanel } from '../session/sidePanels.ts'

/** Moves the cursor to a marker. */
export function goToMarker({ store, playback }: App, marker: Marker): void {
  playback.pauseAt(cursorOfMarker(currentBranch(store.getState()).trace, marker))
}

/** Goes to the next (1) or previous (-1) marker. */
function markerJumpCommand(direction: 1 | -1): Pick<Command, 'when' | 'run'> {
  const run = (app: App): void => {
    const marker = adjacentMarker(app.store.getState(), direction)
    if (marker) goToMarker(app, marker)
  }
  return { when: ({ store }) => adjacentMarker(store.getState(), direction) !== null, run }
}

const DECISION_PANELS = ['capacity', 'shares'] as const

/** Shows or hides the allocator's decisions, and opens the cluster and DRF panels that contain them. */
function toggleDecisions(app: App): void {
  const werePanelsOpen = DECISION_PANELS.every((name) => isPanelOpen(name, app.store.getState()))
  for (const name of DECISION_PANELS) if (!isPanelOpen(name, app.store.getState())) togglePanel(app, name)
  decisionsShownStore.setState((isShown) => !werePanelsOpen || !isShown)
  if (decisionsShownStore.getState()) app.panels.setState({ sheet: { tab: 'cluster', size: 'high' } })
}

const hasSingleRun = (app: App): boolean => hasRun(app) && isSingleRun(app)

export const INSPECT_COMMANDS: readonly Command[] = [
  ...defineCommands('view', {
    transcript: { keys: ['T'], when: hasSingleRun, run: () => toggleDockTab('transcript') },
    machine: { keys: ['M'], when: hasSingleRun, run: () => toggleDockTab('machine') },
    allocation: { keys: ['G'], when: hasRun, run: toggleDecisions },
  }),
  ...defineCommands('play', {
    mark: {
      keys: ['m'],
      when: hasRun,
      run: ({ store, intents }) => {
        const session = store.getState()
        intents.setMarkers(withMarker(currentBranch(session), session.cursor))
      },
    },
    unmark: {
      keys: ['Delete'],
      when: ({ store }) => markerAtCursor(store.getState()) !== null,
      run: ({ store, intents }) => {
        const session = store.getState()
        const marker = markerAtCursor(session)
        if (marker) intents.setMarkers(withoutMarker(markersOf(session), marker.ordinal))
      },
    },
    nextMarker: { keys: ['N'], ...markerJumpCommand(1) },
    previousMarker: { keys: ['B'], ...markerJumpCommand(-1) },
    markers: { when: hasRun, run: dialogOpener('markers') },
    until: { keys: ['r'], when: hasRun, run: dialogOpener('until') },
  }),
]
