/** Plays a run that solves a challenge up to the moment at which its goal holds. */
import { playToTime } from '#features/lessons/store/learning/challenge.ts'
import type { Goal, Verdict } from '#model/lesson/goal.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { useEffect, useState } from 'react'
import { useApp, useBranch, useOpenPanels, useSession } from '#ui/widgets/context.ts'

/** A goal holds as soon as a process runs. Its status updates should arrive too before playback pauses. */
const REPORT_MS = 200

/** Time by which the goal's conditions are met and the run's events are over. */
function resultTimeMs({ actions = [] }: ScenarioDocument, { conditions }: Goal, { items }: Verdict): number {
  return [
    ...items.map(({ finding }) => (finding?.is === 'reached' ? finding.atMs + REPORT_MS : 0)),
    ...conditions.map((condition) => ('fromMs' in condition ? (condition.fromMs ?? 0) : 0)),
    ...actions.map(({ atMs = 0 }) => atMs),
  ].reduce((a, b) => Math.max(a, b), 0)
}

/**
 * Plays once after each solving edit, but not for a run that opens solved, and not while a dialog covers the page.
 * `isPlaying` ends when playback pauses, at the result or because the learner stopped it.
 */
export function usePlayToResult(goal: Goal, verdict: Verdict | null) {
  const app = useApp()
  const document = useBranch((branch) => branch.document)
  const hasDialog = useOpenPanels(({ dialog }) => dialog !== null)
  const isPaused = useSession(({ playing }) => !playing)
  const atMs = verdict?.solved ? resultTimeMs(document, goal, verdict) : null
  const [started, setStarted] = useState(document)
  const [finished, setFinished] = useState(document)
  if (isPaused && finished !== started) setFinished(started)
  useEffect(() => {
    if (atMs === null || hasDialog || started === document) return undefined
    let isCurrent = true
    // Going back to a goal that already holds would hide what the learner has just done.
    const targetMs = Math.max(atMs, app.store.getState().cursor.at)
    void playToTime(app, targetMs).then(() => isCurrent && setStarted(document))
    return () => void (isCurrent = false)
  }, [app, atMs, hasDialog, started, document])
  return { atMs, isPlaying: atMs !== null && !hasDialog && finished !== document }
}
