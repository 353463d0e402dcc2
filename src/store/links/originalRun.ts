/**
 * The address of a run with redacted values is the link that Share would give, and a reference to the stored original:
 *
 *     #/s/playground?v=1&x=PACKED&kept=WORKSPACE.BRANCH.[COMPARED_BRANCH]
 *
 * An original is used only if the link is its redacted form, so that an address opens the same run in every browser.
 * The reference has nothing of the original: with its hash, a recipient could test guesses of a password.
 */
import { builtInValues, redactForSharing, redactTogether } from '#content/scenarios/redaction.ts'
import { parseFragment } from '#model/link/fragment.ts'
import type { DecodedLink } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { printScenario } from '#model/scenario/print.ts'
import { withRenumberedPlaceholders } from '#model/secrets/placeholders.ts'
import { branchInComparison } from '../compare/comparing.ts'
import type { Session } from '../session/session.ts'
import { type Opener, sameDocument } from './opening.ts'

export function withReference(link: string, session: Session): string {
  return `${link}&kept=${session.workspace}.${session.current}.${branchInComparison(session)?.id ?? ''}`
}

export function referenceIn(fragment: string): string | undefined {
  return parseFragment(fragment)?.params['kept']
}

/** The open and the closed branches; none if this browser does not have the workspace. */
async function branchesOf({ writer, persistence }: Opener, workspace: string) {
  const workspaceStore = await persistence.workspaceStore()
  const id = workspaceStore.currentIdOf(workspace)
  const { session } = writer
  const open = { branches: Object.values(session.branches), closed: session.branchSteps }
  const { branches = [], closed = [] } = (id === session.workspace ? open : await workspaceStore.open(id)) ?? {}
  return [...branches, ...closed.map(({ branch }) => branch)]
}

const NO_PUBLIC_VALUES: ReadonlySet<string> = new Set()

/** Drops the number of each placeholder, and the archive suffix after it. */
const withBlankPlaceholders = (text: string): string => text.replace(/redacted-\d+(?:\.\w+)*/g, 'redacted')

/** `before`: the documents that the link has redacted before this one. */
function findOriginal(
  linked: ScenarioDocument,
  versions: readonly ScenarioDocument[],
  before: readonly ScenarioDocument[] = [],
): ScenarioDocument | undefined {
  // A user can add `seed=` to an address.
  const withSeed = ({ seed: _seed, ...version }: ScenarioDocument): ScenarioDocument =>
    linked.seed === undefined ? version : { ...version, seed: linked.seed }
  const findWith = (publicValues: ReadonlySet<string>, normalise = withRenumberedPlaceholders) => {
    const redacted = (document: ScenarioDocument) =>
      redactTogether([...before, document], publicValues).at(-1) as ScenarioDocument
    // An address from an earlier release has fewer placeholders, so it is redacted again.
    const linkedText = normalise(printScenario(redacted(linked)))
    const isOriginal = (version: ScenarioDocument): boolean => {
      const shared = redacted(version)
      return sameDocument(shared, linked) || normalise(printScenario(shared)) === linkedText
    }
    return versions.find(isOriginal) ?? versions.map(withSeed).find(isOriginal)
  }
  // An earlier release also replaced the values that have become built-in since.
  const exact = findWith(builtInValues()) ?? findWith(NO_PUBLIC_VALUES)
  if (exact) return exact
  // 1.11 replaced a URI in parts, so its link does not show that the URI equals another value, or how it ends.
  const isFromEarlierRelease = !sameDocument(redactForSharing(linked).document, linked)
  return isFromEarlierRelease ? findWith(NO_PUBLIC_VALUES, withBlankPlaceholders) : undefined
}

/** `lacksOriginals`: the workspace is the user's own, but the run that the link contains is not stored. */
type LinkWithOriginals = DecodedLink & { readonly lacksOriginals?: true }

/**
 * The link with the original documents, if this browser has them. Never in an embed, whose parent could read them.
 * `ownWorkspace`: the one that the history entry names, after a reload or Back.
 */
export async function withOriginals(
  opener: Opener,
  link: DecodedLink,
  fragment: string,
  ownWorkspace?: string | null,
): Promise<LinkWithOriginals> {
  const [workspace, branchId, ...rest] = referenceIn(fragment)?.split('.') ?? []
  const { scenario, compared } = link
  if (!workspace || !scenario || opener.writer.session.embed) return link
  const branches = await branchesOf(opener, workspace)
  if (branches.length === 0 && workspace !== ownWorkspace) return link
  // Edits that differ only in a redacted value have one link. The newest is the one that the address was written for.
  const versionsOf = (wanted?: string) =>
    branches
      .filter(({ id }) => id === wanted)
      .flatMap(({ document, undo = [], redo = [] }) => [document, ...undo.toReversed(), ...redo])
  const own = findOriginal(scenario.document, versionsOf(branchId))
  const other = own && compared && findOriginal(compared.document, versionsOf(rest.at(-1)), [own])
  const parsed = readScenario(own)
  if (!parsed.ok || (compared && !other)) return { ...link, lacksOriginals: true }
  return {
    ...link,
    scenario: { ...parsed.value, base: scenario.base },
    ...(compared && other && { compared: { document: other, names: [null, compared.names[1]] } }),
  }
}
