/**
 * Computes the comparison of two branches (forks of a run). It waits until the worker has simulated both up to a common
 * end, then compares their outcomes, their chapters (episodes, such as a launch) and the rows of their diagrams.
 */
import {
  eitherChapter,
  type Both,
  forBothSides,
  type ChapterPair,
  isSameOutcome,
  pairChapters,
} from '#derive/compare/chapters.ts'
import { type ComparedRun, type Differences, findRowDifferences } from '#derive/compare/differences.ts'
import { type Edits, editsBetween } from '#derive/compare/edits.ts'
import { type Outcomes, compareOutcomes } from '#derive/compare/outcomes.ts'
import { diagramModelOf } from '#derive/diagram/diagram.ts'
import type { ViewOptions } from '#derive/view.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { App } from '#store/app.ts'
import { comparisonStore } from '#store/compare/comparing.ts'
import type { Branch, Session } from '#store/session/session.ts'
import { useEffect, useMemo, useState } from 'react'
import { useApp, useSession, useSessionShallow, useWords } from '../../../widgets/context.ts'

export interface Comparison {
  readonly runs: Both<ComparedRun>
  /** Virtual ms up to which the runs are compared. */
  readonly untilMs: number
  readonly view: ViewOptions
  readonly edits: Edits
  readonly outcomes: Outcomes
  readonly pairs: readonly ChapterPair[]
  /** The chapter with the most important difference; null if the runs have no chapters. */
  readonly mostDifferentPair: ChapterPair | null
  readonly differences: Differences
}

/** Virtual ms after the last differing action at which outcomes are read; a little below the worker's lookahead. */
const SETTLE_MS = 55_000
/** A run that has not advanced for this long, in real time, is compared as far as it is. */
const STALLED_MS = 1500

const branchesOf = ({ branches }: Session, ids: Both<string>): Both<Branch> =>
  forBothSides((side) => branches[ids[side]] as Branch)

/** Virtual ms up to which a branch is simulated. */
const simulatedEndMs = ({ halted, trace, simulatedUntilMs }: Branch): number =>
  halted ? (trace.at[trace.count - 1] ?? 0) : simulatedUntilMs

/** Time of the last action that only one run has; if they differ from the start, of the last one before the cursor. */
function lastEditMs({ left, right }: Both<Branch>, cursorMs: number): number {
  const edits = editsBetween(left.document, right.document)
  const past = edits.keys.length > 0 ? (left.document.actions ?? []).filter(({ atMs = 0 }) => atMs <= cursorMs) : []
  return [...edits.left, ...edits.right, ...past].reduce((last, { atMs = 0 }) => Math.max(last, atMs), 0)
}

/** Moves the cursor forward to a time, or to the end of the current run. */
function seekForward({ store, intents }: App, branch: Branch, ms: number): void {
  const at = Math.min(ms, simulatedEndMs(branch))
  if (at > store.getState().cursor.at) intents.seek({ ordinal: branch.trace.ordinalAt(at), at })
}

/**
 * The end of the comparison: when the last differing action has had time to act, or the furthest place at which the
 * cursor has rested. It never moves back, so the outcomes stay while the user steps through the differences. Null until
 * both runs are simulated that far.
 */
