/** Names the other action if a headline is about damage that the result's own action has not done. */
import { actsOn } from '#model/actions/traits.ts'
import { censusAt, headcountAt } from '#facts/history/census.ts'
import { serviceAt } from '#facts/history/service.ts'
import { isApp, stepAt } from '#facts/history/steps.ts'
import type { UserAction, Workload } from '#facts/history/types.ts'
import type { Chapter } from '../chapters/chapter.ts'
import { censusClauses, countText } from '../text/censusText.ts'
import { causeLabel } from './change.ts'
import type { Context, Lead } from './context.ts'
import { blameOfSurplus, outOfReach, servingStrays } from './duplicates.ts'
import type { Impact } from './impacts.ts'
import { beliefNote, joinSentences } from './impactText.ts'

/** "After agent-1 lost power, /web was short of instances." Empty without a cause. */
export function originText(context: Context, { id: name }: Workload, action: UserAction | undefined): string {
  const { phrases, change } = context
  const cause = action && causeLabel(context, action, 'after')
  if (!cause) return ''
  // Two actions of one kind would have the same name.
  const isAlike = change.actions.some((one) => one.action?.do === action.action.do && one.workload?.id === name)
  return phrases.t(isAlike ? 'impact.earlierOrigin' : 'impact.origin', { cause, name })
}

/** For an app that has too many instances through another action. Its caption would give the count without that cause. */
export function inheritedSurplus(context: Context, app: Workload, waitCause: () => string): Partial<Lead> | null {
  const { now, phrases } = context
  const { wanted = 0 } = stepAt(app.counts, now.ordinal) ?? {}
  if (!isApp(app) || serviceAt(app, now.ordinal) <= wanted) return null
  // The extra instances of an upgrade are intended.
  const hasOrphan = censusAt(now, app).some(
    ({ state, belief, mustStop }) => state === 'serving' && belief === 'unlisted' && !mustStop,
  )
  if (!hasOrphan && servingStrays(now, app).length + outOfReach(now, app).length === 0) return null
  const { cause, isInherited } = blameOfSurplus(context, app)
  if (!isInherited || phrases.words.hidesCauses) return null
  const since = (cause && causeLabel(context, cause, 'since')) || phrases.t('when.meanwhile')
  const detail = (): string => {
    const origin = phrases.t('impact.surplusThrough', { cause: since, name: phrases.nameOf(app) })
    const status = { ...headcountAt(now, app), framework: app.framework, isBatch: false }
    return joinSentences(phrases, [
      phrases.sentence(phrases.withDetail(origin, countText(phrases.words, status))),
      ...censusClauses(phrases.words, status),
      beliefNote(phrases, app, now),
    ])
  }
  return {
    isInherited: true,
    cause,
    detail: () => joinSentences(phrases, [detail(), waitCause()]),
    briefDetail: detail,
  }
}

/** An app that has recovered from the losses of another action has not waited for the change. */
export function withInheritedRecovery(
  context: Context,
  impacts: readonly Impact[],
  chapter: Chapter,
  lead: Lead,
): Lead {
  const { now, overview, phrases, change, period } = context
  const [impact, ...more] = impacts.filter(({ workload }) => workload === lead.subject)
  if (!impact?.isInherited || impact.isOpen || more.length > 0 || lead.isTrouble || lead.isInherited) return lead
  const isRequested = change.actions.some(
    ({ action, workload }) => action && workload?.history === impact.workload && !actsOn(action, 'task'),
  )
  if (chapter.outcome !== 'running' || isRequested || period.helped.includes(impact.workload)) return lead
  return {
    ...lead,
    headline: overview.captionAt(chapter.id, now.ordinal).headline,
    isInherited: true,
    cause: impact.cause,
    detail: () => joinSentences(phrases, [originText(context, impact.workload, impact.cause), lead.detail()]),
    phases: () => [],
    measure: () => null,
  }
}
