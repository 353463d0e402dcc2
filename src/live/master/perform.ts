/** Performs an operator API request as simulator actions, all or none, and answers once the registry is written. */
import type { MasterView } from '#sim/components/master/answers/view.ts'
import type { Reply } from '../http.ts'
import { refusalText, type Refusal, type Session, type ActionRequest } from '../session.ts'
import { textReply } from '../v1.ts'

/** Maximum virtual time that an answer waits for the registry. */
const MAX_WAIT_MS = 10_000

/** The session and its leading master. */
export interface Master {
  readonly session: Session
  readonly view: MasterView
}

/** `impossible`: the HTTP status for a valid action that the cluster's current state does not allow. */
export function refusalReply(refusal: Refusal, impossible = 400): Reply {
  const status = { full: 507, invalid: 400, impossible }[refusal.why]
  return textReply(status, refusalText(refusal))
}

/** Performs actions whose order and preconditions the caller has checked. */
export function performChecked({ session, view }: Master, requests: readonly ActionRequest[], status = 200): Reply {
  const invalid = session.checkBatch(requests)
  if (invalid) return refusalReply(invalid)
  const isWritten = () => view.data.registrar.storing.length + view.data.registrar.queue.length === 0
  for (const request of requests) {
    const done = session.perform(request)
    if (!done.ok) return refusalReply(done.error)
    // A later action may depend on this one, as a quota does on the others.
    const awaitsRegistry = request.do === 'setQuota' || request === requests.at(-1)
    if (awaitsRegistry && !session.advanceUntil(isWritten, MAX_WAIT_MS))
      return textReply(503, 'The master could not write its registry')
  }
  return textReply(status)
}

/** Performs actions that do not depend on each other, unless one of them is refused. */
export function performAll(master: Master, requests: readonly ActionRequest[]): Reply {
  for (const request of requests) {
    const refusal = master.session.whyRefused(request)
    if (refusal) return refusalReply(refusal)
  }
  return performChecked(master, requests)
}
