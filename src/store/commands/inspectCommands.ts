/**
 * Keyboard and palette commands for inspecting a run: markers (bookmarks), the allocator's decisions, running until a
 * condition holds, and the dock, a panel that shows a table of messages (`transcript`) or a state chart (`machine`).
 */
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
import { columnTabOf, isPanelOpen, showColumnTab } from '../session/sidePanels.ts'
import { shownCursor } from '../playback/selectedRow.ts'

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

/** Hides the allocator's decisions if they are visible. Otherwise shows them, in their tab. */
function toggleDecisions(app: App): void {
  const session = app.store.getState()
  const isTabShown =
    columnTabOf(app.panels.getState().columnTab, session) === 'shares' && isPanelOpen('capacity', session)
  if (isTabShown && decisionsShownStore.getState()) return decisionsShownStore.setState(false)
  showColumnTab(app, 'shares', 'high')
  decisionsShownStore.setState(true)
}

/** The dock is not available while two runs are compared. */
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
        intents.setMarkers(withMarker(currentBranch(session), shownCursor(session)))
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
