/** Plays an attempt at a challenge up to the moment at which its goal holds, or at which it has failed. */
import { firstMissMs, type LastAttempt } from '#features/lessons/views/attempt.ts'
import { REPORT_MS, resultTimeMs } from '#features/lessons/store/learning/goalResult.ts'
import { playToOutcomeOfAttempt, playToTime } from '#features/lessons/store/learning/challenge.ts'
import type { Goal, Verdict } from '#model/lesson/goal.ts'
import { useEffect, useState } from 'react'
import { useApp, useBranch, useOpenPanels, useSession } from '#ui/widgets/context.ts'

/**
 * Plays once after each attempt, but not for the run that opens, and not while a dialog covers the page.
 * `isPlaying` ends when playback pauses, at the result or because the learner stopped it.
 */
export function usePlayToResult(goal: Goal, verdict: Verdict | null, failed: LastAttempt | null) {
  const app = useApp()
  const document = useBranch((branch) => branch.document)
  const hasDialog = useOpenPanels(({ dialog }) => dialog !== null)
  const isPaused = useSession(({ playing }) => !playing)
  const missMs = verdict && failed && firstMissMs(goal, verdict) + REPORT_MS
  const atMs = verdict?.solved ? resultTimeMs(document, goal, verdict) : missMs
  const actionMs = failed?.action?.atMs
  const [started, setStarted] = useState(document)
  const [finished, setFinished] = useState(document)
  if (isPaused && finished !== started) setFinished(started)
  useEffect(() => {
    if (atMs === null || hasDialog || started === document) return undefined
    let isCurrent = true
    // Going back to a goal that already holds would hide what the learner has just done.
    const targetMs = Math.max(atMs, app.store.getState().cursor.at)
    const playing = actionMs === undefined ? playToTime(app, targetMs) : playToOutcomeOfAttempt(app, actionMs, targetMs)
    void playing.then(() => isCurrent && setStarted(document))
    return () => void (isCurrent = false)
  }, [app, atMs, actionMs, hasDialog, started, document])
  return { atMs, isPlaying: atMs !== null && !hasDialog && finished !== document }
}
