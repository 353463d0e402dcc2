/** What the view shows for a selection: the plan, and the entries of its two lists. */
import { ok, type Result } from '#base/result.ts'
import { settingsAt, subjectNamesAt } from '#features/whatIf/derive/choices.ts'
import { type Choice, type Plan, planAt, type PlanProblem, suggestionAt } from '#features/whatIf/derive/plan.ts'
import type { SettingId } from '#model/settings/ids.ts'
import { currentBranch, type Cursor, type Session, runAt } from '#store/session/session.ts'
import { watchedRowAt } from '#store/session/watchedRow.ts'

export interface ViewModel {
  readonly plan: Plan
  readonly settings: ReturnType<typeof settingsAt>
  readonly subjects: readonly string[]
  /** The subject that the user has chosen, to keep for another setting unless only other subjects have its event. */
  readonly subjectFor: (setting: string) => string | undefined
}

export function viewModelAt(
  session: Session,
  cursor: Cursor,
  choice: Choice,
  document = currentBranch(session).document,
): Result<ViewModel, PlanProblem> {
  const { words } = session
  const now = runAt(session, cursor)
  const row = watchedRowAt(currentBranch(session), now.at)
  const isWatched = row?.setting === choice.setting && row.subject === choice.subject
  const planned = planAt(now, document, words, isWatched ? row : choice)
  if (!planned.ok) return planned
  const plan = planned.value
  const name = plan.target.workload.id
  const { withEvent, withoutEvent } = settingsAt(now, document, [
    suggestionAt(now, document, words),
    plan.hasEvent ? plan.setting : null,
  ])
  const unlisted: readonly SettingId[] = [...withEvent, ...withoutEvent].includes(plan.setting) ? [] : [plan.setting]
  return ok({
    plan,
    settings: { withEvent, withoutEvent: [...withoutEvent, ...unlisted] },
    subjects: [...new Set([...subjectNamesAt(now, document, plan.setting), name])],
    subjectFor: (setting) => {
      if (choice.subject === undefined) return undefined
      const other = planAt(now, document, words, { setting, subject: name })
      return other.ok && other.value.hasEvent === withEvent.includes(other.value.setting) ? name : undefined
    },
  })
}
