/**
 * Writes and parses the query of `#/kept/ID`, the address of a workspace: a scenario stored only in this browser. The
 * query restores position and view after a reload or Back. It must not contain names from the private scenario.
 *
 *     b=b2, with=b1   the shown branch (a variant of the scenario), and the branch that it is compared with
 *     doc=1x9k        the hash of the shown branch's scenario document
 *     at=37, t=1200   the playback position: the index (`ordinal`) of a trace record, and its time in ms
 *     view=sequence   the kind of diagram, which the code calls `figure`
 *
 * The diagram's other options are written as in a shared link (`viewParams`).
 */
import { DEFAULT_VIEW, nameOfView, viewNamed, type ViewOptions } from '#facts/settings/view.ts'
import { positionParams, readPosition, readView, viewParams } from '#model/link/keys.ts'
import type { LinkPosition } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { isLive } from '../live/live.ts'
import { branchInComparison } from '../compare/comparing.ts'
import { documentHash } from '../persistence/documentHash.ts'
import { currentBranch, type Selection, type Session } from '../session/session.ts'
import { followFromLink, linkViewOf, parseSelection } from './linkView.ts'
import { workspaceFragment } from './workspaceAddress.ts'
import { cursorPosition } from './linkPosition.ts'

export interface WorkspaceQuery {
  readonly position: LinkPosition | null
  /** Level of detail, filter and kind of diagram. Null for an address without a query, as earlier releases wrote it. */
  readonly view: Pick<ViewOptions, 'depth' | 'follow' | 'followsOne' | 'figure'> | null
  readonly selection: Selection | null
  readonly panel: string | undefined
  /** Ids of the branch, and of the branch that it is compared with. */
  readonly branch: string | null
  readonly comparedWith: string | null
  /** Whether a scenario is unchanged since the address was written; always true if the address has no hash. */
  readonly matchesDocument: (document: ScenarioDocument) => boolean
}

export function workspaceAddressOf(session: Session): string {
  const { document } = currentBranch(session)
  const position = cursorPosition(session)
  // Hidden lanes, markers, a followed, selected or open thing, a row's or chart's id and What if's subject can be names.
  const { hidden: _hidden, markers: _markers, open: _open, selection, panel, ...publicOptions } = linkViewOf(session)
  const publicFollow = publicOptions.follow?.includes(':') ? { follow: 'one' } : {}
  const publicPanel = panel ? { panel: panel.replace(/^chart:.*/s, 'machines') } : {}
  const publicSelection =
    selection && !selection.startsWith('of:')
      ? { selection: selection.replace(/^(what-if:[\w@.-]*|(?:ev|ch):[^:]*):.*/, '$1') }
      : {}
  const compared = branchInComparison(session)
  const query = new URLSearchParams({
    b: session.current,
    // A live cluster runs in real time, and its document grows every second, so a hash would soon be stale.
    ...(!isLive(session) && { doc: documentHash(document).toString(36) }),
    ...(position && positionParams(position)),
    ...viewParams({
      ...publicOptions,
      ...publicFollow,
      ...publicSelection,
      ...publicPanel,
      view: nameOfView(session.view),
    }),
    ...(compared && { with: compared.id }),
  })
  return `${workspaceFragment(session.workspace)}?${query}`
}

export function parseWorkspaceQuery(fragment: string): WorkspaceQuery {
  const params = Object.fromEntries(new URLSearchParams(fragment.split('?')[1] ?? ''))
  const { b: branch = null, doc: expectedHash, with: comparedWith = null } = params
  const linkView = readView(params, /* collected problems, ignored */ [])
  const { depth = DEFAULT_VIEW.depth, view: figureName, selection } = linkView
  const named = viewNamed(figureName)
  return {
    position: readPosition(params, /* collected problems, ignored */ []),
    view: named ? { depth, ...followFromLink(linkView), ...named } : null,
    selection: parseSelection(selection),
    panel: linkView.panel,
    branch,
    comparedWith,
    matchesDocument: (document) => expectedHash === undefined || documentHash(document).toString(36) === expectedHash,
  }
}
