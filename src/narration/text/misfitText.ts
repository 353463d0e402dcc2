/** Why an instance does not fit on an agent, in a few words. The cluster and the card of a decline both show this. */
import type { Words } from '#content/locales/words.ts'
import type { Misfit } from '#model/explanation.ts'
import { insufficientResource } from '#model/shortages.ts'
import { amountText } from './amounts.ts'

/** `1 CPU`; null if the misfit is not about an amount. */
export function missingAmountText(words: Words, { reason, needed, offered }: Misfit): string | null {
  const resource = insufficientResource(reason)
  const missing = Math.round((Number(needed) - Number(offered)) * 1000) / 1000
  return resource && missing > 0 ? amountText(words, resource, missing) : null
}

/** `needed` lists fixed ports as plain numbers, and the others as `2 × any`. */
export const fixedPortsOf = ({ needed = '' }: Misfit): string[] =>
  needed.split(', ').filter((port) => /^\d+$/.test(port))

/**
 * Reads a constraint that limits the instances per value of a field: UNIQUE, MAX_PER, or GROUP_BY, whose `limit` is
 * null. Returns null for any other constraint, and for a list of several.
 */
export function parseSpreadRule(constraint = ''): { readonly field: string; readonly limit: number | null } | null {
  const [, field, rule, maxPer = '1'] =
    /^([^:,]+):(UNIQUE|MAX_PER:([1-9]\d*)|GROUP_BY(?::\d+)?)$/.exec(constraint) ?? []
  if (!field || !rule) return null
  return { field, limit: rule.startsWith('GROUP_BY') ? null : Number(maxPer) }
}

export const isHostField = (field: string): boolean => field === 'hostname' || field === '@hostname'

/** `only one per host`, `must be spread by rack`; null if the constraint is of another kind. */
export function spreadRuleText(
  { say, sentencesOf }: Pick<Words, 'say' | 'sentencesOf'>,
  constraint?: string,
): string | null {
  const rule = parseSpreadRule(constraint)
  if (!rule) return null
  const texts = sentencesOf('arrows')
  const place = rule.field.replace(/^@/, '')
  const variant = isHostField(rule.field) ? 'host' : 'field'
  if (rule.limit === null) return say(texts[`misfit.spread.${variant}`], { place })
  if (rule.limit === 1) return say(texts[`misfit.onePer.${variant}`], { place })
  return say(texts[`misfit.maxPer.${variant}`], { place, limit: rule.limit })
}

/** `1 CPU short`, `blocked by disk:IS:ssd`; empty for a reason that has no short text. */
export function misfitText(words: Words, misfit: Misfit): string {
  const { t, maybe } = words.with('arrows')
  const { reason, needed } = misfit
  const amount = missingAmountText(words, misfit)
  if (amount) return t('misfit.short', { amount })
  if (reason === 'UnfulfilledConstraint' && needed)
    return spreadRuleText(words, needed) ?? t('misfit.constraint', { needed })
  const ports = reason === 'InsufficientPorts' ? fixedPortsOf(misfit) : []
  return ports.length > 0
    ? words.say(words.sentencesOf('arrows')['misfit.ports'], { count: ports.length, ports: words.series(ports) })
    : maybe(reason, {}, '')
}
