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

/** The open and the closed branches. Both are empty if this browser does not have the workspace. */
async function branchesOf({ writer, persistence }: Opener, workspace: string) {
  const workspaceStore = await persistence.workspaceStore()
  const id = workspaceStore.currentIdOf(workspace)
  const { session } = writer
  if (id !== session.workspace) return (await workspaceStore.open(id)) ?? { branches: [], closed: [] }
  return { branches: Object.values(session.branches), closed: session.branchSteps }
}

/** The link with the original documents, if this browser has them. Never in an embed, whose parent could read them. */
export async function withOriginals(opener: Opener, link: DecodedLink, fragment: string): Promise<DecodedLink> {
  const [workspace, branchId, hash, comparedId] = referenceIn(fragment)?.split('.') ?? []
  const { scenario, compared, position, ...rest } = link
  if (!workspace || !scenario || opener.writer.session.embed) return link
  const { branches, closed = [] } = await branchesOf(opener, workspace)
  // Edits that differ only in a redacted value have one hash. The newest is the one that the address was written for.
  const original = [...branches, ...closed.map(({ branch }) => branch)]
    .flatMap(({ id, document, undo = [], redo = [] }) =>
      id === branchId ? [document, ...undo.toReversed(), ...redo] : [],
    )
    .find((one) => redactedHash(one) === hash)
  const parsed = readScenario(original ?? branches.find(({ id }) => id === branchId)?.document)
  if (!parsed.ok) return link
  const other = branches.find(({ id }) => id === comparedId)
  return {
    ...rest,
    scenario: { ...parsed.value, base: scenario.base },
    ...(original && position && { position }),
    ...(compared && other && { compared: { document: other.document, names: [null, compared.names[1]] } }),
  }
}
