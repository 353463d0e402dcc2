/** Applies an edit of the run's past, remembers it for `EditRemark`, and names the actions that suffer from it. */
import { sameJson } from '#base/json.ts'
import { translatedError } from '#content/locales/errorText.ts'
import type { FeatureWords, Words } from '#content/locales/words.ts'
import { refusalOfAction, RESPONDS_WITHIN_MS } from '#derive/actionRefusal.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { actionsWithoutSubject, withoutOrphans } from '#model/scenario/orphans.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import type { App } from '#store/app.ts'
import { isLive } from '#store/live/live.ts'
import { revise } from '#store/session/revise.ts'
import { type Branch, currentBranch } from '#store/session/session.ts'
import { waitForRecords } from '#store/session/waitForRecords.ts'
import { actionLabel } from '../acting/actionLabel.ts'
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
}

const MAX_NAMED = 8

function refusedActions({ document, trace }: Branch): readonly Action[] {
  return (document.actions ?? []).filter((action) => refusalOfAction(trace, action.do, action.atMs ?? 0) !== null)
}

function baselineOf(branch: Branch, atMs: number): Baseline {
  const { document, simulatedUntilMs } = branch
  return {
    document,
    simulatedUntilMs,
    atMs,
    serving: servingAt(branch, atMs),
    servingSoon: servingAt(branch, atMs + SOON_MS),
    refused: new Set(refusedActions(branch)),
  }
}

function actionAndTime(words: Words, action: Action): string {
  return words.with('editing').t('actionAt', { action: actionLabel(words, action), s: (action.atMs ?? 0) / 1000 })
}

function report(
  { store, intents }: App,
  words: Words,
  kind: 'removed' | 'noSubject' | 'refused',
  names: readonly string[],
): void {
  const key = `notice.edit.${kind}` as const
  for (const notice of store.getState().notices) if (notice.key === key) intents.dismiss(notice.n)
  if (names.length === 0) return
  const rest = names.length > MAX_NAMED ? [words.with('editing').t('more', { count: names.length - MAX_NAMED })] : []
  intents.notify({ key, params: { list: words.list([...names.slice(0, MAX_NAMED), ...rest]) }, tone: 'warning' })
}

/** Only the replay shows that, say, a task has another id now. We look as far as the run before the edit had come. */
async function reportRefusals(app: App, words: Words, before: Baseline, named: readonly Action[]): Promise<void> {
  const lastMs = currentBranch(app.store.getState()).scenario.actions.at(-1)?.atMs ?? 0
  const atMs = Math.min(before.simulatedUntilMs, lastMs + RESPONDS_WITHIN_MS)
  const branch = await waitForRecords(app.opener.writer, { atMs }, { endsOnEdit: true })
  if (!branch) return
  const refused = refusedActions(branch).filter(
    (action) => (action.atMs ?? 0) <= atMs && !before.refused.has(action) && !named.includes(action),
  )
  report(
    app,
    words,
    'refused',
    refused.map((action) => actionAndTime(words, action)),
  )
}

/** Returns the errors of an edit that is refused; it then changes nothing. */
export function applyEdit(app: App, words: Words, { change, describe, series, removes }: Edit): readonly ParseIssue[] {
  const session = app.store.getState()
  if (isLive(session)) return [{ path: '', message: words.with('editing').t('live') }]
  const branch = currentBranch(session)
  const changed = change(branch.document)
  const { document, actions, others } = removes
    ? withoutOrphans(changed)
    : { document: changed, actions: [], others: [] }
  if (sameJson(document, branch.document)) return []
  const last = lastEditStore.getState()
  const amends =
    last !== null &&
    series !== undefined &&
    last.series === series &&
    last.document === branch.document &&
    last.before.atMs === session.cursor.at
  const before = amends ? last.before : baselineOf(branch, session.cursor.at)
  const issues = revise(app.opener.writer, document, { amends })
  if (issues.length > 0) return issues
  lastEditStore.setState(sameJson(document, before.document) ? null : { document, before, describe, series }, true)
  const withoutSubject = actionsWithoutSubject(before.document, document)
  if (removes) report(app, words, 'removed', [...actions.map((action) => actionAndTime(words, action)), ...others])
  report(
    app,
    words,
    'noSubject',
    withoutSubject.map((action) => actionAndTime(words, action)),
  )
  void reportRefusals(app, words, before, withoutSubject)
  return []
}

/** The first of the issues as a sentence for a field; null if there is none. */
export function refusalSentence(words: Words, [issue]: readonly ParseIssue[]): string | null {
  return issue ? words.with('editing').t('error.refused', { why: translatedError(words, issue) }) : null
}
