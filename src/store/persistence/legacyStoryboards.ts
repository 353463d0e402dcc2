/**
 * Migrates storyboards (captioned pictures of a run) from an earlier release, which kept them all in one `localStorage`
 * entry. That entry is only read; a storyboard found in it is then stored with its branch (scenario variant).
 */
import { asObjects, type Fields } from '#base/json.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { SavedFrame } from '../session/session.ts'
import { readVersioned, type LocalStorage } from './versioned.ts'
import { parseSavedFrame, MAX_FRAMES, type Workspace } from './workspace.ts'
import { documentHash } from './documentHash.ts'

const KEY = 'mesoscope.storyboards'
const VERSION = 1

/** The branch whose storyboard is searched. */
export interface BoardOwner {
  readonly id: string
  readonly document: ScenarioDocument
  /** Id of the built-in scenario that the branch came from, or null. */
  readonly base: string | null
}

/**
 * Finds the stored board of a branch. The best match is a board whose `hash` is that of the branch's whole scenario.
 * There is none if the user has added actions since, so the fallback is a board with the same branch id and origin.
 */
function boardOf(boards: readonly Fields[], { id, document, base }: BoardOwner): Fields | undefined {
  const exactMatch = boards.find((board) => board['hash'] === documentHash(document))
  if (exactMatch) return exactMatch
  const candidates = boards.filter((board) => board['branch'] === id && board['base'] === base)
  if (base !== null) return candidates[0]
  // The user's own scenarios have no `base` to tell them apart. `start`, the hash of the initial cluster, does that.
  const { actions: _actions, untilMs: _untilMs, ...initialCluster } = document
  return candidates.find((board) => board['start'] === documentHash(initialCluster))
}

/** Frames of a branch's storyboard; undefined if the earlier release stored none. */
export function legacyStoryboardFrames(storage: LocalStorage, owner: BoardOwner): readonly SavedFrame[] | undefined {
  const stored = asObjects(readVersioned(storage, KEY, VERSION)?.['boards'])
  const boards = stored.filter((board) => typeof board['hash'] === 'number' && Array.isArray(board['frames']))
  const frames = asObjects(boardOf(boards, owner)?.['frames']).slice(0, MAX_FRAMES).flatMap(parseSavedFrame)
  return frames.length > 0 ? frames : undefined
}

/** Adds the earlier release's storyboards to the branches of its workspace. */
export function withLegacyStoryboards(workspace: Workspace, storage: LocalStorage): Workspace {
  const branches = workspace.branches.map((branch) => {
    const frames = branch.frames ?? legacyStoryboardFrames(storage, { ...branch, base: workspace.base })
    return frames ? { ...branch, frames } : branch
  })
  return { ...workspace, branches }
}
