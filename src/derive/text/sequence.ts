/**
 * Exports the messages of a run as a Mermaid or PlantUML sequence diagram. `depth` is the level of detail, from 1 to 3,
 * and a lane is a participant. Each message shows the index of its trace record (ordinal), whatever the depth.
 */
import { getOrAdd } from '#base/collections.ts'
import { messageEntry } from '#model/messages/index.ts'
import type { Role } from '#model/roles.ts'
import { type Depth, RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { parseParticipant } from '../diagram/participants.ts'
import type { Components } from '../trace/components.ts'
import type { Dialect as MessageNaming } from '../view.ts'
import { assembleDiagram, DIAGRAM_SYNTAX, type ExportFormat } from './dialects.ts'
import { participantFor, leftToRight, type Participant } from './participants.ts'

export interface SequenceOptions {
  readonly components: Components
  readonly depth?: Depth
  /** Message names of DC/OS' launch diagram (`figure`), the v0 API (`driver`) or v1 (`http`). Default: wire names. */
  readonly dialect?: MessageNaming
  /** The names of the dialect `figure` are text keys. Without this function the keys are printed. */
  readonly words?: (key: string) => string
  readonly laneName?: (lane: Participant) => string
  /** The lowest `depth` at which a message is shown. Default: the depth stored in its record. */
  readonly depthOf?: (sentOrdinal: number) => number
  /** Only the records before this ordinal are exported. Default: all. */
  readonly to?: number
}

/** A message is labelled `[ordinal] time ms step name`. Only the twelve steps of a launch have a step number. */
export function sequenceDiagram(format: ExportFormat, trace: TraceStore, options: SequenceOptions): string {
  const { components, depth = 3, dialect, words = (key) => key, to: endOrdinal = trace.count } = options
  const { depthOf = (i: number) => trace.depthOf(i) } = options
  const syntax = DIAGRAM_SYNTAX[format]
  const agents = new Set(components.agents)
  // The trace's columns hold a sender or receiver as the id of a string.
  const endpoints = new Map<number, { readonly role: Role; readonly lane: Participant }>()
  const endpointOf = (stringId: number) =>
    getOrAdd(endpoints, stringId, () => {
      const component = parseParticipant(trace.text(stringId), agents)
      return { role: component.role, lane: participantFor(component, components, depth) }
    })
  const sender = (i: number) => endpointOf(trace.from[i] as number)
  const receiver = (i: number) => endpointOf(trace.to[i] as number)
  const messages: number[] = []
  for (let i = 0; i < Math.min(endOrdinal, trace.count); i += 1)
    if (trace.type[i] === RECORD.sent && depthOf(i) <= depth && sender(i).lane.id !== receiver(i).lane.id)
      messages.push(i)
  const used = new Map([...messages.map(sender), ...messages.map(receiver)].map(({ lane }) => [lane.id, lane]))
  const lanes = [...used.values()].sort(leftToRight)
  // Numbered ids cannot collide with Mermaid's keywords.
  const idOf = ({ id }: Participant): string => `p${lanes.findIndex((lane) => lane.id === id)}`
  const heads = lanes.map((lane) => syntax.lane(idOf(lane), syntax.escaped(options.laneName?.(lane) ?? lane.id)))
  const arrows = messages.map((i) => {
    const wireName = trace.nameAt(i)
    const name = (dialect && messageEntry(wireName, sender(i).role, receiver(i).role)?.[dialect]) ?? wireName
    const text = dialect === 'figure' ? words(name) : name
    const label = syntax.escaped(trace.stepOf(i) > 0 ? `${trace.stepOf(i)} ${text}` : text)
    const deliveryOrLoss = trace.fate[i] as number // An ordinal; -1 while the message is in flight.
    const line = { isDashed: false, isLost: trace.type[deliveryOrLoss] === RECORD.lost }
    return syntax.arrow(idOf(sender(i).lane), idOf(receiver(i).lane), line, `[${i}] ${trace.at[i]} ms ${label}`)
  })
  return assembleDiagram(syntax, [...heads, ...arrows])
}
