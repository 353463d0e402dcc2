/**
 * Migrates storyboards (captioned pictures of a run) from an earlier release, which kept them all in one `localStorage`
 * entry. That entry is only read; a storyboard found in it is then stored with its branch (scenario variant).
 */
import { isPlainObject } from '#base/json.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { SavedFrame } from '../session/session.ts'
import { readVersioned, type LocalStorage } from './versioned.ts'
import { parseSavedFrame, documentHash, MAX_FRAMES, type Workspace } from './workspace.ts'

const KEY = 'mesoscope.storyboards'
const VERSION = 1

interface LegacyStoryboard {
  /** Hash of the branch's scenario. */
  readonly hash: number
  /** Hash of the scenario without its actions, as an action can edit the scenario in place. */
  readonly start?: unknown
  readonly base?: unknown
  readonly branch?: unknown
  readonly frames: readonly unknown[]
}

/** The branch whose storyboard is searched. */
export interface BoardOwner {
  readonly id: string
  readonly document: ScenarioDocument
  /** Id of the built-in scenario that the branch came from, or null. */
  readonly base: string | null
}

function isBoard(value: unknown): value is LegacyStoryboard & Readonly<Record<string, unknown>> {
  return isPlainObject(value) && typeof value['hash'] === 'number' && Array.isArray(value['frames'])
}

/** Finds a storyboard by the branch's scenario, else by its id within the same built-in scenario or cluster. */
function boardOf(all: readonly LegacyStoryboard[], { id, document, base }: BoardOwner): LegacyStoryboard | undefined {
  const { actions: _, untilMs: __, ...cluster } = document
  const [hash, clusterHash] = [documentHash(document), documentHash(cluster)]
  const isSameBranch = (storyboard: LegacyStoryboard): boolean =>
    storyboard.branch === id && storyboard.base === base && (base !== null || storyboard.start === clusterHash)
  return all.find((storyboard) => storyboard.hash === hash) ?? all.find(isSameBranch)
}

/** Frames of a branch's storyboard; undefined if the earlier release stored none. */
export function legacyStoryboardFrames(storage: LocalStorage, owner: BoardOwner): readonly SavedFrame[] | undefined {
  const boards = readVersioned(storage, KEY, VERSION)?.['boards']
  if (!Array.isArray(boards)) return undefined
  const frames = boardOf(boards.filter(isBoard), owner)?.frames.slice(0, MAX_FRAMES).flatMap(parseSavedFrame) ?? []
  return frames.length > 0 ? frames : undefined
}

/** Adds the earlier release's storyboards to the branches of its workspace. */
export function withLegacyStoryboards(workspace: Workspace, storage: LocalStorage): Workspace {
  const { base } = workspace
  const branches = workspace.branches.map((branch) => {
    const frames = branch.frames ?? legacyStoryboardFrames(storage, { ...branch, base })
    return frames ? { ...branch, frames } : branch
  })
  return { ...workspace, branches }
}
