import { sum } from 'd3'
import { sortersAt } from '#facts/drf/current.ts'
import { quotasAt } from '#facts/drf/quota.ts'
import type { Context } from './context.ts'

/** After a new quota, says if the guarantees exceed the cluster. The master accepts that only with `force`. */
export function excessGuaranteeText({ now: { trace, ordinal }, phrases, change }: Context): string | false {
  if (phrases.words.hidesCauses || !change.actions.some(({ action }) => action?.do === 'setQuota')) return false
  const quotas = quotasAt(trace, ordinal)
  for (const { name, total } of sortersAt(trace, ordinal)?.resources ?? []) {
    const guaranteed = sum(quotas, ({ guarantees }) => guarantees[name])
    const amount = (thousandths: number): string => phrases.amount(name, thousandths / 1000)
    if (guaranteed > total)
      return phrases.t('cause.guarantees', { guaranteed: amount(guaranteed), total: amount(total) })
  }
  return false
}
