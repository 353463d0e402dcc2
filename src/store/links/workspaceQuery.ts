/**
 * Writes and parses the query of `#/kept/ID`, the address of a scenario that is stored only in this browser. The query
 * restores the position and the view after a reload or Back. It must not contain names from the private scenario.
 */
import { DEFAULT_VIEW, FIGURES, type ViewOptions } from '#derive/view.ts'
import { positionParams, readPosition, readView, viewParams } from '#model/link/keys.ts'
import type { LinkPosition } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { isLive } from '../live/live.ts'
import { branchBeside } from '../compare/comparing.ts'
import { documentHash } from '../persistence/workspace.ts'
import { currentBranch, type Selection, type Session } from '../session/session.ts'
import { followFromLink, linkViewOf, parseSelection } from './linkView.ts'
import { workspaceFragment } from './workspaceAddress.ts'

export interface WorkspaceQuery {
  readonly position: LinkPosition | null
  /** Null for an address without a query, as earlier releases wrote it. */
  readonly view: Pick<ViewOptions, 'depth' | 'follow' | 'figure'> | null
  readonly selection: Selection | null
  /** Ids of the branch, and of the branch that it is compared with. */
  readonly branch: string | null
  readonly comparedWith: string | null
  /** Whether a document is the one of the address; always true if the address names none. */
  readonly matchesDocument: (document: ScenarioDocument) => boolean
}

export function workspaceAddressOf(session: Session): string {
  const { document, trace } = currentBranch(session)
  const { ordinal } = session.cursor
  const at = trace.at[ordinal]
  // These three can contain the names of hosts and apps. Only a selected record (`ev:` and a number) is written.
  const { hidden: _hidden, markers: _markers, selection, ...view } = linkViewOf(session)
  const compared = branchBeside(session)?.id
  const query = new URLSearchParams({
    b: session.current,
    // The document of a live cluster grows every second.
    ...(isLive(session) ? {} : { doc: documentHash(document).toString(36) }),
    ...(at === undefined || ordinal >= trace.count ? {} : positionParams({ ordinal, at, name: '', checksum: null })),
    ...viewParams({ ...view, view: session.view.figure, ...(selection?.startsWith('ev:') ? { selection } : {}) }),
    ...(compared === undefined ? {} : { with: compared }),
  })
  return `${workspaceFragment(session.workspace)}?${query}`
}

export function parseWorkspaceQuery(fragment: string): WorkspaceQuery {
  const params = Object.fromEntries(new URLSearchParams(fragment.split('?')[1] ?? ''))
  const position = readPosition(params)
  const { b: branch = null, doc, with: comparedWith = null } = params
  // The second argument collects parse problems, which are ignored here.
  const linkView = readView(params, [])
  const { depth = DEFAULT_VIEW.depth, view, selection } = linkView
  const figure = FIGURES.find((name) => name === view)
  return {
    position: position && 'ordinal' in position ? position : null,
    view: figure ? { depth, follow: followFromLink(linkView), figure } : null,
    selection: parseSelection(selection),
    branch,
    comparedWith,
    matchesDocument: (document) => doc === undefined || documentHash(document).toString(36) === doc,
  }
}
