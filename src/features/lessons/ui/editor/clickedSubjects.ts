/** Translates what a lesson's author has clicked or selected into a subject: the thing that the lesson highlights. */
import type { Words } from '#content/locales/words.ts'
import type { DiagramBody } from '#views/diagram/types.ts'
import { diagramModelOf } from '#views/diagram/diagram.ts'
import { flowSheetOf } from '#views/flow/sheet.ts'
import { rowAt } from '#views/subjects/lessonSubject.ts'
import type { Subject } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import { selectedRowIndex } from '#store/playback/flowMoves.ts'
import { momentOf } from '#store/playback/moment.ts'
import { sessionAsShown } from '#store/playback/selectedRow.ts'
import { showsFlow } from '#store/session/flow.ts'
import { currentBranch, selectsMoment, type Session } from '#store/session/session.ts'
import { displayedRun } from '../lessons/markSubject.ts'

/** The task, agent, app or component that was selected at the cursor. A framework is shown by its DRF share. */
export function selectedSubject({ store, highlight }: App): Subject | null {
  const { selection, cursor } = store.getState()
  const { task, agent, owner, ordinal } = highlight.getState()
  if (selection?.kind === 'component') return { kind: 'lane', id: selection.id }
  if (ordinal !== cursor.ordinal) return null
  if (task !== null) return { kind: 'task', id: task }
  if (agent !== null) return { kind: 'agent', id: agent }
  return owner && (owner.app === null ? { kind: 'share', id: owner.framework } : { kind: 'app', id: owner.app })
}

/** The selected row of the diagram, or the last row of the selected chapter. */
export function selectedRowSubject(session: Session, words: Words): Subject | null {
  if (!selectsMoment(session.selection)) return null
  if (showsFlow(session)) {
    const ordinal = flowSheetOf(currentBranch(session)).rows[selectedRowIndex(session)]?.records[0]
    return ordinal === undefined ? null : { kind: 'row', ordinal }
  }
  const { now, view, chapter, row } = momentOf(session, words)
  if (!chapter || !row) return null
  const rows = diagramModelOf(now.trace, now.scenario, view, words).bodyAt(chapter.id, now.ordinal)
  return rowSubject(rows, row.id, row.records)
}

/** A lesson names a row by one of its records. Rows can share records, so we prefer one that leads back to this row. */
function rowSubject(rows: DiagramBody, rowId: string | undefined, records: readonly number[]): Subject | null {
  const ordinal = records.findLast((record) => rowAt(rows, rows.indexOf(record))?.id === rowId) ?? records.at(-1)
  return ordinal === undefined ? null : { kind: 'row', ordinal }
}

/** The track at a viewport y. Found by position, because an overlay receives the timeline's pointer events. */
function trackAt(y: number): Subject | null {
  const row = [...document.querySelectorAll<SVGElement>('[data-timeline] [data-track]')].find((one) => {
    const { top, bottom } = one.getBoundingClientRect()
    return top <= y && y <= bottom
  })
  const { track, kind = '' } = row?.dataset ?? {}
  // A lesson cannot name the track of one instance, the sum of the remaining apps, or the heading of a compared run.
  const isPickable = !['instance', 'rest', 'side'].includes(kind)
  return track && isPickable ? { kind: 'track', id: track } : null
}

/** A task, a box, an app or a row of Flow. `valueOf` reads an attribute of the clicked element or one around it. */
function flowSubject(valueOf: (name: string) => string | undefined): Subject | null {
  const [task, host, box, app, records] = ['task', 'host', 'head', 'app', 'records'].map((name) =>
    valueOf(`data-${name}`),
  )
  if (task) return { kind: 'task', id: task }
  if (box) return { kind: host ? 'agent' : 'lane', id: box }
  if (app) return { kind: 'app', id: app }
  return records ? { kind: 'row', ordinal: Number.parseInt(records) } : null
}

/** The subject for a click on a row, a lane's head, a DRF share, a machine or its state, or a track at viewport `y`. */
export function clickedSubject(session: Session, words: Words, target: Element, y: number | null): Subject | null {
  const valueOf = (name: string): string | undefined => target.closest(`[${name}]`)?.getAttribute(name) ?? undefined
  const [share, lane, machine, state] = ['data-share', 'data-lane', 'data-machine', 'data-chart-state'].map(valueOf)
  if (share) return { kind: 'share', id: share }
  if (target.closest('[data-flow], [data-flow-apps]')) return flowSubject(valueOf)
  if (target.closest('main [data-chapter] [data-row]')) {
    const { model, cursor } = displayedRun(sessionAsShown(session), words)
    const records = (valueOf('data-records') ?? '').split(' ').filter(Boolean).map(Number)
    // The diagram also has the rows after the part's moment, which learners will not see.
    const past = records.filter((record) => record <= cursor)
    if (past.length === 0) return null
    return rowSubject(model.bodyAt(valueOf('data-chapter') ?? '', cursor), valueOf('data-row'), past)
  }
  if (target.closest('[data-machine-group]')) return { kind: 'machines', id: valueOf('data-machine-row') ?? '*' }
  // Buttons expand a lane or a group of states.
  if (target.closest('button')) return null
  if (lane) return { kind: 'lane', id: lane }
  if (machine && state) return { kind: 'chart', id: machine, state }
  const isOnTrack = target.closest('[data-timeline]') && !target.closest('li, [role]') // Not a head, or the slider.
  return isOnTrack && y !== null ? trackAt(y) : null
}
