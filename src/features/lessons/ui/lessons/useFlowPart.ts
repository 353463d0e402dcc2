/** Connects a lesson's card with Flow: whether the part's text describes the picture, and what the sheet shows of it. */
import { sameJson } from '#base/json.ts'
import { earlierStopOrdinal, type LessonProgress } from '#features/lessons/views/lessonProgress.ts'
import { advanceLesson } from '#features/lessons/store/learning/lessonNext.ts'
import { dueMsOf } from '#features/lessons/store/learning/lessonRun.ts'
import { usesLessonScenario } from '#features/lessons/store/learning/lessonUndo.ts'
import type { Lesson, LessonAction, Part } from '#model/lesson/document.ts'
import { viewOfPart } from '#model/lesson/lessonView.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { fitsFlow, showsFlow } from '#store/session/flow.ts'
import { flowLessonStore } from '#store/session/lessonStores.ts'
import { currentBranch, type Cursor, type Session } from '#store/session/session.ts'
import { useLayoutEffect, useMemo } from 'react'
import { useApp, useBranch, useOpenPanels, useSession } from '#ui/widgets/context.ts'
import { usePartTexts } from './useLesson.ts'

/** `between`: the run is not at the part's moment. `offScript`: it is not the run that the lesson describes. */
export type PartPlace = 'atPart' | 'between' | 'offScript'

function useIsAtStop({ part, partPositions }: LessonProgress): boolean {
  return useSession(({ playing, cursor }) => !playing && cursor.ordinal === partPositions[part]?.stop?.ordinal)
}

/**
 * The text always stays if the part is neither shown in Flow nor written for it. So does that of an exercise, which the
 * learner needs while the run moves.
 */
export function usePartPlace(lesson: Lesson, progress: LessonProgress): PartPlace {
  const { part, task, strayActions } = progress
  const isFlow = useSession(viewOfPart(lesson, part).isFlow ? fitsFlow : showsFlow)
  const document = useBranch((branch) => branch.document)
  const isOwnScenario = useMemo(() => usesLessonScenario(lesson, document), [lesson, document])
  const isPinned = useOpenPanels(({ answer, isAtEnding }) => Boolean(answer?.from) || isAtEnding)
  const isAtStop = useIsAtStop(progress)
  const { parts } = lesson
  if (!isFlow || isPinned || parts.length === 1 || parts[part]?.goal || task === 'open') return 'atPart'
  const followsGoal = parts.slice(0, part).some(({ goal }) => goal)
  if (strayActions.length > 0 || (!isOwnScenario && !followsGoal)) return 'offScript'
  return isAtStop ? 'atPart' : 'between'
}

/** The part whose text is on the screen, or else the one that the run is on its way to. */
export function useComingPart({ part, partPositions }: LessonProgress, place: PartPlace): number {
  const isBeforeStop = useSession(({ cursor }) => cursor.ordinal < (partPositions[part]?.stop?.ordinal ?? -1))
  return place === 'between' && !isBeforeStop ? part + 1 : part
}

/** The first action that the scenario performs on the way to the next part. */
function nextScriptedAction({ scenario, parts }: Lesson, { part, partPositions, next, task }: LessonProgress) {
  const stop = partPositions[part]?.stop
  const nextPart = parts[part + 1]
  if (!stop || !nextPart || task === 'open' || parts[part]?.goal) return null
  const untilMs = next?.at ?? dueMsOf(stop.at, nextPart)
  const action = scenario.actions?.find(({ atMs }) => atMs > stop.at && atMs <= untilMs)
  if (!action) return null
  const { atMs: _atMs, ...untimed } = action
  return untimed as LessonAction
}

/** The first part is about the last action before it, if there is one. Earlier rows only set the scene. */
function setupUntil({ scenario }: Lesson, trace: TraceStore, stop: Cursor): number {
  const times = (scenario.actions ?? []).map(({ atMs }) => atMs).filter((atMs) => atMs <= stop.at)
  return times.length > 0 ? trace.ordinalAt(Math.max(...times) - 1) : stop.ordinal
}

function earlierUntilOf(lesson: Lesson, { part, partPositions }: LessonProgress, place: PartPlace, session: Session) {
  if (lesson.parts[part]?.goal || place === 'offScript') return -1
  const { ordinal } = session.cursor
  const stop = partPositions[part]?.stop
  if (stop && (ordinal > stop.ordinal || (place === 'between' && ordinal === stop.ordinal))) return stop.ordinal
  if (stop && part === 0) return setupUntil(lesson, currentBranch(session).trace, stop)
  return earlierStopOrdinal(partPositions, part)
}

export function useFlowSheet(lesson: Lesson, progress: LessonProgress, place: PartPlace): void {
  const app = useApp()
  const format = usePartTexts(lesson, progress.part)
  const isAtMoment = useIsAtStop(progress) && place === 'atPart'
  const isShown = useOpenPanels(({ answer, isAtEnding }) => !answer?.from && !isAtEnding) && isAtMoment
  const { callouts = [], showsResult = false } = lesson.parts[progress.part] as Part
  const earlierUntil = useSession((session) => earlierUntilOf(lesson, progress, place, session))
  // Callouts stand in for the first part's rows, which therefore do not turn up later, unexplained.
  const hiddenUntil = (lesson.parts[0]?.callouts?.length ? progress.partPositions[0]?.stop?.ordinal : null) ?? -1
  const isAtResult = isShown && showsResult
  const action = isShown ? nextScriptedAction(lesson, progress) : null
  const labels = isShown
    ? callouts.map(({ lane, title, text }) => ({ lane, title: format(title), text: format(text) }))
    : []
  // The card renders at each move of the cursor, and Flow must not follow unless something has changed.
  useLayoutEffect(() => {
    const shown = flowLessonStore.getState()
    const before = [shown.earlierUntil, shown.hiddenUntil, shown.isAtResult, shown.callouts, shown.next?.action ?? null]
    if (sameJson(before, [earlierUntil, hiddenUntil, isAtResult, labels, action])) return
    const next = action && { action, press: () => void advanceLesson(app) }
    flowLessonStore.setState({ earlierUntil, hiddenUntil, isAtResult, callouts: labels, next })
  })
  useLayoutEffect(() => () => flowLessonStore.setState(flowLessonStore.getInitialState()), [])
}
