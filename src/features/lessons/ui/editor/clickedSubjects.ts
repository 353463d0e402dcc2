/** Translates what a lesson's author has clicked or selected into a subject: the thing that the lesson highlights. */
import { type DisplayedRun, rowAt } from '#derive/subjects/lessonSubject.ts'
import type { Subject } from '#model/lesson/document.ts'
import type { Highlight } from '#store/session/highlight.ts'
import type { Selection } from '#store/session/session.ts'

/** An `owner` is an app, or a framework as a whole, which a lesson shows by its DRF share. */
export function highlightedSubject({ task, agent, owner }: Highlight): Subject | null {
  if (task !== null) return { kind: 'task', id: task }
  if (agent !== null) return { kind: 'agent', id: agent }
  return owner && (owner.app === null ? { kind: 'share', id: owner.framework } : { kind: 'app', id: owner.app })
}

/** The track at a viewport y. Found by position, because an overlay receives the timeline's pointer events. */
export function trackAt(y: number): Subject | null {
  const row = [...document.querySelectorAll<SVGElement>('[data-timeline] [data-track]')].find((one) => {
    const { top, bottom } = one.getBoundingClientRect()
    return top <= y && y <= bottom
  })
  const { track, kind = '' } = row?.dataset ?? {}
  // A lesson cannot name the track of one instance, the sum of the remaining apps, or the heading of a compared run.
  const isPickable = !['instance', 'rest', 'side'].includes(kind)
  return track && isPickable ? { kind: 'track', id: track } : null
}

/** The subject for a click on a framework's DRF share, the head of a diagram lane, or a state in a chart. */
export function clickedSubject(target: Element): Subject | null {
  const valueOf = (name: string): string | undefined => target.closest(`[${name}]`)?.getAttribute(name) ?? undefined
  const [share, machine, state] = ['data-share', 'data-machine', 'data-chart-state'].map(valueOf)
  if (share) return { kind: 'share', id: share }
  const lane = valueOf('data-lane')
  if (lane && !target.closest('button')) return { kind: 'lane', id: lane }
  // A group of states is a button: clicking it expands the group and picks nothing.
  return machine && state && !target.closest('button') ? { kind: 'chart', id: machine, state } : null
}

export function selectedSubject(selection: Selection | null): Subject | null {
  if (selection?.kind !== 'record' && selection?.kind !== 'component') return null
  return selection.kind === 'record' ? { kind: 'row', ordinal: selection.ordinal } : { kind: 'lane', id: selection.id }
}

/** The subject for a row of the sequence diagram, and the index of the trace record that completes the row. */
export function rowSubject({ model: diagram, cursor }: DisplayedRun, element: Element) {
  const records = (element.getAttribute('data-records') ?? '').split(' ').filter(Boolean).map(Number)
  const chapterId = element.closest('[data-chapter]')?.getAttribute('data-chapter') ?? ''
  const rows = diagram.bodyAt(chapterId, cursor)
  const rowOf = (record: number) => rowAt(rows, rows.indexOf(record))
  // A lesson names a row by one of its records. Rows can share records, so prefer one that leads back to this row.
  const ordinal = records.findLast((record) => rowOf(record)?.id === element.getAttribute('data-row')) ?? records.at(-1)
  return ordinal === undefined
    ? null
    : { subject: { kind: 'row', ordinal } as const, stop: rowOf(ordinal)?.completeOrdinal }
}
