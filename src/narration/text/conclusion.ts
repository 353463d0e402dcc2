/** Puts one figure of two runs into a sentence: "/shop is down for 56 s instead of 86 s". */
import { sameJson } from '#base/json.ts'
import type { Params, TextsOf, Words } from '#content/locales/words.ts'

type KindOf<Key> = Key extends `finding.${infer Kind}` ? Kind : never

/** What a figure says about an app in one run. */
export interface Finding {
  readonly kind: KindOf<keyof TextsOf<'compare'>>
  /** The part that "instead of" can refer to. Absent for a state, such as "is never down". */
  readonly value?: string | number
  readonly params?: Params
}

export function findingText(words: Words, name: string, { kind, value = '', params }: Finding): string {
  const count = typeof value === 'number' ? value : 0
  return words.with('compare').maybe(`finding.${kind}`, { name, value, count, ...params }, '')
}

/** "Is never down" alone would make a run that lost some instances sound harmless. */
export function withDegradation(finding: Finding, degradation: Finding | undefined): Finding {
  if (finding.kind !== 'neverDown') return finding
  if (degradation?.kind === 'degraded') return { ...degradation, kind: 'onlyDegraded' }
  return degradation?.kind === 'stillDegraded' ? degradation : finding
}

/** `otherRun` introduces the second finding: "with 5 pings", "in “Before”". */
export function twoFindingsText(words: Words, name: string, one: Finding, other: Finding, otherRun: string): string {
  const { t } = words.with('compare')
  const second = findingText(words, t('conclusion.it'), other)
  return t('conclusion.both', { first: findingText(words, name, one), otherRun, second })
}

/** The shortest wording that has both findings. */
export function contrastText(words: Words, name: string, one: Finding, other: Finding, otherRun: string): string {
  const { t } = words.with('compare')
  const first = findingText(words, name, one)
  if (sameJson(one, other)) return t('conclusion.same', { first, otherRun })
  const differsOnlyInValue = one.kind === other.kind && sameJson(one.params, other.params)
  if (differsOnlyInValue) return t('conclusion.instead', { first, other: other.value ?? '' })
  return twoFindingsText(words, name, one, other, otherRun)
}
