/**
 * The messages of a run between the lanes of a depth, for the formats of other tools. Lower depths keep the
 * ordinals.
 */
import { RECORD, type Depth } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { isShown, LaneRegistry, type Components, type Lane } from '../diagram/lanes.ts'
import { labelOf, MessageLooks, type MessageLook } from '../diagram/messages.ts'
import { DEFAULT_VIEW, type Dialect } from '../view.ts'
import { diagramOf, EXPORT_DIALECTS, type ExportFormat } from './dialects.ts'

export interface SequenceOptions {
  readonly components: Components
  readonly depth?: Depth
  /** Dialect of the labels; absent for the names on the wire. */
  readonly dialect?: Dialect
  /** Labels of the figure's dialect by key; without it the keys are printed. */
  readonly words?: (figure: string) => string
  readonly laneName?: (lane: Lane) => string
  readonly from?: number
  /** Ordinal after the last record. */
  readonly to?: number
}

export interface SequenceMessage {
  readonly ordinal: number
  readonly at: number
  readonly from: Lane
  readonly to: Lane
  readonly label: string
  readonly isLost: boolean
}

/** The messages, and the lanes that take part in them, in order. */
export function sequence(trace: TraceStore, options: SequenceOptions) {
  const { components, depth = 3, dialect, words = (key) => key, from = 0, to = trace.count } = options
  const entry = new LaneRegistry(components, { ...DEFAULT_VIEW, depth })
  const looks = new MessageLooks(trace, entry)
  const messages: SequenceMessage[] = []
  const used = new Set<Lane>()
  for (let i = from; i < Math.min(to, trace.count); i += 1) {
    if (trace.type[i] !== RECORD.sent) continue
    const sender = entry.laneOfNumber(trace, trace.from[i] as number)
    const receiver = entry.laneOfNumber(trace, trace.to[i] as number)
    if (!isShown(entry.view, trace.depthOf(i), sender, receiver)) continue
    used.add(sender).add(receiver)
    const text = textOf(looks.at(i), dialect, words)
    const step = trace.stepOf(i)
    const fate = trace.fate[i] as number
    messages.push({
      ordinal: i,
      at: trace.at[i] as number,
      from: sender,
      to: receiver,
      label: step > 0 ? `${step} ${text}` : text,
      isLost: fate >= 0 && trace.type[fate] === RECORD.lost,
    })
  }
  return { lanes: entry.lanes.filter((lane) => used.has(lane)), messages }
}

function textOf(look: MessageLook, dialect: Dialect | undefined, words: (figure: string) => string): string {
  if (dialect === undefined) return look.name
  const label = labelOf(look, dialect)
  return 'key' in label ? words(label.key) : label.text
}

/**
 * Prints the lanes of the depth as participants, and each message with its ordinal and the virtual ms of its
 * departure.
 */
export function sequenceDiagram(format: ExportFormat, trace: TraceStore, options: SequenceOptions): string {
  const dialect = EXPORT_DIALECTS[format]
  const { lanes, messages } = sequence(trace, options)
  const ids = new Map(lanes.map((lane, k) => [lane, `p${k}`]))
  const idOf = (lane: Lane): string => ids.get(lane) ?? ''
  return diagramOf(dialect, [
    // The prefix of an id makes Mermaid's keywords harmless.
    ...lanes.map((lane) => dialect.lane(idOf(lane), dialect.escaped(options.laneName?.(lane) ?? lane.id))),
    ...messages.map(({ ordinal, at, from, to, label, isLost }) =>
      dialect.arrow(
        idOf(from),
        idOf(to),
        { isDashed: false, isLost },
        `[${ordinal}] ${at} ms ${dialect.escaped(label)}`,
      ),
    ),
  ])
}
