/** The search for fixes, which the caption and the Why? dialog share. A worker simulates one change after another. */
import type { Words } from '#content/locales/words.ts'
import { type Edits, editsBetween } from '#views/compare/edits.ts'
import type { ActionGroup } from '#narration/repairs/repairGroups.ts'
import type { UntimedAction } from '#narration/repairs/repairs.ts'
import { effectText, joinClauses, priceText } from '#narration/text/fixText.ts'
import { pendingWorkloadOf } from '#facts/why/explain.ts'
import { type InstanceFindings, instanceFindings } from '#facts/why/instanceFindings.ts'
import type { Subject } from '#model/explanation.ts'
import type { Fix } from '#model/fixes.ts'
import { applyPatch } from '#model/patch.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { App } from '#store/app.ts'
import { isAtPresent, isLive } from '#store/live/live.ts'
import { applyFix } from '#store/session/applyFix.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { currentBranch, type Cursor } from '#store/session/session.ts'
import { useMemo } from 'react'
import { performGroupAction } from '../../../acting/groupActions.ts'
import type { Choice } from '../../../widgets/ChoiceList.tsx'
import { useApp } from '../../../widgets/context.ts'
import { useKeyedState } from '../../../widgets/useKeyedState.ts'
import { useWorkerAnswer } from '../../../widgets/useWorkerAnswer.ts'
import { fixBranchName, fixText } from './displayText.ts'

/** Virtual ms that the run continues after the waiting task has launched. */
const RUN_PAST_LAUNCH_MS = 30_000

export interface FixQuestion {
  readonly subject: Subject
  /** The scenario and the moment that the changes are tried on. */
  readonly document: ScenarioDocument
  readonly cursor: Cursor
}

/** Runs the search in a worker, and returns its results as they come in. Stopping it keeps the fixes found so far. */
export function useFixSearch({ subject, cursor, document }: FixQuestion, isPaused = false) {
  const now = useInstancesAt(subject, cursor)
  const scenarioJson = useMemo(() => printScenario(document), [document])
  // The ordinal is the index of a trace record; it is negative before the first record.
  const record = cursor.ordinal < 0 ? {} : { record: cursor.ordinal }
  const question = { kind: 'fixes', text: scenarioJson, subject, at: Math.floor(cursor.at), ...record } as const
  // This state is reset when its key changes, so that another question starts a new search.
  const [fixesAtStop, setFixesAtStop] = useKeyedState<readonly Fix[]>(JSON.stringify([subject, cursor]) + scenarioJson)
  const isStopped = fixesAtStop !== undefined
  const request = useWorkerAnswer(isStopped ? null : question, { isPaused })
  const partialResult = request.state === 'asking' ? request.part : undefined
  const remedies = request.state === 'answered' ? request.answer : partialResult
  const fixes = fixesAtStop ?? remedies?.fixes ?? []
  return { request, remedies, fixes, now, isStopped, stop: () => setFixesAtStop(fixes) }
}

function extendPastLaunch(document: ScenarioDocument, launchesAtMs: number): ScenarioDocument {
  const { untilMs } = document
  if (typeof untilMs !== 'number' || untilMs > launchesAtMs) return document
  return { ...document, untilMs: launchesAtMs + RUN_PAST_LAUNCH_MS }
}

/** The subject's instances at the question, on which the wording of a forecast depends. */
function useInstancesAt(subject: Subject, { ordinal, at }: Cursor): InstanceFindings {
  const { trace, scenario } = currentBranch(useApp().store.getState())
  return useMemo(() => {
    const moment = { trace, scenario, ordinal, at }
    return instanceFindings(moment, subject, pendingWorkloadOf(moment, subject))
  }, [trace, scenario, ordinal, at, subject])
}

function withoutTime(action: Action): UntimedAction {
  const { atMs: _, ...untimed } = action
  return untimed as UntimedAction
}

/** The fix as actions to perform right now. Null if it changes the past or the setup, or waits between its actions. */
function immediateActions(cursor: Cursor, { left: added, right: replaced, keys }: Edits): ActionGroup | null {
  // A live cluster's clock may have moved on since the fix was tested.
  const testedAtMs = Math.min(cursor.at, added[0]?.atMs ?? 0)
  const areImmediate = added.every(({ atMs = 0 }) => atMs - testedAtMs <= 1)
  const [first, ...others] = added.map(withoutTime)
  return first && areImmediate && replaced.length + keys.length === 0 ? [first, ...others] : null
}

/** A list entry that applies the fix. */
export function fixChoice(app: App, words: Words, question: FixQuestion, fix: Fix, now: InstanceFindings): Choice {
  const { document, cursor } = question
  const text = fixText(words, fix)
  const patched = applyPatch(document, fix.change)
  const edits = editsBetween(patched.ok ? (patched.value as ScenarioDocument) : document, document)
  const liveActions = () => (isAtPresent(app.store.getState()) ? immediateActions(cursor, edits) : null)
  const open = (): void => {
    if (!patched.ok) return
    const actions = liveActions()
    closeDialog(app.panels)
    if (actions) return performGroupAction(app, words, actions, text)
    const atMs = fix.observed?.atMs ?? fix.launchesAtMs
    const changed = extendPastLaunch(patched.value as ScenarioDocument, atMs)
    // A new branch is named after the fix. We keep what `fixText` needs, to write the name again in another language.
    const textInputs = { is: 'fix', does: fix.does, facts: fix.facts, ...(fix.also && { also: fix.also }) } as const
    const branchName = { text: fixBranchName(words, fix), lang: words.lang, from: textInputs }
    applyFix(app, changed, branchName, atMs, Math.floor(cursor.at))
  }
  const effect = effectText(words, fix, cursor.at, now)
  const pageOnlyNote = isLive(app.store.getState()) && !liveActions() ? words.with('why').t('pageOnly') : null
  const clauses = [priceText(words, fix), pageOnlyNote]
  const price = clauses.some(Boolean) ? joinClauses(words, clauses) : null
  const name = words.with('why').t('applyFix', { fix: words.series([text, effect, price ?? ''].filter(Boolean)) })
  return { label: text, name, effect, price, run: open }
}
