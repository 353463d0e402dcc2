/**
 * Keyboard commands for the first nine lanes of the sequence diagram. A lane is the column of one component, such as
 * the master. For the third lane, `3` hides or shows it, `Shift+3` shows only it and the lanes it talks to, and `g`
 * followed by `3` selects its latest message.
 *
 * The diagram divides a run into chapters, such as the launch of an app. These commands work on the open chapter.
 */
import type { DiagramBody, DiagramRow, Lane } from '#views/diagram/types.ts'
import type { App } from '../app.ts'
import { rowsOfOpenChapter } from '../session/shownDiagram.ts'
import type { Command } from './command.ts'

const LANE_NUMBERS = [1, 2, 3, 4, 5, 6, 7, 8, 9]
/** Only this many of the newest rows are searched for a lane's messages. */
const RECENT_ROWS = 300

/** `lane` and `solo` count hidden lanes too, so that pressing the same key again finds the same lane. */
const TEMPLATES = [
  { id: 'lane', group: 'view', keyPrefix: '', countsHiddenLanes: true, run: toggleLane },
  { id: 'solo', group: 'view', keyPrefix: 'Shift+', countsHiddenLanes: true, run: toggleSolo },
  { id: 'goLane', group: 'select', keyPrefix: 'g ', countsHiddenLanes: false, run: selectLatestRow },
] as const

export const LANE_COMMANDS: readonly Command[] = LANE_NUMBERS.flatMap((laneNumber) =>
  TEMPLATES.map(({ id, group, keyPrefix, countsHiddenLanes, run }): Command => ({
    id: `${id}${laneNumber}`,
    name: `command.${id}`,
    lane: laneNumber,
    group,
    keys: [`${keyPrefix}code:Digit${laneNumber}`], // `code:` names the physical key, because Shift+3 types no "3".
    when: (app) =>
      showsSequenceDiagram(app) && laneNumber <= (getOpenChapter(app, countsHiddenLanes)?.lanes.length ?? 0),
    run: (app) => {
      const chapter = getOpenChapter(app, countsHiddenLanes)
      const lane = chapter?.lanes[laneNumber - 1]
      if (lane) run(app, lane, chapter)
    },
  })),
)

export const showsSequenceDiagram = ({ store }: App): boolean => store.getState().view.figure === 'sequence'

/** The open chapter's rows and lanes. Null until the first messages exist. */
function getOpenChapter({ store }: App, countsHiddenLanes: boolean): DiagramBody | null {
  const session = store.getState()
  const hidden = countsHiddenLanes ? [] : session.view.hidden
  return rowsOfOpenChapter(session, { hidden })
}

function recentRows(chapter: DiagramBody): readonly DiagramRow[] {
  return chapter.slice(Math.max(0, chapter.count - RECENT_ROWS), chapter.count)
}

function toggleLane({ store, intents }: App, { id }: Lane): void {
  const { hidden } = store.getState().view
  intents.setView({ hidden: hidden.includes(id) ? hidden.filter((other) => other !== id) : [...hidden, id] })
}

/** Hides the lanes that exchange no message with this lane. If exactly those are hidden already, shows all again. */
function toggleSolo({ store, intents }: App, { id }: Lane, chapter: DiagramBody): void {
  const arrows = recentRows(chapter).flatMap((row) => row.hops)
  const partners = new Set(arrows.flatMap(({ from, to }) => (from === id || to === id ? [from, to] : [])))
  const unrelated = chapter.lanes.map((lane) => lane.id).filter((other) => other !== id && !partners.has(other))
  const isSoloAlready = unrelated.join() === store.getState().view.hidden.join()
  intents.setView({ hidden: isSoloAlready ? [] : unrelated })
}

/** Selects the lane's latest message, to which the diagram then scrolls. Without one, selects the lane's component. */
function selectLatestRow({ intents }: App, { id, component }: Lane, chapter: DiagramBody): void {
  const row = recentRows(chapter).findLast(({ hops }) => hops.some(({ from, to }) => from === id || to === id))
  const ordinal = row?.records[0] // The message's index in the run's trace.
  intents.select(
    ordinal === undefined
      ? { kind: 'component', id: component ?? id }
      : { kind: 'record', ordinal, showsDetails: true },
  )
}
