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
  /** Ordinal after the last record. */
  readonly to?: number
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
  const { components, depth = 3, dialect, words = (key) => key, to = trace.count } = options
  const syntax = EXPORT_DIALECTS[format]
  const registry = new LaneRegistry(components, { ...DEFAULT_VIEW, depth })
  const looks = new MessageLooks(trace, registry)
  const sender = (i: number): Lane => registry.laneOfNumber(trace, trace.from[i] as number)
  const receiver = (i: number): Lane => registry.laneOfNumber(trace, trace.to[i] as number)
  const messages: number[] = []
  for (let i = 0; i < Math.min(to, trace.count); i += 1)
    if (trace.type[i] === RECORD.sent && isShown(registry.view, trace.depthOf(i), sender(i), receiver(i)))
      messages.push(i)
  const used = new Set([...messages.map(sender), ...messages.map(receiver)])
  const lanes = registry.lanes.filter((lane) => used.has(lane))
  // Numbered ids cannot collide with Mermaid's keywords.
  const idOf = (lane: Lane): string => `p${lanes.indexOf(lane)}`
  const heads = lanes.map((lane) => syntax.lane(idOf(lane), syntax.escaped(options.laneName?.(lane) ?? lane.id)))
  const arrows = messages.map((i) => {
    const text = textOf(looks.at(i), dialect, words)
    const label = syntax.escaped(trace.stepOf(i) > 0 ? `${trace.stepOf(i)} ${text}` : text)
    const line = { isDashed: false, isLost: trace.type[trace.fate[i] as number] === RECORD.lost }
    return syntax.arrow(idOf(sender(i)), idOf(receiver(i)), line, `[${i}] ${trace.at[i]} ms ${label}`)
  })
  return diagramOf(syntax, [...heads, ...arrows])
}
