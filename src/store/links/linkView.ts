/**
 * Converts between the page's view options and the view keys of a link. Defaults are left out of links.
 * - `figure`, which links call `view`, is the kind of diagram: `overview`, `sequence` or `concept`;
 * - `depth` is the sequence diagram's level of detail, 1 to 3, and `hidden` lists its hidden lanes;
 * - `follow` says whose messages it shows: those of one app instance, or all.
 */
import { DEFAULT_VIEW, type Figure, FIGURES, type Follow, type ViewOptions } from '#derive/view.ts'
import type { LinkView, DecodedLink } from '#model/link/types.ts'
import { markersOf, markersText } from '../session/markers.ts'
import type { Selection, Session } from '../session/session.ts'

/** `ev:37` selects the event (trace record) with index 37, and `of:master` a component. */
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
    // Only the depths above 1 follow a single instance by default.
    ...(view.follow?.kind === 'all' && view.depth > 1 ? { follow: 'all' } : {}),
    ...(selected === undefined ? {} : { selection: selected }),
    ...(view.hidden.length === 0 ? {} : { hidden: view.hidden }),
    ...(marked === '' ? {} : { markers: marked }),
  }
}

/** Whether a link has a key that implies the figure `sequence`. A `briefing` is the sender's note about the run. */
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
  link: DecodedLink,
  preferred: Figure,
): Pick<ViewOptions, 'depth' | 'follow' | 'hidden' | 'figure'> {
  const { view: figureName, depth = DEFAULT_VIEW.depth, hidden = [] } = link.view
  const figure = FIGURES.find((name) => name === figureName) ?? (isDetailed(link) ? 'sequence' : preferred)
  return { depth, follow: followFromLink(link.view), hidden, figure }
}