function useComparisonEndMs(ids: Both<string>): number | null {
  const app = useApp()
  // A branch's `epoch` rises with each edit, so an edit of either run resets the end.
  const epochs = useSession(({ branches }) => `${branches[ids.left]?.epoch} ${branches[ids.right]?.epoch}`)
  const [end, setEnd] = useState<{ readonly epochs: string; readonly ms: number } | null>(null)
  useEffect(() => {
    const initialSession = app.store.getState()
    const editMs = lastEditMs(branchesOf(initialSession, ids), initialSession.cursor.at)
    let untilMs = -1
    let stallTimer: ReturnType<typeof setTimeout> | undefined
    const extendEnd = (isStalled = false): void => {
      const session = app.store.getState()
      const isStillCompared = session.current === ids.left && session.branches[ids.right] !== undefined
      const hasEnd = untilMs >= 0
      if (!isStillCompared || (session.playing && hasEnd)) return
      const { left, right } = branchesOf(session, ids)
      const wantedMs = Math.max(editMs + SETTLE_MS, session.cursor.at)
      // A run that has halted gets no more records, so it does not limit how far both have reached.
      const reachedMs = Math.min(
        wantedMs,
        ...[left, right].map(({ halted, simulatedUntilMs }) => (halted ? Infinity : simulatedUntilMs)),
      )
      const newEndMs = Math.min(reachedMs, Math.max(simulatedEndMs(left), simulatedEndMs(right)))
      clearTimeout(stallTimer)
      if (newEndMs <= untilMs || left.trace.count === 0 || right.trace.count === 0) return
      if (reachedMs < wantedMs && !isStalled) {
        stallTimer = setTimeout(() => extendEnd(true), STALLED_MS)
        return
      }
      untilMs = newEndMs
      setEnd({ epochs, ms: newEndMs })
      // A comparison that the user has just started moves the cursor to its end, once.
      if (!comparisonStore.getState().seeksOutcome) return
      comparisonStore.setState({ seeksOutcome: false })
      seekForward(app, left, newEndMs)
    }
    const stop = app.store.subscribe(() => extendEnd())
    extendEnd()
    return () => {
      stop()
      clearTimeout(stallTimer)
    }
  }, [app, ids, epochs])
  return end?.epochs === epochs ? end.ms : null
}

function findMostDifferentPair(pairs: readonly ChapterPair[], { workloads }: Outcomes): ChapterPair | null {
  const differing = pairs.filter((pair) => !isSameOutcome(pair))
  const workload = workloads.find(({ mainDifference }) => mainDifference !== null)?.workload
  const ofWorkload = differing.filter((pair) => eitherChapter(pair).subject === (workload?.id || workload?.framework))
  return ofWorkload[0] ?? differing[0] ?? pairs.at(-1) ?? null
}

/** Null while the runs are being simulated. */
export function useComparison(ids: Both<string>): Comparison | null {
  const words = useWords()
  const untilMs = useComparisonEndMs(ids)
  const chosenView = useSession((session) => session.view)
  const [left, right] = [useRun(ids.left, untilMs), useRun(ids.right, untilMs)]
  return useMemo(() => {
    if (untilMs === null) return null
    // An instance has no counterpart in the other run, so the comparison follows an app or everything.
    const follow = chosenView.follow?.kind === 'app' ? chosenView.follow : ({ kind: 'all' } as const)
    const view = { ...chosenView, follow }
    const runs = forBothSides((side) => {
      const run = { left, right }[side]
      return { ...run, diagram: diagramModelOf(run.trace, run.scenario, view, words) }
    })
    const outcomes = compareOutcomes(runs)
    const pairs = pairChapters(forBothSides((side) => runs[side].diagram.chaptersAt(runs[side].ordinal)))
    const edits = editsBetween(left.document, right.document)
    const differences = findRowDifferences(runs, pairs, {
      isOverview: view.figure === 'overview',
      sameUntilMs: identicalUntilMs(left.document, right.document),
    })
    return {
      runs,
      untilMs,
      view,
      edits,
      outcomes,
      pairs,
      mostDifferentPair: findMostDifferentPair(pairs, outcomes),
      differences,
    }
  }, [left, right, untilMs, chosenView, words])
}

/** A branch up to a time. The same object while later records arrive. */
function useRun(id: string, untilMs: number | null) {
  return useSessionShallow(({ branches }) => {
    const branch = branches[id] as Branch
    const { trace, scenario, document } = branch
    const at = Math.min(untilMs ?? 0, simulatedEndMs(branch))
    return { trace, scenario, document, cuts: trace.cuts, ordinal: trace.ordinalAt(at), at }
  })
}
