/** Commands that move the cursor and the selection. */
import { diagramModel, type DiagramModel } from '#derive/diagram/model.ts'
import { RECORD } from '#model/trace/records.ts'
import type { App } from '../app.ts'
import { type Command, hasRun, inGroup } from './command.ts'
import { causeOf, effectOf, headOf, neighbourOf, shownIn } from '../playback/follow.ts'
import { currentBranch, type Cursor, type Session } from '../session/session.ts'
import { startAgain } from '../session/startAgain.ts'

const SLOWEST = 1 / 16
const FASTEST = 16

/** The diagram model of the current run. */
export function modelOf(session: Session): DiagramModel {
  const { trace, scenario } = currentBranch(session)
  return diagramModel(trace, scenario, session.view)
}

function selectedOrdinal({ store }: App): number {
  const { selection } = store.getState()
  return selection?.kind === 'record' ? selection.ordinal : -1
}

function choose({ intents }: App, ordinal: number): void {
  if (ordinal >= 0) intents.select({ kind: 'record', ordinal })
}

/**
 * Selects the next or previous message on the selected message's lane; without a selection, the last message before the
 * cursor. Messages after the cursor are not drawn yet and cannot be selected.
 */
function along(app: App, by: 1 | -1): void {
  const session = app.store.getState()
  const from = selectedOrdinal(app)
  const model = modelOf(session)
  const found = from >= 0 ? neighbourOf(model, from, by) : neighbourOf(model, session.cursor.ordinal + 1, -1)
  if (found <= session.cursor.ordinal) choose(app, found)
}

function follow(app: App, where: 'cause' | 'effect'): void {
  const session = app.store.getState()
  const { trace } = currentBranch(session)
  const from = selectedOrdinal(app)
  if (from < 0 || from >= trace.count) return
  const shown = shownIn(modelOf(session))
  const found = where === 'cause' ? causeOf(trace, from, shown) : effectOf(trace, from, shown)
  // If the effect is after the cursor, the cursor moves to it.
  if (found > session.cursor.ordinal) {
    app.intents.setPlaying(false)
    app.intents.seek({ ordinal: found, at: trace.at[found] as number })
  }
  choose(app, found)
}

const isSelected = (app: App): boolean => selectedOrdinal(app) >= 0
/**
 * Moves the cursor to the arrival of the selected message; if it is already there, zooms to the span from sending to
 * arrival.
 */
function focus({ store, playback }: App): void {
  const session = store.getState()
  const { trace } = currentBranch(session)
  const { selection, cursor } = session
  if (selection?.kind !== 'record') return
  const head = headOf(trace, selection.ordinal)
  const fate = trace.type[head] === RECORD.sent ? (trace.fate[head] as number) : head
  const end = fate < 0 ? head : fate
  if (cursor.ordinal !== end) return playback.land(end)
  const place = (ordinal: number): Cursor => ({ ordinal, at: trace.at[ordinal] as number })
  if (end > head) playback.lens?.show(place(head), place(end))
}

export const PLAY_COMMANDS: readonly Command[] = [
  ...inGroup('play', {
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
      when: ({ store }) => store.getState().speed > SLOWEST,
      run: ({ intents, store }) => intents.setSpeed(store.getState().speed / 2),
    },
    faster: {
      keys: [']', 'Shift+ArrowUp'],
      when: ({ store }) => store.getState().speed < FASTEST,
      run: ({ intents, store }) => intents.setSpeed(store.getState().speed * 2),
    },
    normalSpeed: { keys: ['\\'], run: ({ intents }) => intents.setSpeed(1) },
    goOn: { when: runEnded, run: ({ intents }) => intents.goOn() },
  }),
  ...inGroup('select', {
    selectNext: { keys: ['ArrowDown', 'j'], when: hasRun, run: (app) => along(app, 1) },
    selectPrevious: { keys: ['ArrowUp', 'k'], when: hasRun, run: (app) => along(app, -1) },
    effect: { keys: ['l'], when: isSelected, run: (app) => follow(app, 'effect') },
    cause: { keys: ['h'], when: isSelected, run: (app) => follow(app, 'cause') },
    focus: { keys: ['f'], when: isSelected, run: focus },
  }),
]

/** Whether the run ended at its scenario's end time and can be extended. */
export function runEnded({ store }: App): boolean {
  const session = store.getState()
  return session.order.length > 0 && currentBranch(session).halted === 'until'
}
