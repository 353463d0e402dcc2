/**
 * The same action on several agents in one millisecond has one chapter. Released links name a chapter for each action,
 * so every such id stays in `chaptersById`.
 */
import { hostOf, isSameButForHost } from '../../cluster/hostGroups.ts'
import type { Scan } from './scan.ts'
import type { ActionBody } from '#facts/history/types.ts'
import type { ChapterLog } from './types.ts'

export const wasCarriedOut = (action: ActionBody | null): boolean => action?.impossible === undefined

/** The chapter of an equal action at this time, unless something else has been done to `agent` since. */
function chapterOfEqualAction(scan: Scan, action: ActionBody, agent: string, ordinal: number): ChapterLog | null {
  for (let k = scan.chapters.length - 1; k >= 0; k -= 1) {
    const chapter = scan.chapters[k] as ChapterLog
    if (scan.timeOf(chapter.firstOrdinal) !== scan.timeOf(ordinal)) break
    if (!chapter.action) continue
    const isEqual = isSameButForHost(scan.scenario, chapter.action, action)
    if (isEqual && chapter.isHostGroup) return chapter
    if (chapter.subjectsAt().includes(agent)) break
    if (isEqual) return chapter
  }
  return null
}

/** Agents that are added together share a chapter in every format, and never had ids of their own. */
function joinAddition(scan: Scan, action: ActionBody, agent: string, ordinal: number): ChapterLog | null {
  const last = scan.latest.actionChapter
  if (last?.action?.do !== 'addAgent' || scan.timeOf(last.firstOrdinal) !== scan.timeOf(ordinal)) return null
  if (!wasCarriedOut(last.action) || !wasCarriedOut(action)) return null
  last.joinedActions.push({ ordinal, agent })
  return last
}

function skip(scan: Scan, chapter: ChapterLog, ordinals: readonly number[]): void {
  for (const ordinal of ordinals) {
    chapter.skippedActions.push(ordinal)
    chapter.invalidateSummary(ordinal)
    scan.chaptersById.set(`action-${ordinal}`, chapter)
  }
}

/** The chapter that gets an action; `open` begins a new one. Null if the action adds nothing to its group. */
export function joinOrOpen(scan: Scan, action: ActionBody, ordinal: number, open: () => ChapterLog): ChapterLog | null {
  const agent = hostOf(scan.scenario, action)
  if (agent === undefined) return open()
  if (action.do === 'addAgent') return joinAddition(scan, action, agent, ordinal) ?? open()
  const group = chapterOfEqualAction(scan, action, agent, ordinal)
  if (!group) return open()
  if (wasCarriedOut(action) && !wasCarriedOut(group.action)) {
    // The event begins with its first action that has an effect.
    scan.chapters.splice(scan.chapters.lastIndexOf(group), 1)
    const chapter = open()
    skip(scan, chapter, group.actionOrdinals)
    return chapter
  }
  const isNewAgent = !group.subjectsAt().includes(agent)
  if (!isNewAgent && wasCarriedOut(action)) return open()
  if (!isNewAgent || wasCarriedOut(action) !== wasCarriedOut(group.action)) {
    skip(scan, group, [ordinal])
    return null
  }
  group.joinedActions.push({ ordinal, agent })
  scan.chaptersById.set(`action-${ordinal}`, group)
  return group
}
