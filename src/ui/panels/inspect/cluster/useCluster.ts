/** Hooks of the cluster picture: its style, and what a click selects. */
import { declinesIn } from '#derive/cluster/declines.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { momentOf } from '#store/playback/moment.ts'
import type { HighlightStore } from '#store/session/highlight.ts'
import { diagramSubjectsStore } from '#store/session/lessonStores.ts'
import { useStore } from 'zustand'
import { useApp, useWords } from '../../../widgets/context.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import type { SceneLayoutContext } from './model.ts'
import type { Target } from './scene.ts'

export function useSceneContext(): Omit<SceneLayoutContext, 'width'> {
  return { words: useWords('cluster'), color: useOwnerColor(), highlight: useHighlight() }
}

export function selectTarget(highlight: HighlightStore, target: Target): void {
  if (target.kind === 'agent') highlight.toggleAgent(target.agent)
  else if (target.kind === 'task') highlight.toggleTask(target.task, target.owner)
  else if (target.kind === 'owner') highlight.toggleOwner(target.owner)
}

/** The declines in the current row, and in the rows that a lesson points at. */
export function useShownDeclines({ trace, ordinal, at }: TraceMoment, hasCards: boolean): ReadonlyMap<string, string> {
  const { store } = useApp()
  const words = useWords()
  const subjects = useStore(diagramSubjectsStore, ({ records }) => records)
  if (!hasCards) return new Map()
  const moment = momentOf(store.getState(), words, { ordinal, at })
  const current = moment.row?.shape === 'decline' && !moment.isSummary ? moment.row.records : []
  return declinesIn(trace, [...subjects, ...current])
}
