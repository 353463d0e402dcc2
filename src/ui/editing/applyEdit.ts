/** Applies an edit of the run's past, remembers it for `EditRemark`, and names the actions that suffer from it. */
import { sameJson } from '#base/json.ts'
import { translatedError } from '#content/locales/errorText.ts'
import type { FeatureWords, Words } from '#content/locales/words.ts'
import { anchorsOf, withAnchors } from '#views/loss/anchors.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { actionsWithoutSubject, withoutOrphans } from '#model/scenario/orphans.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import type { App } from '#store/app.ts'
import type { OnRefused } from '#store/session/refusal.ts'
import { revise } from '#store/session/revise.ts'
import { type Branch, currentBranch } from '#store/session/session.ts'
import { refusedActions, reportMissingMessages, reportRefusals, reportSuffering } from './editNotices.ts'
import { type Baseline, lastEditStore } from './lastEdit.ts'
import { servingAt, SOON_MS } from './serving.ts'

export type EditingWords = FeatureWords<'editing'>

export interface Edit {
  readonly change: (document: ScenarioDocument) => ScenarioDocument
  /** One sentence on what was changed. */
  readonly describe: (words: EditingWords) => string
  /** Successive edits with the same value, such as presses of one stepper, are one step of Undo. */
  readonly series?: object | undefined
  /** Whether the edit removes something, so that what refers to it goes too. Otherwise such a reference is an error. */
  readonly removes?: boolean
  readonly onRefused?: OnRefused | undefined
}

function baselineOf(branch: Branch, atMs: number): Baseline {
  const { document, simulatedUntilMs } = branch
  return {
    document,
    simulatedUntilMs,
    atMs,
    serving: servingAt(branch, atMs),
    servingSoon: servingAt(branch, atMs + SOON_MS),
    refused: new Set(refusedActions(branch, simulatedUntilMs)),
    anchors: anchorsOf(branch, branch.trace.ordinalAt(simulatedUntilMs)),
  }
}

/** Returns false if the edit is refused; `onRefused` or else a notice then says why. */
export function applyEdit(app: App, words: Words, { change, describe, series, removes, onRefused }: Edit): boolean {
  const session = app.store.getState()
  const branch = currentBranch(session)
  const last = lastEditStore.getState()
  const amends =
    last !== null &&
    series !== undefined &&
    last.series === series &&
    last.document === branch.document &&
    last.before.atMs === session.cursor.at
  const before = amends ? last.before : baselineOf(branch, session.cursor.at)
  // Each press of a series changes the document from before the series, so that going back to its value restores it.
  const changed = change(before.document)
  const {
    document: edited,
    actions,
    others,
  } = removes ? withoutOrphans(changed) : { document: changed, actions: [], others: [] }
  const shiftsMessages =
    removes || !sameJson([edited.actions, edited.frameworks], [before.document.actions, before.document.frameworks])
  const document = shiftsMessages ? withAnchors(before.document, edited, before.anchors) : edited
  if (sameJson(document, branch.document)) return true
  if (!revise(app.opener.writer, document, { amends, onRefused })) return false
  lastEditStore.setState(sameJson(document, before.document) ? null : { document, before, describe, series }, true)
  const withoutSubject = actionsWithoutSubject(before.document, document)
  reportSuffering(app, words, 'removed', [...actions, ...others])
  reportSuffering(app, words, 'noSubject', withoutSubject)
  void reportRefusals(app, words, before, withoutSubject)
  void reportMissingMessages(app, words, before, edited)
  return true
}

/** Applies the edit of a field. Returns the sentence that the field shows if the edit is refused, or null. */
export function applyFieldEdit(
  app: App,
  words: Words,
  edit: Edit,
  explain?: (issue: ParseIssue) => string | null,
): string | null {
  let sentence: string | null = null
  const onRefused: OnRefused = ([issue]) => {
    if (issue)
      sentence = explain?.(issue) ?? words.with('editing').t('error.refused', { why: translatedError(words, issue) })
  }
  applyEdit(app, words, { ...edit, onRefused })
  return sentence
}
