/** Hooks of the cluster picture: its style, and what a click selects. */
import { declinesIn } from '#narration/cluster/declines.ts'
import type { Moment } from '#views/moment/moment.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { subjectsOf } from '#model/lesson/document.ts'
import { isPlayingRows } from '#store/playback/moment.ts'
import type { HighlightStore } from '#store/session/highlight.ts'
import { diagramSubjectsStore } from '#store/session/lessonStores.ts'
import { useStore } from 'zustand'
import { useOpenPanels, useSession, useWords } from '../../../widgets/context.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import type { SceneLayoutContext } from './model.ts'
import type { Target } from './scene.ts'

export function useSceneContext(): Omit<SceneLayoutContext, 'width'> {
  const lesson = useOpenPanels((panels) => panels.lesson)
  const subjects = lesson?.parts.flatMap((part) => subjectsOf(part)) ?? []
  const namedTasks = subjects.flatMap((subject) => (subject.kind === 'task' ? subject.id : []))
  const isPresenting = useOpenPanels(({ presenting }) => presenting)
  return { words: useWords('cluster'), color: useOwnerColor(), highlight: useHighlight(), namedTasks, isPresenting }
}

export function selectTarget(highlight: HighlightStore, target: Target): void {
  if (target.kind === 'agent') highlight.toggleAgent(target.agent)
  else if (target.kind === 'task') highlight.toggleTask(target.task, target.owner)
  else if (target.kind === 'owner') highlight.toggleOwner(target.owner)
}

/** The app or framework that the user selected, else the one in the result's headline, else that of the open chapter. */
export function useSubject(moment: Moment): Owner | null {
  const showsResult = !useSession(isPlayingRows) && moment.isResult
  return useHighlight().owner ?? (showsResult ? moment.result?.owner : null) ?? moment.chapter?.owner ?? null
}

/** The declines in the current row, and in the rows that a lesson points at. */
export function useShownDeclines(moment: Moment, hasCards: boolean): ReadonlyMap<string, string> {
  const subjects = useStore(diagramSubjectsStore, ({ records }) => records)
  if (!hasCards) return new Map()
  const current = moment.row?.shape === 'decline' && !moment.isSummary ? moment.row.records : []
  return declinesIn(moment.now.trace, [...subjects, ...current])
}
