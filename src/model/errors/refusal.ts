/** Why an action is not possible, as a code and parameters, from which its text is made in any language. */
import type { Readable } from '../trace/readable.ts'
import type { Placeholders } from './coded.ts'
import { ENGLISH_REFUSALS } from './englishRefusals.ts'

type English = typeof ENGLISH_REFUSALS
type CodeOf<Key> = Key extends `refusal.${infer Code}` ? Code : never
type RefusalCode = CodeOf<keyof English>

export interface ActionRefusal {
  readonly code: RefusalCode
  readonly params: Readonly<Record<string, string>>
}

type ParamsOf<C extends RefusalCode, Names extends string = Placeholders<English[`refusal.${C}`]>> = [Names] extends [
  never,
]
  ? readonly []
  : readonly [params: Readonly<Record<Names, string>>]

export function refuse<C extends RefusalCode>(code: C, ...[params]: ParamsOf<C>): ActionRefusal {
  return { code, params: params ?? {} }
}

/** The refusal for the result of a validation; null if it found nothing. */
export function refuseVerbatim(message: string | null): ActionRefusal | null {
  return message === null ? null : refuse('verbatim', { message })
}

export function englishRefusal({ code, params }: ActionRefusal): string {
  return ENGLISH_REFUSALS[`refusal.${code}`].replace(/\{(\w+)\}/g, (whole, name: string) => params[name] ?? whole)
}

/** The refusal of the `action` record `i`; null if the action was performed. */
export function refusalAt(trace: Readable, i: number): ActionRefusal | null {
  const json = trace.text(trace.link[i] ?? -1)
  return json === '' ? null : (JSON.parse(json) as ActionRefusal)
}
