/** Converts between the page's view and the view part of a link. */
import { DEFAULT_VIEW, type Figure, FIGURES, type Follow, type ViewOptions } from '#derive/view.ts'
import type { LinkView, DecodedLink } from '#model/link/types.ts'
import { markersOf, markersText } from '../session/markers.ts'
import type { Selection, Session } from '../session/session.ts'

export function selectionText(selection: Selection | null): string | undefined {
  if (selection === null) return undefined
  return selection.kind === 'record' ? `ev:${selection.ordinal}` : `of:${selection.id}`
}

export function parseSelection(text: string | undefined): Selection | null {
  const match = /^(ev|of):(.+)$/.exec(text ?? '')
  if (!match) return null
  const [, kind, rest = ''] = match
  if (kind === 'of') return { kind: 'component', id: rest }
  return /^\d{1,9}$/.test(rest) ? { kind: 'record', ordinal: Number(rest) } : null
}

export function linkViewOf(session: Session): LinkView {
  const { view, selection, settings, lang } = session
  const selected = selectionText(selection)
  const marked = markersText(markersOf(session))
  return {
    ...(view.depth === DEFAULT_VIEW.depth ? {} : { depth: view.depth }),
    ...(settings.lang === null ? {} : { lang }),
    // A link with a moment opens `sequence` without naming that view.
    ...(view.figure === 'sequence' && session.cursor.ordinal >= 0 ? {} : { view: view.figure }),
    ...(view.follow?.kind === 'all' && view.depth > 1 ? { follow: 'all' } : {}),
    ...(selected === undefined ? {} : { selection: selected }),
    ...(view.hidden.length === 0 ? {} : { hidden: view.hidden }),
    ...(marked === '' ? {} : { markers: marked }),
  }
}

/** Whether a link has a key that implies the view `sequence`: a moment, a depth, lanes, a selection, a comparison. */
function isDetailed({ view, position, compared, briefing }: DecodedLink): boolean {
  const parts = [position, compared, briefing, view.depth, view.timeScale, view.hidden, view.selection, view.markers]
  return parts.some((part) => part !== undefined && part !== null)
}

/** A link stores only `follow=all`. A single followed instance is derived from the link's position instead. */
export function followFromLink({ follow }: LinkView): Follow | null {
  return follow === 'all' ? { kind: 'all' } : null
}

/** The view of a link, completed with defaults; invalid values are ignored. */
export function viewFromLink(
  opened: DecodedLink,
  preferred: Figure,
): Pick<ViewOptions, 'depth' | 'follow' | 'hidden' | 'figure'> {
  const link = opened.view
  const figure = FIGURES.find((name) => name === link.view) ?? (isDetailed(opened) ? 'sequence' : preferred)
  return { depth: link.depth ?? DEFAULT_VIEW.depth, follow: followFromLink(link), hidden: link.hidden ?? [], figure }
}
