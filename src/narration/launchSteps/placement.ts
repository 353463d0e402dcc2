/** Reads from the run of a single app what Marathon was offered for it, and where it came to run. */
import type { TraceStore } from '#model/trace/store.ts'
import { parseCpusAndMemory } from './amount.ts'
import { type StoryMessage, storyMessages } from './messages.ts'

export interface Placement {
  /** The first offers after the request. `missingCpus` is 0 if the app fits. */
  readonly offers: readonly { readonly agent: string; readonly cpus: number; readonly missingCpus: number }[]
  /** Null if the app still waits at the end of the run. */
  readonly runsOn: string | null
}

/** The fields of the request, the offers and the status event that are read here. */
interface MessageBody {
  readonly body?: { readonly cpus: number }
  readonly offers?: readonly { readonly hostname: string; readonly resources: string }[]
  readonly host?: string
}

export function placementOf(trace: TraceStore): Placement {
  const all = storyMessages(trace)
  const sinceRequest = all.slice(all.findIndex(({ meaning }) => meaning === 'asks'))
  const firstBody = (matches: (message: StoryMessage) => boolean): MessageBody => {
    const message = sinceRequest.find(matches)
    return message ? (trace.body(message.sent) as MessageBody) : {}
  }
  const needed = firstBody(({ meaning }) => meaning === 'asks').body?.cpus ?? 0
  const { offers = [] } = firstBody(({ meaning }) => meaning === 'offers')
  return {
    offers: offers.map(({ hostname, resources }) => {
      const { cpus } = parseCpusAndMemory(resources)
      return { agent: hostname, cpus, missingCpus: Math.max(0, needed - cpus) }
    }),
    runsOn: firstBody(({ to, state }) => to === 'client' && state === 'TASK_RUNNING').host ?? null,
  }
}
