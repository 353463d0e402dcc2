/** Commands for markers, for the panel beside the diagram, and for running until a condition holds. */
import { toggleBeside } from '../session/lowerPanel.ts'
import type { App } from '../app.ts'
import { type Command, hasRun, inGroup, opens } from './command.ts'
import { isSingleRun } from './compareCommands.ts'
import { markerHere, markersOf, momentOf, neighbour, without, withMarker } from '../session/markers.ts'
import { currentBranch, type Marker } from '../session/session.ts'
import { decisionsShown } from '../session/decisionsShown.ts'
import { isPanelOpen, togglePanel } from '../session/sidePanels.ts'

/** Moves the cursor to a marker. */
export function goToMarker({ store, intents }: App, marker: Marker): void {
  intents.setPlaying(false)
  intents.seek(momentOf(currentBranch(store.getState()).trace, marker))
}

/** Goes to the next (1) or previous (-1) marker. */
function jump(by: 1 | -1): Pick<Command, 'when' | 'run'> {
  const run = (app: App): void => {
    const marker = neighbour(app.store.getState(), by)
    if (marker) goToMarker(app, marker)
  }
  return { when: ({ store }) => neighbour(store.getState(), by) !== null, run }
}

const DECISION_PANELS = ['capacity', 'shares'] as const

function toggleDecisions(app: App): void {
  const isOpen = DECISION_PANELS.every((name) => isPanelOpen(name, app.store.getState()))
  for (const name of DECISION_PANELS) if (!isPanelOpen(name, app.store.getState())) togglePanel(app, name)
  decisionsShown.setState((isShown) => !isOpen || !isShown)
  if (decisionsShown.getState()) app.panels.setState({ sheet: { tab: 'cluster', size: 'high' } })
}

const hasSingleRun = (app: App): boolean => hasRun(app) && isSingleRun(app)

export const SEE_COMMANDS: readonly Command[] = [
  ...inGroup('view', {
    transcript: { keys: ['T'], when: hasSingleRun, run: () => toggleBeside('transcript') },
    machine: { keys: ['M'], when: hasSingleRun, run: () => toggleBeside('machine') },
    allocation: { keys: ['G'], when: hasRun, run: toggleDecisions },
  }),
  ...inGroup('play', {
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
      when: ({ store }) => markerHere(store.getState()) !== null,
      run: ({ store, intents }) => {
        const session = store.getState()
        intents.setMarkers(without(markersOf(session), session.cursor.ordinal))
      },
    },
    nextMarker: { keys: ['N'], ...jump(1) },
    previousMarker: { keys: ['B'], ...jump(-1) },
    markers: { when: hasRun, run: opens('markers') },
    until: { keys: ['r'], when: hasRun, run: opens('until') },
  }),
]
