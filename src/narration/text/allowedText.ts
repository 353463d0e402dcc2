/** Says which values Marathon allows in place of those that it has refused. */
import type { AllowedValue } from '#model/marathon/allowedValues.ts'
import { describeAllowed } from '#model/marathon/errors.ts'

type Translate = (key: string, params: Readonly<Record<string, string>>) => string

/** Appends them to Marathon's own message: `…/mode: error.unknown.enum.literal (mode must be one of "RO", "RW")`. */
export function withAllowedValues(say: Translate, message: string, allowed: readonly AllowedValue[] = []): string {
  const rules = allowed.map((one) => {
    const { kind, params } = describeAllowed(one)
    return say(`allowed.${kind}`, { ...params, key: one.key })
  })
  return rules.length === 0 ? message : say('allowed', { message, rules: rules.join(say('obstacles.and', {})) })
}
