/** Performs the reader's decision at the end of a lesson on a new branch, and plays up to its outcome. */
import { isEvent } from '#derive/lessons/lessonProgress.ts'
import type { LessonChoice, LessonEvent } from '#model/lesson.ts'
import type { Action } from '#model/scenario/document.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { App } from '../app.ts'
import { until } from '../links/opening.ts'
import { currentBranch, type Cursor } from '../session/session.ts'
import type { BranchName } from '../session/branchName.ts'

/** Upper limit of records between a decision and its outcome. */
const MAX_RECORDS = 20_000

/** Branch and cursor at which the question was asked; each choice starts there. */
export interface Crossroads {
  readonly branch: string
  readonly cursor: Cursor
}

export function crossroads(app: App): Crossroads {
  const { current, cursor } = app.store.getState()
  return { branch: current, cursor }
}

function found(trace: TraceStore, event: LessonEvent, from: number): number | null {
  for (let i = from; i < trace.count; i += 1) if (isEvent(trace, i, event)) return i
  return null
}

/**
 * Returns the ordinal of the record that shows the outcome; null if it does not occur or the reader has left the
 * branch.
 */
export async function decide(
  app: App,
  { branch, cursor }: Crossroads,
  choice: LessonChoice,
  name: BranchName,
): Promise<number | null> {
  const { intents, opener, store, playback } = app
  intents.switchBranch(branch)
  intents.setPlaying(false)
  intents.seek(cursor)
  intents.branchHere(name)
  // The list of choices already leads back to the former run, so the notice about the new branch is redundant.
  for (const { n, key } of store.getState().notices) if (key === 'notice.branched') intents.dismiss(n)
  for (const action of choice.does) {
    const details = intents.act(action as Omit<Action, 'atMs'>, name)
    if (details.length === 0) continue
    intents.notify({ key: 'notice.refused', params: {}, tone: 'error', details })
    return null
  }
  const { current } = store.getState()
  const outcome = (): number | null => {
    const { trace, aheadMs } = currentBranch(store.getState())
    return aheadMs <= cursor.at ? null : found(trace, choice.shows, cursor.ordinal + 1)
  }
  const isLeft = (): boolean => store.getState().current !== current
  const isOver = (): boolean => {
    const { trace, halted } = currentBranch(store.getState())
    return halted !== null || trace.count - cursor.ordinal > MAX_RECORDS
  }
  opener.writer.reach(cursor.ordinal + MAX_RECORDS + 1)
  await until(opener.writer, () => isLeft() || outcome() !== null || isOver())
  const ordinal = isLeft() ? null : outcome()
  if (ordinal === null) return null
  if (app.reducedMotion()) playback.land(ordinal)
  else intents.playUntil(ordinal)
  return ordinal
}
