/** Keyboard and palette commands for playback and selection. An ordinal is a trace record's index, or -1. */
import { RECORD } from '#model/trace/records.ts'
import type { App } from '../app.ts'
import { type Command, hasRun, defineCommands } from './command.ts'
import { findShownCause, findShownEffect } from '../playback/causeAndEffect.ts'
import { currentBranch, cursorAtRecord } from '../session/session.ts'
import { diagramModuleIfLoaded } from '../session/diagramCode.ts'
import { startAgain } from '../session/startAgain.ts'
import { MAX_SPEED, MIN_SPEED } from '../session/intents.ts'

function selectedOrdinal({ store }: App): number {
  const { selection } = store.getState()
  return selection?.kind === 'record' ? selection.ordinal : -1
}

function selectRecord({ intents }: App, ordinal: number): void {
  if (ordinal >= 0) intents.select({ kind: 'record', ordinal })
}

/** Selects the diagram's row below or above the selected one; without a selection, the newest row. */
function selectNeighbour(app: App, by: 1 | -1): void {
  const shownRows = diagramModuleIfLoaded()?.rowsOfOpenChapter(app.store.getState())
  if (!shownRows) return
  const selectedRow = shownRows.indexOf(selectedOrdinal(app)) // -1 if no row shows the record.
  const startRow = selectedRow < 0 ? shownRows.newest : selectedRow + by
  const direction = selectedRow < 0 ? -1 : by
  for (let index = startRow; index >= 0 && index < shownRows.count; index += direction) {
    const [row] = shownRows.slice(index, index + 1)
    // Folds (collapsed repetitions) and rows without a record cannot be selected.
    const record = row?.fold ? undefined : row?.records[0]
    if (record !== undefined) return selectRecord(app, record)
  }
}

function selectCauseOrEffect(app: App, which: 'cause' | 'effect'): void {
  const session = app.store.getState()
  const { trace } = currentBranch(session)
  const selected = selectedOrdinal(app)
  if (selected < 0 || selected >= trace.count) return
  const hasRow = diagramModuleIfLoaded()?.makeHasRowPredicate(session)
  const found = which === 'cause' ? findShownCause(trace, selected, hasRow) : findShownEffect(trace, selected, hasRow)
  // If the effect is after the cursor, the cursor moves to it.
  if (found > session.cursor.ordinal) app.playback.pauseAt(cursorAtRecord(trace, found))
  selectRecord(app, found)
}

const hasSelectedRecord = (app: App): boolean => selectedOrdinal(app) >= 0

/** Moves the cursor to the arrival of the selected message, or else to the selected record itself. */
function goToArrival(app: App): void {
  const { trace } = currentBranch(app.store.getState())
  const sent = trace.sentRecordOf(selectedOrdinal(app))
  const arrivalOrLoss = trace.type[sent] === RECORD.sent ? (trace.outcomeOrdinal[sent] as number) : sent
  app.playback.jumpToRecord(arrivalOrLoss < 0 ? sent : arrivalOrLoss)
}

/** Users' key bindings are stored under these ids. A "beat" is a launch step, such as the offer. */
export const PLAY_COMMANDS: readonly Command[] = [
  ...defineCommands('play', {
    play: {
      keys: ['Space', '.'],
      when: hasRun,
      run: ({ intents, store, playback }) => {
        const { playing } = store.getState()
        if (!playing) playback.rewindAtEnd()
        intents.setPlaying(!playing)
      },
    },
    step: { keys: ['ArrowRight'], when: hasRun, run: ({ playback }) => playback.step(1) },
    back: { keys: ['ArrowLeft'], when: hasRun, run: ({ playback }) => playback.step(-1) },
    replay: { when: hasRun, run: ({ playback }) => playback.replay() },
    startAgain: { when: hasRun, run: startAgain },
    nextBeat: {
      keys: ['Shift+ArrowRight', 'PageDown'],
      when: hasRun,
      run: (app) => app.playback.playLaunchStep(app.reducedMotion()),
    },
    previousBeat: {
      keys: ['Shift+ArrowLeft', 'PageUp'],
      when: hasRun,
      run: ({ playback }) => playback.previousLaunchStep(),
    },
    toStart: { keys: ['Home'], when: hasRun, run: ({ playback }) => playback.toStart() },
    toEnd: { keys: ['End'], when: hasRun, run: ({ playback }) => playback.toEnd() },
    slower: {
      keys: ['[', 'Shift+ArrowDown'],
      when: ({ store }) => store.getState().speed > MIN_SPEED,
      run: ({ intents, store }) => intents.setSpeed(store.getState().speed / 2),
    },
    faster: {
      keys: [']', 'Shift+ArrowUp'],
      when: ({ store }) => store.getState().speed < MAX_SPEED,
      run: ({ intents, store }) => intents.setSpeed(store.getState().speed * 2),
    },
    normalSpeed: { keys: ['\\'], run: ({ intents }) => intents.setSpeed(1) },
    goOn: { when: runEnded, run: ({ intents }) => intents.extendRun() },
  }),
  ...defineCommands('select', {
    selectNext: { keys: ['ArrowDown', 'j'], when: hasRun, run: (app) => selectNeighbour(app, 1) },
    selectPrevious: { keys: ['ArrowUp', 'k'], when: hasRun, run: (app) => selectNeighbour(app, -1) },
    effect: { keys: ['l'], when: hasSelectedRecord, run: (app) => selectCauseOrEffect(app, 'effect') },
    cause: { keys: ['h'], when: hasSelectedRecord, run: (app) => selectCauseOrEffect(app, 'cause') },
    focus: { keys: ['f'], when: hasSelectedRecord, run: goToArrival },
  }),
]

/** Whether the run ended at its scenario's end time and can be extended. */
export function runEnded({ store }: App): boolean {
  const session = store.getState()
  return session.branchIds.length > 0 && currentBranch(session).halted === 'until'
}
