/**
 * Fake workers for tests: they run the real simulation code in the same thread and answer in a later turn of the event
 * loop.
 */
import type { FromWorker, ToWorker } from '#model/protocol.ts'
import { Questions } from '#worker/questions.ts'

export interface Behaviour {
  /** Messages at which the worker crashes instead of answering. */
  readonly dies?: (message: ToWorker) => boolean
  /** The worker never answers. */
  readonly mute?: boolean
}

export class FakeWorker {
  onmessage: ((event: MessageEvent<FromWorker>) => void) | null = null
  onerror: ((event: { message?: string }) => void) | null = null
  onmessageerror: (() => void) | null = null
  ended = false
  private readonly behaviour: Behaviour

  constructor(behaviour: Behaviour = {}) {
    this.behaviour = behaviour
  }

  postMessage(message: ToWorker): void {
    setTimeout(() => this.hear(message), 0)
  }

  terminate(): void {
    this.ended = true
  }

  private hear(message: ToWorker): void {
    if (this.ended || this.behaviour.mute === true) return
    if (this.behaviour.dies?.(message) === true) {
      this.onerror?.({ message: 'Uncaught Error' })
      return
    }
    if (message.type === 'ping') this.say({ type: 'pong', n: message.n })
    if (message.type !== 'ask') return
    const questions = new Questions(
      () => 0,
      (reply) => this.say(reply),
    )
    questions.ask(message.n, message.question)
    while (questions.busy) questions.work(1)
  }

  private say(data: FromWorker): void {
    // A real worker's message is copied, too.
    if (!this.ended) this.onmessage?.({ data: structuredClone(data) } as MessageEvent<FromWorker>)
  }
}

export function asWorker(worker: FakeWorker): Worker {
  return worker as unknown as Worker
}
