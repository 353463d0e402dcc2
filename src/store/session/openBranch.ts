/** Opens a changed scenario, such as a suggested fix, as a new branch: a variant of the run beside the original. */
import type { LinkPosition } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { App } from '../app.ts'
import type { BranchName } from './branchName.ts'
import { unusedBranchId, createBranch, ifValid, PAUSED_AND_DESELECTED, switchToNewChild } from './edits.ts'
import { seekToLinkPosition } from '../links/linkPosition.ts'
import { playToOutcome } from '../playback/outcome.ts'
import { currentBranch, type Branch, type Cursor } from './session.ts'

/** A record of the branch's own run, or the virtual time at which its change takes effect. */
export type BranchPosition = { readonly position: LinkPosition } | { readonly atMs: number }

/** A cursor with only a time. Its record (`ordinal`) is filled in once the worker has simulated that far. */
const cursorAtTime = (at: number): Cursor => ({ ordinal: -1, at })

function cursorOf(moment: BranchPosition): Cursor {
  return 'atMs' in moment ? cursorAtTime(moment.atMs) : { ordinal: moment.position.ordinal, at: moment.position.at }
}

/** For a change in the past, playback starts this long before its effect, to include the offer for the launch. */
const LEAD_MS = 1200

/** Playback starts just before the runs diverge; for a change in the past, shortly before the change works. */
function playbackStart(parent: Branch, cursor: Cursor, divergesAtMs: number, worksAtMs: number): Cursor {
  const lastSharedMs = Math.max(0, divergesAtMs - 1)
  const isPastChange = divergesAtMs < cursor.at
  if (isPastChange && worksAtMs - LEAD_MS > lastSharedMs) return cursorAtTime(worksAtMs - LEAD_MS)
  return divergesAtMs === 0 ? cursorAtTime(0) : { ordinal: parent.trace.ordinalAt(lastSharedMs), at: lastSharedMs }
}

/** Opens the document as a child of the current branch. An invalid one changes nothing; its issues are returned. */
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
      // The parent's records stay on the screen until the worker replaces them.
      trace: parent.trace.fork(parent.trace.count),
      forkedAtMs: Math.min(Math.floor(cursor.at), divergesAtMs),
      cursor,
    }
    switchToNewChild(writer, branch, PAUSED_AND_DESELECTED)
    if ('position' in moment) void seekToLinkPosition(app.opener, moment.position)
    if (playsToEffect) playToOutcome(app, { worksAtMs: moment.atMs })
  })
}
