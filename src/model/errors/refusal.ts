/** Why an action is not possible, as a code and parameters, from which its text is made in any language. */
import type { RecordColumns } from '../trace/readable.ts'
import { type WithoutPrefix, fillIn, type ParamsOf } from './coded.ts'
import { ENGLISH_REFUSALS } from './englishRefusals.ts'

type English = typeof ENGLISH_REFUSALS
type RefusalCode = WithoutPrefix<'refusal.', keyof English>

export interface ActionRefusal {
  readonly code: RefusalCode
  readonly params: Readonly<Record<string, string>>
}

export function refuse<C extends RefusalCode>(
  code: C,
  ...[params]: ParamsOf<English[`refusal.${C}`], string>
): ActionRefusal {
  return { code, params: params ?? {} }
}

/** Wraps the error message of a validation as a refusal; null if there is no error. */
export function refuseVerbatim(message: string | null): ActionRefusal | null {
  return message === null ? null : refuse('verbatim', { message })
}

export function englishRefusal({ code, params }: ActionRefusal): string {
  return fillIn(ENGLISH_REFUSALS[`refusal.${code}`], params)
}

/** The refusal of the `action` record `i`, whose `link` is the id of a JSON string. Null for a performed action. */
export function whyImpossibleAt(trace: RecordColumns, i: number): ActionRefusal | null {
  const json = trace.text(trace.link[i] ?? -1)
  return json === '' ? null : (JSON.parse(json) as ActionRefusal)
}
