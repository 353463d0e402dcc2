/** The session as the recipient of a link has it. Every export is made from this, so none can quote a replaced text. */
import { must } from '#base/assert.ts'
import { redactTogether } from '#content/scenarios/redaction.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { App } from '../app.ts'
import { branchInComparison } from '../compare/comparing.ts'
import { advanceFurthestPosition } from '../session/seen.ts'
import { type Branch, currentBranch, type Session } from '../session/session.ts'
import { OffscreenRuns } from '../simulator/offscreenRuns.ts'
import { isRedacted, sharedDocuments } from './writeLink.ts'
import { earlierVersionOf, sharedBranchName } from './privacy.ts'

const branchesOnScreen = (session: Session): readonly Branch[] =>
  [currentBranch(session), branchInComparison(session)].filter((branch) => branch !== undefined)

/** Whether the redacted session differs from this one. */
export function hasReplacedTexts(session: Session): boolean {
  const isRenamed = (branch: Branch): boolean => sharedBranchName(branch) !== branch.name
  return isRedacted(session, null) || (session.comparedWith !== null && branchesOnScreen(session).some(isRenamed))
}

/** Simulates the branches on the screen again from their redacted documents. Null if that fails. */
export async function redactedSession({ makeWorker }: App, session: Session): Promise<Session | null> {
  if (!hasReplacedTexts(session)) return session
  const originals = branchesOnScreen(session)
  const documents = redactTogether(sharedDocuments(session, null))
  const branches = { ...session.branches }
  const runs = new OffscreenRuns(makeWorker)
  try {
    for (const [index, branch] of originals.entries()) {
      const document = must(documents[index], 'each document is redacted')
      const parsed = parseScenario(document)
      const trace = await runs.run(document, branch.trace.count)
      if (!trace || !parsed.ok) return null
      const name = sharedBranchName(branch)
      branches[branch.id] = { ...branch, name, document, scenario: parsed.value, trace, revision: branch.revision + 1 }
    }
  } finally {
    runs.stop()
  }
  // The timeline reaches the furthest time seen, which is remembered by trace.
  advanceFurthestPosition({ ...session, branches, cursor: advanceFurthestPosition(session) })
  return { ...session, branches, opened: earlierVersionOf(session) ? documents.at(-1) : undefined }
}
