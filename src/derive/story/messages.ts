/**
 * Extracts the messages that the introductory story narrates. The trace numbers a launch's messages as steps: 1 first
 * contact, 2 and 5 offer, 3 decline, 4 app submitted, 6 accept, 7 and 8 launch, 9 to 12 status update.
 */
import type { MessageKind } from '#model/messages/catalogue.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { type CpusAndMemory, parseCpusAndMemory } from './amount.ts'

export type StoryRole = 'client' | 'scheduler' | 'master' | 'agent' | 'executor'

export type Meaning =
  | { readonly is: 'finds' }
  | { readonly is: 'offers'; readonly amount: CpusAndMemory; readonly isFirst: boolean }
  | { readonly is: 'declines' }
  | { readonly is: 'asks'; readonly app: string }
  | { readonly is: 'accepts'; readonly app: string }
  | { readonly is: 'launches'; readonly app: string }
  | { readonly is: 'reports'; readonly app: string; readonly state: string }

export interface StoryMessage {
  /** Ordinals of the `sent` and the `delivered` record. */
  readonly sent: number
  readonly delivered: number
  /** Step of the launch, 1 to 12. */
  readonly step: number
  readonly from: StoryRole
  readonly to: StoryRole
  readonly meaning: Meaning
}

/** Sender and receiver of each of the twelve steps. */
const SENDER_AND_RECEIVER: readonly (readonly [StoryRole, StoryRole])[] = [
  ['client', 'scheduler'],
  ['master', 'scheduler'],
  ['scheduler', 'master'],
  ['client', 'scheduler'],
  ['master', 'scheduler'],
  ['scheduler', 'master'],
  ['master', 'agent'],
  ['agent', 'executor'],
  ['executor', 'agent'],
  ['agent', 'master'],
  ['master', 'scheduler'],
  ['scheduler', 'client'],
]

/** Kind of each message, which determines colour, dash pattern and arrowhead as on the full simulator page. */
export const KIND_BY_MEANING: Readonly<Record<Meaning['is'], MessageKind>> = {
  finds: 'control',
  offers: 'offer',
  declines: 'decline',
  asks: 'launch',
  accepts: 'launch',
  launches: 'launch',
  reports: 'status',
}

/** Fields of the messages' bodies that the story reads. */
interface Bodies {
  readonly offers?: readonly { readonly id: string; readonly resources: string }[]
  readonly body?: { readonly id?: string }
  readonly operations?: readonly { readonly taskInfos?: readonly { readonly name: string }[] }[]
  readonly task?: { readonly name: string }
  readonly update?: { readonly status: { readonly state: string } }
  readonly taskStatus?: string
}

/** Last part of the id of the app that a message names: `web` for `/shop/web`. */
function appIn({ body, operations, task }: Bodies): string | undefined {
  const id = body?.id ?? operations?.[0]?.taskInfos?.[0]?.name ?? task?.name
  return id?.slice(id.lastIndexOf('/') + 1)
}

/** `app` is the app that the most recent message named. */
function meaningOf(step: number, body: Bodies, app: string): Meaning {
  if (step === 1) return { is: 'finds' }
  if (step === 2 || step === 5)
    return { is: 'offers', amount: parseCpusAndMemory(body.offers?.[0]?.resources ?? ''), isFirst: step === 2 }
  if (step === 3) return { is: 'declines' }
  if (step === 4) return { is: 'asks', app }
  if (step === 6) return { is: 'accepts', app }
  if (step < 9) return { is: 'launches', app }
  const state = body.update?.status.state ?? body.taskStatus ?? ''
  return { is: 'reports', app, state: state.replace('TASK_', '').toLowerCase() }
}

/** Delivered messages of the twelve steps, in the order of sending. */
export function storyMessages(trace: TraceStore): readonly StoryMessage[] {
  let app = ''
  const found: StoryMessage[] = []
  for (let i = 0; i < trace.count; i += 1) {
    const step = trace.type[i] === RECORD.sent ? trace.stepOf(i) : 0
    const delivered = trace.fate[i] as number
    if (step === 0 || delivered < 0) continue
    const [from, to] = SENDER_AND_RECEIVER[step - 1] as (typeof SENDER_AND_RECEIVER)[number]
    const body = (trace.body(i) ?? {}) as Bodies // -- a body is untyped JSON
    app = appIn(body) ?? app
    found.push({ sent: i, delivered, step, from, to, meaning: meaningOf(step, body, app) })
  }
  return found
}

/** Messages that are narrated individually, and the later ones that repeat them: the reports of further states. */
export function storyOf(trace: TraceStore): Readonly<Record<'narrated' | 'laterUpdates', readonly StoryMessage[]>> {
  const messages = storyMessages(trace)
  const firstReport = messages.find(({ meaning }) => meaning.is === 'reports')?.meaning
  const isRepetition = ({ meaning }: StoryMessage): boolean =>
    meaning.is === 'reports' && firstReport?.is === 'reports' && meaning.state !== firstReport.state
  return { narrated: messages.filter((one) => !isRepetition(one)), laterUpdates: messages.filter(isRepetition) }
}
