/**
 * A request of an external program, sent by the simulated client. Its answer is found by following the causes of the
 * records.
 */
import type { Result } from '#base/result.ts'
import { ok } from '#base/result.ts'
import type { HttpAnswer } from '#model/messages/marathonBodies.ts'
import { RECORD } from '#model/trace/records.ts'
import type { RecordWatcher } from './run.ts'
import type { Done, Refusal, Session, ActionRequest } from './session.ts'

/**
 * Timeout of the client in virtual ms, equal to Marathon's own request timeout. Source: MarathonConf.scala,
 * zk_timeout.
 */
const PATIENCE_MS = 10_000

export interface Answered {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  /** Absent if the answer has no body. */
  readonly body?: unknown
}

export type Outcome =
  | { readonly kind: 'answered'; readonly answer: Answered; readonly done: Done }
  /** No answer arrived: a link is cut, a message was lost, or the scheduler is gone. */
  | { readonly kind: 'silent'; readonly done: Done }

/** Follows the causes: action → request → its arrival → answer → its arrival. */
class Follower {
  answer: Answered | null = null
  isLost = false
  private readonly requester: string
  private request = -1
  private arrival = -1
  private answerAt = -1
  private found: Answered | null = null

  constructor(requester: string) {
    this.requester = requester
  }

  readonly watch: (action: number) => RecordWatcher = (action) => (piece, i) => {
    const type = piece.type[i]
    if (type === RECORD.sent) this.sent(piece, i, action)
    else if (type === RECORD.delivered || type === RECORD.lost)
      this.ended(piece.link[i] as number, type === RECORD.lost, piece.first + i)
  }

  private sent(piece: Parameters<RecordWatcher>[0], i: number, action: number): void {
    const cause = piece.cause[i] as number
    if (this.request < 0 && cause === action && piece.text(piece.from[i] as number) === this.requester) {
      this.request = piece.first + i
      return
    }
    if (this.answerAt >= 0 || this.arrival < 0 || cause !== this.arrival) return
    const status = Number(piece.text(piece.name[i] as number))
    if (!(status >= 100) || piece.text(piece.to[i] as number) !== this.requester) return
    const { headers = {}, body } = JSON.parse(piece.bodyText(i)) as HttpAnswer
    this.answerAt = piece.first + i
    this.found = { status, headers, ...(body === undefined ? {} : { body }) }
  }

  private ended(sent: number, isLost: boolean, record: number): void {
    if (sent === this.request && this.arrival < 0) this.arrival = record
    if (sent === this.answerAt) this.answer = this.found
    if (isLost && (sent === this.request || sent === this.answerAt)) this.isLost = true
  }
}

/** Performs an action that is a request, and advances the session until the answer arrives. */
export function ask(session: Session, actionRequest: ActionRequest, requester = 'client'): Result<Outcome, Refusal> {
  const follower = new Follower(requester)
  const watch = follower.watch(session.records)
  const done = session.perform(actionRequest, watch)
  if (!done.ok) return done
  session.advanceUntil(() => follower.answer !== null || follower.isLost, PATIENCE_MS, watch)
  const { answer } = follower
  return ok(
    answer && !follower.isLost ? { kind: 'answered', answer, done: done.value } : { kind: 'silent', done: done.value },
  )
}
