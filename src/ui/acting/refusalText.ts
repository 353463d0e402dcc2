import { explainErrorKeys } from '#content/locales/jsonErrorText.ts'
import type { Words } from '#content/locales/words.ts'
import type { Refusal } from '#narration/refusals/actionRefusal.ts'
import { decideForceAlone } from '#narration/cluster/force.ts'
import { Phrases } from '#narration/text/phrases.ts'
import { appIdOfAction } from '#model/marathon/appRequest.ts'
import type { Branch } from '#store/session/session.ts'

type Run = Pick<Branch, 'trace' | 'scenario'>

interface RefusedAction {
  readonly do: string
  readonly atMs?: number
}

/** Whether a deployment has locked the request out, and it was not forced because that would leave work unfinished. */
export function wasLeftUnforced({ trace, scenario }: Run, action: RefusedAction, { status }: Refusal): boolean {
  const { atMs = 0 } = action
  const moment = { trace, scenario, at: atMs, ordinal: trace.ordinalAt(atMs) }
  return status === 409 && decideForceAlone(moment, action).abandons !== null
}

/** Why the cluster has refused an action. For a request that a deployment has locked out: why it was not forced. */
export function refusalText(words: Words, run: Run, action: RefusedAction, refusal: Refusal): string {
  if (wasLeftUnforced(run, action, refusal))
    return words.t('notice.unsafeToOverride', { name: appIdOfAction(action) ?? '' })
  const { reasons } = refusal
  const texts = reasons.map((reason) =>
    typeof reason === 'string' ? explainErrorKeys(words, reason) : new Phrases(words).refusal(reason),
  )
  return words.series(texts)
}
