/** Keyboard and palette commands that change the simulated cluster, and that manage branches (variants of the run). */
import type { App } from '../app.ts'
import { type Command, hasRun, defineCommands, dialogOpener } from './command.ts'
import { deliveryOf, type Delivery } from '../session/delivery.ts'
import { currentBranch } from '../session/session.ts'
import { canUndoOrRedo } from '../session/undo.ts'
import { type ContextMenuState, openDialog } from '../session/openPanels.ts'
import { openSubmitForm, submittableKinds } from '../session/work.ts'

function openFaultMenu({ panels, store }: App): void {
  const { selection } = store.getState()
  const menuPosition = { x: Math.round(globalThis.innerWidth / 2), y: Math.round(globalThis.innerHeight / 3) }
  const openMenu = (what: ContextMenuState['what']): void => panels.setState({ menu: { what, ...menuPosition } })
  // In a presentation, the selection is only the step that is being explained.
  if (panels.getState().presenting) openMenu({ kind: 'faults' })
  else if (selection?.kind === 'record') openMenu({ kind: 'message', ordinal: selection.ordinal })
  else openMenu(selection?.kind === 'component' ? { kind: 'lane', id: selection.id } : { kind: 'faults' })
}

/** The selected message, whose arrival time the user can change. Its `sent` is the index of its trace record. */
function selectedDelivery({ store }: App): Delivery | null {
  const session = store.getState()
  const { selection } = session
  return selection?.kind === 'record' ? deliveryOf(currentBranch(session).trace, selection.ordinal) : null
}

export const ACT_COMMANDS: readonly Command[] = [
  ...defineCommands('act', {
    submit: {
      keys: ['n'],
      when: hasRun,
      run: ({ panels, store }) => openSubmitForm(panels, submittableKinds(currentBranch(store.getState()).scenario)[0]),
    },
    faults: { keys: ['x'], run: openFaultMenu },
    operate: { when: hasRun, run: dialogOpener('operate') }, // Lists all actions.
    deliver: {
      keys: ['L'],
      when: (app) => selectedDelivery(app) !== null,
      run: (app) => openDialog(app.panels, 'deliver', String(selectedDelivery(app)?.sent)),
    },
    why: { keys: ['u'], when: hasRun, run: dialogOpener('why') }, // Explains why an app waits.
    branch: {
      keys: ['b'],
      when: hasRun,
      run: ({ intents, store, playback }) => {
        playback.rewindToSelection()
        intents.branchHere(`@ ${(store.getState().cursor.at / 1000).toFixed(3)} s`)
      },
    },
    renameBranch: { when: hasRun, run: dialogOpener('branchName') },
    closeBranch: {
      when: ({ store }) => store.getState().branchIds.length > 1,
      run: ({ intents, store }) => intents.closeBranch(store.getState().current),
    },
    undo: {
      keys: ['Mod+z'],
      when: ({ store }) => canUndoOrRedo(store.getState(), 'undo'),
      run: ({ intents }) => intents.undo(),
    },
    redo: {
      keys: ['Mod+Shift+z'],
      when: ({ store }) => canUndoOrRedo(store.getState(), 'redo'),
      run: ({ intents }) => intents.redo(),
    },
  }),
  ...defineCommands('page', {
    restartWorker: { run: ({ client }) => client.restart() },
  }),
]
