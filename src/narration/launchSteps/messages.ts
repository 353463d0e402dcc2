/** Extracts from the trace the messages of one launch, which the landing page's guided tour (the story) narrates. */
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { type CpusAndMemory, parseCpusAndMemory } from './amount.ts'

/** The steps of a launch, as the trace numbers them. `meaning` selects the narration, and `kind` the arrow's style. */
const STEPS = [
  { step: 1, from: 'client', to: 'scheduler', meaning: 'finds', kind: 'control' },
  { step: 2, from: 'master', to: 'scheduler', meaning: 'offers', kind: 'offer' },
  { step: 3, from: 'scheduler', to: 'master', meaning: 'declines', kind: 'decline' },
  { step: 4, from: 'client', to: 'scheduler', meaning: 'asks', kind: 'launch' },
  { step: 5, from: 'master', to: 'scheduler', meaning: 'offers', kind: 'offer' },
  { step: 6, from: 'scheduler', to: 'master', meaning: 'accepts', kind: 'launch' },
  { step: 7, from: 'master', to: 'agent', meaning: 'launches', kind: 'launch' },
  { step: 8, from: 'agent', to: 'executor', meaning: 'launches', kind: 'launch' },
  { step: 9, from: 'executor', to: 'agent', meaning: 'reports', kind: 'status' },
  { step: 10, from: 'agent', to: 'master', meaning: 'reports', kind: 'status' },
  { step: 11, from: 'master', to: 'scheduler', meaning: 'reports', kind: 'status' },
  { step: 12, from: 'scheduler', to: 'client', meaning: 'reports', kind: 'status' },
] as const

export const STEP_COUNT = STEPS.length

export type StoryRole = StoryMessage['from']

export type StoryMessage = (typeof STEPS)[number] & {
  /** Indexes of the `sent` and the `delivered` record in the trace. */
  readonly sent: number
  readonly delivered: number
  /** The app being launched. Most messages do not name it, so it is carried over from the last one that did. */
  readonly app?: string | undefined
  readonly offered?: CpusAndMemory | undefined
  /** The task state that the message reports, such as `TASK_RUNNING`. */
  readonly state?: string | undefined
}

/** The first message of every launch, which is animated while the simulator starts, and so has no records yet. */
export const FIRST_MESSAGE: StoryMessage = { ...STEPS[0], sent: -1, delivered: -1 }

/** Fields of the messages' bodies that the story reads. */
interface MessageBody {
  readonly offers?: readonly { readonly resources: string }[]
  readonly body?: { readonly id?: string } // The app definition in an HTTP request.
  readonly operations?: readonly { readonly taskInfos?: readonly { readonly name: string }[] }[]
  readonly task?: { readonly name: string }
  readonly update?: { readonly status: { readonly state: string } }
  readonly taskStatus?: string
}

/** Last part of the id of the app that a message names: `web` for `/shop/web`. */
function appIn({ body: appDefinition, operations, task }: MessageBody): string | undefined {
  const id = appDefinition?.id ?? operations?.[0]?.taskInfos?.[0]?.name ?? task?.name
  return id?.slice(id.lastIndexOf('/') + 1)
}

/** Delivered messages of the twelve steps, in the order of sending. */
export function storyMessages(trace: TraceStore): readonly StoryMessage[] {
  let app: string | undefined
  const found: StoryMessage[] = []
  for (let i = 0; i < trace.count; i += 1) {
    const launchStep = trace.type[i] === RECORD.sent ? STEPS[trace.stepOf(i) - 1] : undefined
    // `outcomeOrdinal` is the index of the message's `delivered` or `lost` record, or -1. We assume that none is lost.
    const delivered = trace.outcomeOrdinal[i] as number
    if (!launchStep || delivered < 0) continue
    const body = (trace.body(i) ?? {}) as MessageBody
    app = appIn(body) ?? app
    const offered = body.offers?.[0] && parseCpusAndMemory(body.offers[0].resources)
    found.push({ ...launchStep, sent: i, delivered, app, offered, state: body.update?.status.state ?? body.taskStatus })
  }
  return found
}

/** Steps 9 to 12 repeat for each state of the task. As in the lab, the numbered round is that of TASK_RUNNING. */
export function storyOf(trace: TraceStore): readonly StoryMessage[] {
  return storyMessages(trace).filter(({ meaning, state }) => meaning !== 'reports' || state === 'TASK_RUNNING')
}
