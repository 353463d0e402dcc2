/** Forgets what belongs to one run when another is opened. `replaceBranches` resets the session's own fields. */
import type { App } from '../app.ts'
import { comparisonStore } from '../compare/comparing.ts'
import { RUNNING_CLUSTER_ID } from '../links/builtIn.ts'
import { importPlanStore } from '../links/importPlan.ts'
import { machineChoice } from './machineChoice.ts'
import type { DialogName } from './openPanels.ts'
import { timelineView } from './timelineView.ts'

/** Dialogs about the scenario, a message, an app, a branch or a moment. */
const RUN_DIALOGS: ReadonlySet<DialogName> = new Set([
  'deliver',
  'scale',
  'why',
  'branchName',
  'until',
  'operate',
  'editAction',
  'premise',
])

export function resetRunState({ highlight, panels, playback, store, intents }: App): void {
  const { base, view, embed } = store.getState()
  // Other built-in scenarios are written for the Overview.
  if (base === RUNNING_CLUSTER_ID) intents.setView({ figure: 'overview', isFlow: true })
  else if (base !== null && view.isFlow && !embed) intents.setView({ isFlow: false })
  highlight.clear()
  comparisonStore.setState({ side: 'left', seeksOutcome: false, selection: null, origin: null })
  importPlanStore.setState(importPlanStore.getInitialState())
  machineChoice.setState(machineChoice.getInitialState())
  timelineView.setState({ zoom: null, chosen: {} })
  playback.status.setState(playback.status.getInitialState())
  panels.setState(({ dialog }) => ({
    menu: null,
    columnTab: null,
    dialog: dialog && RUN_DIALOGS.has(dialog.name) ? null : dialog,
  }))
}
