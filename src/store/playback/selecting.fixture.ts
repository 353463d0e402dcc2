/** Checks that selecting a row shows what stepping to it shows. */
import { nextInt } from '#base/rng.ts'
import { agentViews } from '#narration/cluster/agents.ts'
import { diagramModelOf } from '#views/diagram/diagram.ts'
import { rowAtHop } from '#views/diagram/relayRows.ts'
import { mainRecordOf } from '#views/moment/selectedRow.ts'
import { resultLines } from '#narration/result/resultText.fixture.ts'
import { stepAt } from '#views/steps/step.ts'
import { suggestionsAt } from '#narration/suggestions/experiments.ts'
import type { App } from '../app.ts'
import { parseSelection, selectionText } from '../links/linkView.ts'
import { cursorAtRecord, type Session, playbackMoment } from '../session/session.ts'
import { momentOf } from './moment.ts'
import { shownCursor, shownMoment } from './selectedRow.ts'
import { searchStart } from './until.ts'

/** The caption, the cluster, the clock, the suggestions, and where Run until starts. */
export function screenOf(session: Session): Record<string, unknown> {
  const moment = momentOf(session, session.words)
  const { result, isSummary, caption, chapter } = moment
  const cursor = shownCursor(session)
  return {
    caption: result ? resultLines(result) : isSummary ? caption : stepAt(moment, session.view.figure, session.words),
    cluster: JSON.stringify(agentViews(shownMoment(session))),
    clock: cursor.at,
    suggestions: chapter && suggestionsAt(shownMoment(session), { chapter, result }, !isSummary, []),
    searchStart: searchStart(session),
  }
}

/** Selects a random row at a random depth, among those at which Next stops. Leaves the session as it was. */
export function problemsOfSelecting({ app }: { readonly app: App }, rng, read = screenOf): string[] {
  const { store, intents, playback } = app
  const before = store.getState()
  const depth = nextInt(rng, -1, 3)
  intents.setView(depth < 1 ? { figure: 'overview' } : { figure: 'sequence', depth })
  const session = store.getState()
  const { trace, scenario, ordinal } = playbackMoment(session)
  const open = momentOf(session, session.words)
  const rows = diagramModelOf(trace, scenario, session.view, session.words)
    .chaptersAt(ordinal)
    .slice(-4)
    .flatMap(({ id }) => {
      // The chapter of a result may follow its app.
      const view = id === open.chapter?.id ? open.view : session.view
      const model = diagramModelOf(trace, scenario, view, session.words)
      const body = model.bodyAt(id, ordinal)
      const from = nextInt(rng, 0, Math.max(0, body.newest))
      return body
        .slice(from, Math.min(from + 5, body.newest + 1))
        .filter((row) => {
          const stop = model.nextStop(row.completeOrdinal - 1)
          return stop?.rowId === row.id && stop.ordinal === row.completeOrdinal
        })
        .map((row) => ({ row: rowAtHop(row, row.completeOrdinal), view, chapterId: id }))
    })
  const { row, view, chapterId } = rows[nextInt(rng, 0, Math.max(0, rows.length - 1))] ?? {}
  const problems: string[] = []
  if (row) {
    const stepped = read({ ...session, view, cursor: cursorAtRecord(trace, row.completeOrdinal) })
    playback.selectRow({ ordinal: mainRecordOf(trace, row), rowId: row.id }, chapterId)
    intents.select({ ...store.getState().selection, showsResult: true })
    if (store.getState().cursor !== before.cursor) problems.push(`Selecting "${row.label}" moves the cursor`)
    // By way of a link, which must keep the selection.
    const selected = read({ ...session, selection: parseSelection(selectionText(store.getState().selection)) })
    for (const part of Object.keys(stepped)) {
      const [expected, actual] = [stepped, selected].map((screen) => JSON.stringify(screen[part]))
      if (actual !== expected) problems.push(`The ${part} of ${row.id} "${row.label}" is ${actual}, not ${expected}`)
    }
  }
  store.setState({ view: before.view, selection: before.selection })
  return problems
}
