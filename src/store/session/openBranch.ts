/** Opens a changed scenario, such as a suggested fix, as a new branch: a variant of the run beside the original. */
import type { LinkPosition } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { App } from '../app.ts'
import type { BranchName } from './branchName.ts'
import { unusedBranchId, createBranch, ifValid, PAUSED_AND_DESELECTED, switchToNewChild } from './edits.ts'
import { seekToLinkPosition } from '../links/opening.ts'
import { playToOutcome } from '../playback/outcome.ts'
import { currentBranch, type Branch, type Cursor } from './session.ts'

/** A record of the branch's own run, or the virtual time at which its change takes effect. */
export type BranchPosition = { readonly position: LinkPosition } | { readonly atMs: number }

function cursorOf(moment: BranchPosition): Cursor {
  if ('atMs' in moment) return { ordinal: -1, at: moment.atMs }
  return { ordinal: moment.position.ordinal, at: moment.position.at }
}

/** For a change in the past, playback starts this long before its effect, to include the offer for the launch. */
const LEAD_MS = 1200

/** Where playback starts: just before the runs diverge at `sameUntilMs`, or for a past change near its effect. */
function playbackStart(parent: Branch, cursor: Cursor, sameUntilMs: number, effectMs: number): Cursor {
  const at = Math.max(0, sameUntilMs - 1)
  if (sameUntilMs < cursor.at && effectMs - LEAD_MS > at) return { ordinal: -1, at: effectMs - LEAD_MS }
  return { ordinal: sameUntilMs === 0 ? -1 : parent.trace.ordinalAt(at), at }
}

/**
 * Opens the document as a child of the current branch. An invalid document changes nothing; its issues are returned.
 */
export function openBranch(app: App, document: ScenarioDocument, name: BranchName, moment: BranchPosition) {
  const { writer } = app.opener
  const { session } = writer
  return ifValid(document, (parsed) => {
    const parent = currentBranch(session)
    const divergesAtMs = identicalUntilMs(parent.document, document)
    const playsToEffect = 'atMs' in moment && divergesAtMs <= moment.atMs
    const cursor = playsToEffect ? playbackStart(parent, session.cursor, divergesAtMs, moment.atMs) : cursorOf(moment)
    const branch: Branch = {
      ...createBranch(unusedBranchId(writer), name, parsed),
      trace: parent.trace.fork(parent.trace.count),
      forkedAtMs: Math.min(Math.floor(cursor.at), divergesAtMs),
      cursor,
    }
    switchToNewChild(writer, branch, 0, PAUSED_AND_DESELECTED)
    if ('position' in moment) void seekToLinkPosition(app.opener, moment.position)
    if (playsToEffect) playToOutcome(app, { worksAtMs: moment.atMs })
  })
}
