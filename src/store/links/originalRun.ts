/**
 * The address of a run with redacted values is the link that Share would give, and a reference to the stored original:
 *
 *     #/s/playground?v=1&x=PACKED&kept=WORKSPACE.BRANCH.HASH[.COMPARED_BRANCH]
 *
 * HASH tells the branch's edits apart. It is that of the redacted document: with a hash of the original, a recipient
 * could test guesses of a password.
 */
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { parseFragment } from '#model/link/fragment.ts'
import type { DecodedLink } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { branchInComparison } from '../compare/comparing.ts'
import { documentHash } from '../persistence/documentHash.ts'
import type { SavedBranch } from '../persistence/workspace.ts'
import { currentBranch, type Session } from '../session/session.ts'
import type { Opener } from './opening.ts'

const redactedHash = (document: ScenarioDocument): string =>
  documentHash(redactForSharing(document).document).toString(36)

export function withReference(link: string, session: Session): string {
  const { id, document } = currentBranch(session)
  const parts = [session.workspace, id, redactedHash(document), branchInComparison(session)?.id]
  return `${link}&kept=${parts.filter(Boolean).join('.')}`
}

export function referenceIn(fragment: string): string | undefined {
  return parseFragment(fragment)?.params['kept']
}

/** Empty if this browser does not have the workspace. */
async function branchesOf({ writer, persistence }: Opener, workspace: string): Promise<readonly SavedBranch[]> {
  const workspaceStore = await persistence.workspaceStore()
  const id = workspaceStore.currentIdOf(workspace)
  if (id === writer.session.workspace) return Object.values(writer.session.branches)
  return (await workspaceStore.open(id))?.branches ?? []
}

/** The link with the original documents, if this browser has them. Otherwise the link as it is. */
export async function withOriginals(opener: Opener, link: DecodedLink, fragment: string): Promise<DecodedLink> {
  const [workspace, branchId, hash, comparedId] = referenceIn(fragment)?.split('.') ?? []
  const { scenario, compared, position, ...rest } = link
  if (!workspace || !scenario) return link
  const branches = await branchesOf(opener, workspace)
  const branch = branches.find(({ id }) => id === branchId)
  if (!branch) return link
  const { document, undo = [], redo = [] } = branch
  // Edits that differ only in a redacted value have one hash. The newest is the one that the address was written for.
  const original = [document, ...undo.toReversed(), ...redo].find((one) => redactedHash(one) === hash)
  const parsed = readScenario(original ?? document)
  if (!parsed.ok) return link
  const other = branches.find(({ id }) => id === comparedId)
  return {
    ...rest,
    scenario: { ...parsed.value, base: scenario.base },
    ...(original && position && { position }),
    ...(compared && other && { compared: { document: other.document, names: [null, compared.names[1]] } }),
  }
}
