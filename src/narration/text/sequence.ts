/**
 * The command line's `--view records`: a run's messages as Mermaid or PlantUML. `depth` is the level of detail, from 1
 * to 3, and a lane (`Participant`) is a lifeline. Each arrow shows the index of its trace record (ordinal).
 */
import { getOrAdd } from '#base/collections.ts'
import { messageEntry } from '#model/messages/index.ts'
import type { Role } from '#model/roles.ts'
import { type Depth, RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { parseParticipant } from '#facts/records/participants.ts'
import type { Components } from '#facts/trace/components.ts'
import type { Dialect } from '#facts/settings/view.ts'
import { assembleDiagram, DIAGRAM_SYNTAX, type ExportFormat } from './diagramSyntax.ts'
import { participantFor, leftToRight, type Participant } from './participants.ts'

export interface SequenceOptions {
  readonly components: Components
  readonly depth?: Depth
  /**
   * How to name messages: in plain words as in the launch diagram of the DC/OS documentation (`figure`), or as in the
   * v0 API (`driver`) or the v1 API (`http`). By default they have their names on the wire.
   */
  readonly dialect?: Dialect
  /** Translates the names of the dialect `figure`, which are text keys. Default: the keys are printed. */
  readonly words?: (key: string) => string
  readonly laneName?: (lane: Participant) => string
}

/** Several components may share a lane. `role` is the type of the component, such as master or agent. */
type Endpoint = { readonly role: Role; readonly lane: Participant }
type Message = { readonly ordinal: number; readonly from: Endpoint; readonly to: Endpoint }

export function sequenceDiagram(format: ExportFormat, trace: TraceStore, options: SequenceOptions): string {
  const syntax = DIAGRAM_SYNTAX[format]
  const messages = [...messagesBetweenLanes(trace, options)]
  const endpoints = [...messages.map(({ from }) => from), ...messages.map(({ to }) => to)]
  const lanesById = new Map(endpoints.map(({ lane }) => [lane.id, lane]))
  const lanes = [...lanesById.values()].sort(leftToRight)
  // Numbered ids cannot collide with Mermaid's keywords.
  const idOf = ({ id }: Participant): string => `p${lanes.findIndex((lane) => lane.id === id)}`
  const laneLines = lanes.map((lane) => syntax.lane(idOf(lane), syntax.escaped(options.laneName?.(lane) ?? lane.id)))
  const arrows = messages.map((message) => {
    const { ordinal, from, to } = message
    const isLost = trace.type[trace.outcomeOrdinal[ordinal] as number] === RECORD.lost
    const label = `[${ordinal}] ${trace.at[ordinal]} ms ${syntax.escaped(nameOf(trace, message, options))}`
    return syntax.arrow(idOf(from.lane), idOf(to.lane), { isDashed: false, isLost }, label)
  })
  return assembleDiagram(syntax, [...laneLines, ...arrows])
}

function* messagesBetweenLanes(trace: TraceStore, options: SequenceOptions): Generator<Message> {
  const { components, depth = 3 } = options
  const agents = new Set(components.agents)
  const cache = new Map<string, Endpoint>()
  const endpointOf = (id: string) =>
    getOrAdd(cache, id, () => {
      const component = parseParticipant(id, agents)
      return { role: component.role, lane: participantFor(component, components, depth) }
    })
  for (let ordinal = 0; ordinal < trace.count; ordinal += 1) {
    if (trace.type[ordinal] !== RECORD.sent || trace.depthOf(ordinal) > depth) continue
    const message = { ordinal, from: endpointOf(trace.fromAt(ordinal)), to: endpointOf(trace.toAt(ordinal)) }
    if (message.from.lane.id !== message.to.lane.id) yield message
  }
}

/** The name in the chosen dialect. The twelve messages of a task's launch are numbered: `7 RunTaskMessage`. */
function nameOf(trace: TraceStore, { ordinal, from, to }: Message, options: SequenceOptions): string {
  const { dialect, words: translate } = options
  const wireName = trace.nameAt(ordinal)
  const name = (dialect && messageEntry(wireName, from.role, to.role)?.[dialect]) ?? wireName
  const text = dialect === 'figure' && translate ? translate(name) : name
  const launchStep = trace.stepOf(ordinal)
  return launchStep > 0 ? `${launchStep} ${text}` : text
}
