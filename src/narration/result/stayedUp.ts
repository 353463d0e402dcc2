/** The result of a repair whose fault has cost no app an instance. */
import { actsOn, crashes } from '#model/actions/traits.ts'
import { lacksInstances, serviceSince } from '#facts/history/service.ts'
import { isApp, stepAt, workloadOwner, workloadsUntil } from '#facts/history/steps.ts'
import type { UserAction, Workload } from '#facts/history/types.ts'
import { nonEmptyTexts, type Phrases, roundedTime } from '../text/phrases.ts'
import { lastChangeAt } from './change.ts'
import type { Context, Lead } from './context.ts'
import { duplicatesIn } from './duplicates.ts'
import { faultRule, lateReturnText } from './notes.ts'
import { standingOutageTexts } from './others.ts'

/** Whether a fault has hit an app's scheduler, or an agent with one of its instances. */
function wasExposed({ framework, tasks }: Workload, { action, ordinal }: UserAction): boolean {
  if (!actsOn(action, 'scheduler', 'agent', 'link', 'daemon')) return false
  const targets: readonly unknown[] = Object.values(action).flat()
  return (
    targets.includes(framework) ||
    tasks.some(({ agent, steps }) => targets.includes(agent) && stepAt(steps, ordinal)?.state === 'running')
  )
}

/** A total of duplicates over several apps would match no other figure on the screen. */
function headlineOf(phrases: Phrases, apps: readonly Workload[], duplicateCounts: readonly number[]): string {
  const name =
    apps.length > 2
      ? phrases.t('impact.apps', { count: apps.length })
      : phrases.words.list(apps.map((app) => phrases.nameOf(app)))
  const [count] = duplicateCounts
  if (count === undefined) return phrases.t('impact.stayedUp', { name })
  if (apps.length === 1) return phrases.t('impact.ranTwice', { name, count })
  const { length } = duplicateCounts
  return phrases.t(length === apps.length ? 'impact.allRanTwice' : 'impact.someRanTwice', { name, count: length })
}

/** Null unless every app that the fault could have harmed has served in full, and all is well again. */
export function stayedUpLead(context: Context): Lead | null {
  const { now, scan, overview, phrases, change, period } = context
  const { fault, faults, helped } = period
  const [repair] = change.actions
  if (phrases.words.hidesCauses) return null
  if (
    !fault ||
    !repair ||
    helped.length > 0 ||
    period.fromMs > fault.atMs ||
    (overview.settledAt(repair.id) ?? Infinity) > now.ordinal
  )
    return null
  const fromMs = fault.atMs
  const apps = workloadsUntil(scan.history, fault.ordinal).filter(
    (app) => isApp(app) && faults.some((one) => wasExposed(app, one)) && serviceSince(app, fromMs, now).most > 0,
  )
  const duplicates = duplicatesIn(context, apps).filter(({ isInherited }) => !isInherited)
  const hasStayedUp = (app: Workload): boolean => {
    const { fewest, shortMs, serving } = serviceSince(app, fromMs, now)
    return (
      fewest > 0 &&
      (shortMs === 0 || duplicates.length > 0) &&
      serving === stepAt(app.counts, now.ordinal)?.wanted &&
      !lacksInstances(app, now.ordinal)
    )
  }
  const [worst] = duplicates
  const first = worst?.app ?? apps[0]
  if (!first || !apps.every(hasStayedUp) || standingOutageTexts(phrases, now, change).length > 0) return null
  return {
    headline: headlineOf(
      phrases,
      apps,
      duplicates.map(({ count }) => count),
    ),
    subject: first,
    affected: null,
    isTrouble: false,
    owner: workloadOwner(first),
    waiting: null,
    detail: () => {
      if (!worst) return phrases.t('cost.none', { time: roundedTime(phrases, change.atMs - fault.atMs) })
      const { ms, count, expected: wanted } = worst.measure
      const name = phrases.nameOf(first)
      return phrases.t('cost.duplicates', { name, time: roundedTime(phrases, ms), count, wanted })
    },
    phases: () => [],
    measure: () => worst?.measure ?? null,
    notes: () => {
      if (duplicates.length > 0) return nonEmptyTexts([phrases.t('cause.duplicates'), lateReturnText(context)])
      if (crashes(fault.action, 'scheduler')) return [phrases.t('cause.failoverTimeout')]
      return [
        phrases.sentence(overview.captionAt(repair.id, now.ordinal).headline),
        ...faultRule(context, lastChangeAt(scan, fault.ordinal)),
      ]
    },
  }
}
