/** Texts of a challenge's checklist. An item is a condition or rule; a finding tells when or why it was (not) met. */
import type { Words } from '#content/locales/words.ts'
import { frameworkName } from '#narration/text/names.ts'
import {
  type Finding,
  type GoalItem,
  LIMIT_NAMES,
  type LimitName,
  SETTLE_MS,
  VALUE_LIMITS,
  type ValueLimit,
} from '#model/lesson/goal.ts'

/** Seconds, as on the page's clock. */
export function timeText(ms: number, words: Words): string {
  return words.t('unit.s', { n: words.number(ms / 1000, 1) }).replace(' ', '\u00a0')
}

function untimedText(item: GoalItem, words: Words): string {
  const { t } = words.with('challenge')
  switch (item.kind) {
    case 'instances':
    case 'available':
      return t(`item.${item.kind}`, { app: item.app, count: item.count })
    case 'deployed':
      return t('item.deployed', { app: item.app })
    case 'tasks':
      return t(item.exactly ? 'item.tasksExactly' : 'item.tasks', {
        framework: frameworkName(item.framework),
        count: item.count,
      })
    case 'drained':
      return t('item.drained', { agent: item.agent })
    case 'noFailures':
    case 'noKills':
      return item.app === undefined ? t(`item.${item.kind}`) : t(`item.${item.kind}Of`, { app: item.app })
    case 'declines':
      return t('item.declines', { count: item.count })
    case 'keepSetting':
      return t(`item.${item.setting}`, { app: item.app })
    case 'noAction':
      if (item.action === 'healLink' || item.action === 'crashScheduler') return t(`item.no.${item.action}`)
      return t('item.noAction', { action: words.maybe(`action.${item.action}`, {}, item.action) })
    case 'noNewAgents':
    case 'keepQuotas':
    case 'realisticValues':
    case 'editEvents':
    case 'removeWork':
      return t(`item.${item.kind}`)
  }
}

export function itemText(item: GoalItem, words: Words): string {
  const { t } = words.with('challenge')
  const text = untimedText(item, words)
  // A state must last beyond its deadline, so "by 60 s" would read as met if it ends later. A deployment ends only once.
  if ('byMs' in item && item.byMs !== undefined)
    return t(item.kind === 'deployed' ? 'item.by' : 'item.from', { item: text, time: timeText(item.byMs, words) })
  if ('fromMs' in item && item.fromMs) return t('item.from', { item: text, time: timeText(item.fromMs, words) })
  return text
}

function amountText(limit: LimitName, value: number, words: Words): string {
  const { unit } = VALUE_LIMITS[limit]
  return unit === 'ms' ? words.duration(value) : `${words.number(value, 2)}${unit === 'percent' ? '%' : ''}`
}

function limitText(limit: LimitName, words: Words): string {
  const { min = 0, max = 0 }: ValueLimit = VALUE_LIMITS[limit]
  const range = { min: amountText(limit, min, words), max: amountText(limit, max, words) }
  return words.with('challenge').t(`limit.${limit}`, range)
}

/** Spells out a rule that forbids more than its one line can say. */
export function ruleDetails({ kind }: GoalItem, words: Words): readonly string[] {
  if (kind === 'realisticValues') return LIMIT_NAMES.map((limit) => limitText(limit, words))
  if (kind !== 'editEvents') return []
  const { t } = words.with('challenge')
  return [t('forbidden.faults'), t('forbidden.events'), t('forbidden.cluster'), t('forbidden.program')]
}

/** `finding.is` selects the text, which takes a name ("/web was removed"), a count ("ends with 2") or a time. */
export function findingText(item: GoalItem, finding: Finding, words: Words): string {
  const { t } = words.with('challenge')
  if (finding.is === 'unrealistic') {
    const { limit, value } = finding
    return t('found.unrealistic', { limit: limitText(limit, words), value: amountText(limit, value, words) })
  }
  if ('name' in finding) return t(`found.${finding.is}`, { name: finding.name })
  if (!('atMs' in finding)) {
    if (item.kind === 'deployed') return t('found.deploying')
    const countsInstances = finding.is === 'count' && 'app' in item
    return t(countsInstances ? 'found.instanceCount' : `found.${finding.is}`, { count: finding.count })
  }
  const time = timeText(finding.atMs, words)
  if ('count' in finding) return t(`found.${finding.is}`, { count: finding.count, time })
  if (finding.is === 'late' && !('byMs' in item))
    return t('found.afterLimit', { time, limit: words.duration(SETTLE_MS) })
  const asksForMinimum = 'count' in item && !('exactly' in item && item.exactly)
  if (finding.is === 'interrupted' && asksForMinimum) return t('found.below', { count: item.count, time })
  return t(`found.${finding.is}`, { time })
}
