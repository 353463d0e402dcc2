/**
 * Tracks the chapter (an episode of the run, such as a launch) that the user opened in the diagram: by a click, or by
 * selecting its app (`owner`) or one of its trace records. It stays open until the cursor (`ordinal`) moves. In the
 * Overview, the diagram's summary, a launch or a change stays open until it has its outcome.
 */
import type { DiagramModel } from '#derive/diagram/types.ts'
import type { Chapter } from '#derive/overview/chapter.ts'
import { ownerKey } from '#derive/trace/owners.ts'
import { useState } from 'react'
import { useHighlight } from '../widgets/useHighlight.ts'
import { useSelectedRecord } from './useOverview.ts'

/** Returns the chapter, and a function that opens one by its id. */
export function useUserChapter(
  model: DiagramModel,
  chapters: readonly Chapter[],
  ordinal: number,
  isOverview: boolean,
) {
  const [choice, setChoice] = useState<{ id: string; ordinal: number } | null>(null)
  const choose = (id?: string | null): void => setChoice(id ? { id, ordinal } : null)
  const chosen = chapters.find(({ id }) => id === choice?.id)
  const isUnderWay = chosen?.outcome === null && (chosen.kind === 'launch' || chosen.kind === 'change')
  const current = choice?.ordinal === ordinal || (isUnderWay && isOverview) ? chosen : undefined

  const { owner } = useHighlight()
  const app = owner && ownerKey(owner)
  const record = useSelectedRecord()
  const chapterForRecord = () => {
    if (record === null || record > ordinal) return current?.id
    const isShown = current && model.bodyAt(current.id, ordinal).indexOf(record) >= 0
    return isShown ? current.id : model.chapterOf(record, ordinal)
  }
  // Starts without a record, so that one that is already selected opens its chapter.
  const [previous, setPrevious] = useState<{ app: typeof app; record: typeof record }>({ app, record: null })
  if (previous.app !== app || previous.record !== record) {
    setPrevious({ app, record })
    if (previous.app === app) choose(chapterForRecord())
    else choose(chapters.findLast((one) => one.owner && ownerKey(one.owner) === app)?.id)
  }
  return [current, choose] as const
}
