/**
 * Converts between what the page shows and the `LinkView` of a shared link. The diagram's options are:
 * - `figure`: the kind of diagram: `overview` or `sequence`. A link's key is `view`.
 * - `depth`: the sequence diagram's level of detail, 1 to 3. `hidden` lists its hidden lanes.
 * - `follow`: whether it shows the messages of one app instance, or all messages.
 *
 * The `Session` is the page's state, and markers are the user's bookmarks in the run.
 */
import {
  DEFAULT_VIEW,
  type Follow,
  nameOfView,
  type ViewName,
  viewNamed,
  type ViewOptions,
} from '#facts/settings/view.ts'
import type { LinkView, DecodedLink } from '#model/link/types.ts'
import { markersOf, markersText } from '../session/markers.ts'
import { openBoxText, shownBox } from '../session/openBox.ts'
import type { Selection, Session, WhatIfSelection } from '../session/session.ts'
import { panelText } from './linkPanel.ts'

/** `what-if:SETTING@VALUE:SUBJECT`, in which each of the three may be absent. */
function whatIfText({ setting, value, subject }: WhatIfSelection): string {
  const choice = value === undefined ? setting : `${setting}@${value ?? 'none'}`
  if (subject) return `what-if:${choice}:${subject}`
  return choice === '' ? 'what-if' : `what-if:${choice}`
}

/**
 * `ev:37` selects the event (trace record) with index 37, `of:master` a component, and `lost:action-302.0` a map.
 * An event may be followed by `.step`, by `.details`, and by `:` and the id of its row. Without `.step`, it stands for
 * its whole row and the result there, as in links before 1.6. `ch:90:action-37` selects a chapter, whose outcome is
 * event 90.
 */
export function selectionText(selection: Selection | null): string | undefined {
  if (selection === null) return undefined
  if (selection.kind === 'losses') return `lost:${selection.chapter}.${selection.instance}`
  if (selection.kind === 'whatIf') return whatIfText(selection)
  if (selection.kind === 'component') return `of:${selection.id}`
  if (selection.kind === 'chapter')
    return `ch:${selection.ordinal}${selection.chapterId ? `:${selection.chapterId}` : ''}`
  const { ordinal, showsDetails, showsResult, rowId } = selection
  return `ev:${ordinal}${showsResult ? '' : '.step'}${showsDetails ? '.details' : ''}${rowId ? `:${rowId}` : ''}`
}

export function parseSelection(text: string | undefined): Selection | null {
  const [, chapter, instance] = /^lost:(.+)\.(\d{1,9})$/.exec(text ?? '') ?? []
  if (chapter !== undefined) return { kind: 'losses', chapter, instance: Number(instance) }
  const [whatIf, setting = '', value, subject] = /^what-if(?::([^:@]*)(?:@([^:]+))?(?::(.*))?)?$/.exec(text ?? '') ?? []
  const chosen = value === undefined ? {} : { value: value === 'none' ? null : Number(value) }
  if (whatIf) return { kind: 'whatIf', setting, ...(subject && { subject }), ...chosen }
  const [, outcome, chapterId] = /^ch:(\d{1,9})(?::(.+))?$/.exec(text ?? '') ?? []
  if (outcome !== undefined) return { kind: 'chapter', ordinal: Number(outcome), ...(chapterId && { chapterId }) }
  const match = /^(ev|of):(.+)$/.exec(text ?? '')
  if (!match) return null
  const [, kind, rest = ''] = match
  if (kind === 'of') return { kind: 'component', id: rest }
  const [, ordinal, step, details, rowId] = /^(\d{1,9})(\.step)?(\.details)?(?::(.+))?$/.exec(rest) ?? []
  if (ordinal === undefined) return null
  return {
    kind: 'record',
    ordinal: Number(ordinal),
    ...(details && { showsDetails: true }),
    ...(!step && { showsResult: true }),
    ...(rowId && { rowId }),
  }
}

/** `instance:ID`, `app:FRAMEWORK:ID` or `app:FRAMEWORK`, if the user has chosen it. An id with a URL is redacted. */
function chosenFollowText(follow: Follow | null | undefined): string | undefined {
  if (!follow || follow.kind === 'all') return undefined
  if (follow.kind === 'instance' && follow.chapter !== undefined) return undefined
  const parts = follow.kind === 'instance' ? [follow.id] : [follow.owner.framework, follow.owner.app]
  const text = [follow.kind, ...parts].filter((part) => part !== null).join(':')
  return text.includes('://') ? undefined : text
}

function parseFollow(text = ''): Follow | null {
  if (text === 'all') return { kind: 'all' }
  const [, id] = /^instance:(.+)$/.exec(text) ?? []
  if (id !== undefined) return { kind: 'instance', id }
  const [, framework, app = null] = /^app:([^:]+)(?::(.+))?$/.exec(text) ?? []
  return framework === undefined ? null : { kind: 'app', owner: { framework, app } }
}

/** To keep links short, omits the values that a link implies anyway. */
export function linkViewOf(session: Session): LinkView {
  const { figure, depth, follow, followsOne, hidden } = session.view
  const selection = selectionText(session.selection)
  const markers = markersText(markersOf(session))
  const chosenFollow = figure === 'sequence' ? chosenFollowText(follow) : undefined
  const panel = panelText()
  const box = shownBox(session)
  const hasChosenLanguage = session.settings.lang !== null
  // Once playback has left the start, the link has a position, which implies `sequence` (see `impliesSequence`).
  const hasPosition = session.cursor.ordinal >= 0
  const isFigureImplied = figure === 'sequence' && hasPosition
  const showsAllByDefault = depth === 1 // The more detailed levels follow one instance by default.
  return {
    ...(depth !== DEFAULT_VIEW.depth && { depth }),
    ...(hasChosenLanguage && { lang: session.lang }),
    ...(!isFigureImplied && { view: nameOfView(session.view) }),
    ...(follow?.kind === 'all' && !showsAllByDefault && { follow: 'all' }),
    ...(figure === 'sequence' && showsAllByDefault && followsOne && follow?.kind !== 'all' && { follow: 'one' }),
    ...(chosenFollow && { follow: chosenFollow }),
    ...(selection !== undefined && { selection }),
    ...(panel !== undefined && { panel }),
    ...(box && { open: openBoxText(box) }),
    ...(hidden.length > 0 && { hidden }),
    ...(markers !== '' && { markers }),
  }
}

/**
 * A link that names no figure opens the sequence diagram if it has any detail: a playback position, a second run to
 * compare, a note from the sender (`briefing`), or a setting of the diagram.
 */
function impliesSequence({ view, position, compared, briefing }: DecodedLink): boolean {
  const parts = [position, compared, briefing, view.depth, view.timeScale, view.hidden, view.selection, view.markers]
  return parts.some((part) => part !== undefined && part !== null)
}

/** With `one`, the instance is derived from the link's position. */
export function followFromLink(view: LinkView): Pick<ViewOptions, 'follow' | 'followsOne'> {
  const follow = parseFollow(view.follow)
  return { follow, followsOne: view.follow === 'one' || (follow !== null && follow.kind !== 'all') }
}

/** The view of a link, completed with defaults; invalid values are ignored. */
export function viewFromLink(link: DecodedLink, defaultView: ViewName): Partial<ViewOptions> {
  const { view: figureName, depth = DEFAULT_VIEW.depth, hidden = [] } = link.view
  const named = viewNamed(figureName) ?? viewNamed(impliesSequence(link) ? 'sequence' : defaultView)
  return { depth, ...followFromLink(link.view), hidden, ...named }
}
