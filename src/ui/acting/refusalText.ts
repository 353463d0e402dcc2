import { explainErrorKeys } from '#content/locales/jsonErrorText.ts'
import type { Words } from '#content/locales/words.ts'
import type { Refusal } from '#narration/refusals/actionRefusal.ts'
import { decideForceAlone } from '#narration/cluster/force.ts'
import { Phrases } from '#narration/text/phrases.ts'
import { appIdOfAction } from '#model/marathon/appRequest.ts'
import type { Branch } from '#store/session/session.ts'

/** Why the cluster has refused an action. For a request that a deployment has locked out: why it was not forced. */
export function refusalText(
  words: Words,
  { trace, scenario }: Pick<Branch, 'trace' | 'scenario'>,
  action: { readonly do: string; readonly atMs?: number },
  { status, reasons }: Refusal,
): string {
  const { atMs = 0 } = action
  const moment = { trace, scenario, at: atMs, ordinal: trace.ordinalAt(atMs) }
  if (status === 409 && decideForceAlone(moment, action).abandons !== null)
    return words.t('notice.unsafeToOverride', { name: appIdOfAction(action) ?? '' })
  const texts = reasons.map((reason) =>
    typeof reason === 'string' ? explainErrorKeys(words, reason) : new Phrases(words).refusal(reason),
  )
  return words.series(texts)
}
