/** The summary of a stored workspace, for lists and look-ups that need no documents. */
import { getOrAdd } from '#base/collections.ts'
import { workloadNames } from '#facts/trace/owners.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { hasPlaceholders } from '#model/secrets/placeholders.ts'
import { documentHash } from './documentHash.ts'
import { MAX_LISTED_APPS } from './runTitle.ts'
import type { Workspace } from './workspace.ts'

export interface WorkspaceSummary {
  readonly id: string
  readonly title: ScenarioDocument['title'] | null
  readonly base: string | null
  readonly savedAtMs: number
  /** Counts of its branches and markers. */
  readonly branches: number
  readonly markers: number
  /** Hashes of the branches' documents. */
  readonly hashes: readonly number[]
  /** The first apps of the current branch. This key and the following are absent in entries of earlier releases. */
  readonly apps?: readonly string[]
  readonly actions?: number
  /** Whether it has placeholders instead of its sender's values. */
  readonly isRedacted?: boolean
  /** Whether it came from a link, and the user has not changed it. */
  readonly isOnlyReceived?: boolean
  readonly isFork?: boolean
  /** The text of the run's own title, if it has one; `title` is the scenario's. */
  readonly runTitle?: string
  /** Whether a lesson has opened it, and the user has not given it a title. */
  readonly isLesson?: boolean
  /** An unchanged run of a built-in lesson is stored only so that a reload finds the learner's answers. */
  readonly isHidden?: boolean
}

/** Cached, because every move of the cursor saves the workspace. */
const CONTENTS = new WeakMap<ScenarioDocument, { readonly apps: readonly string[]; readonly isRedacted: boolean }>()

export function contentsOf(document: ScenarioDocument) {
  return getOrAdd(CONTENTS, document, () => {
    const parsed = parseScenario(document)
    const apps = parsed.ok ? workloadNames(parsed.value).slice(0, MAX_LISTED_APPS + 1) : []
    return { apps, isRedacted: hasPlaceholders(JSON.stringify(document)) }
  })
}

/** A link can bring markers and a second branch, but no undo steps, drafts or generated branch names. */
function hasUserChanges({ branches, drafts, title, closed = [] }: Workspace): boolean {
  if (title?.isReceived === false || closed.length > 0 || Object.keys(drafts).length > 0) return true
  return branches.some(({ undo = [], redo = [], made }) => undo.length > 0 || redo.length > 0 || made !== undefined)
}

export function summaryOf(workspace: Workspace): WorkspaceSummary {
  const { id, base, savedAtMs, current, branches, isImported = false, isFork = false } = workspace
  const shown = branches.find((branch) => branch.id === current) ?? branches[0]
  const { apps, isRedacted } = shown ? contentsOf(shown.document) : { apps: [], isRedacted: false }
  // Earlier releases did not record where a workspace came from.
  const isReceived = workspace.isReceived ?? (isRedacted && !isImported)
  const isLesson = workspace.lessonKind !== undefined && !workspace.title
  const markers = branches.reduce((sum, branch) => sum + branch.markers.length, 0)
  const isUntouched = !hasUserChanges(workspace) && markers === 0 && branches.length === 1 && !shown?.isNamed
  return {
    id,
    title: shown?.document.title ?? null,
    base,
    savedAtMs,
    branches: branches.length,
    markers,
    hashes: branches.map(({ document }) => documentHash(document)),
    apps,
    actions: shown?.document.actions?.length ?? 0,
    isRedacted,
    isOnlyReceived: isReceived && !hasUserChanges(workspace),
    isFork,
    ...(workspace.title && { runTitle: workspace.title.text }),
    ...(isLesson && { isLesson, isHidden: workspace.lessonKind === 'builtIn' && isUntouched }),
  }
}
