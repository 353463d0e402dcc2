/** Appearance and labels of a message: from its catalogue entry, or from its name if it has none. */
import type { MessageEntry, MessageKind } from '#model/messages/catalogue.ts'
import { messageEntry } from '#model/messages/index.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { LaneRegistry } from './lanes.ts'
import { bcsCallOf } from './sourceNames.ts'
import type { Dialect } from '../view.ts'

/** Arrowhead. Each points at the receiver. The kind of a message is shown by arrowhead and dash pattern as well as by colour. */
export type Glyph = 'open' | 'diamond' | 'hollowDiamond' | 'arrow' | 'barred' | 'dart' | 'hollowDart' | 'crossed'

export interface MessageLook {
  readonly name: string
  readonly kind: MessageKind
  readonly glyph: Glyph
  /** Key of the figure's label, `message.<figure>` in the locales. */
  readonly figure: string
  readonly driver: string
  readonly http: string
  readonly entry: MessageEntry | undefined
  /** The method of BCS that the message calls, such as `CreateProcess`. */
  readonly call?: string
}

const GLYPHS: Readonly<Record<MessageKind, Glyph>> = {
  control: 'open',
  offer: 'diamond',
  launch: 'arrow',
  decline: 'barred',
  status: 'dart',
  fault: 'crossed',
}

const ACKNOWLEDGEMENT = /acknowledge/i
const RESCINDED = /rescind/i

function glyphOf(kind: MessageKind, name: string): Glyph {
  if (kind === 'offer' && RESCINDED.test(name)) return 'hollowDiamond'
  if (kind === 'status' && ACKNOWLEDGEMENT.test(name)) return 'hollowDart'
  return GLYPHS[kind]
}

function lookOf(name: string, entry: MessageEntry | undefined): MessageLook {
  const kind = entry?.kind ?? 'control'
  return {
    name,
    kind,
    glyph: glyphOf(kind, name),
    figure: entry?.figure ?? name,
    driver: entry?.driver ?? name,
    http: entry?.http ?? name,
    entry,
  }
}

interface KnownLook {
  readonly from: string
  readonly to: string
  readonly look: MessageLook
}

/** Appearance of the messages of one trace, cached by name and by the roles of both ends. */
export class MessageLooks {
  private readonly known = new Map<number, KnownLook[]>()
  private readonly calls = new Map<string, MessageLook>()
  private readonly trace: TraceStore
  private readonly lanes: LaneRegistry

  constructor(trace: TraceStore, lanes: LaneRegistry) {
    this.trace = trace
    this.lanes = lanes
  }

  /** Appearance of a `sent`, `delivered` or `lost` record. */
  at(i: number): MessageLook {
    const { trace, lanes } = this
    const number = trace.name[i] as number
    const from = lanes.roleOfNumber(trace, trace.from[i] as number)
    const to = lanes.roleOfNumber(trace, trace.to[i] as number)
    const named = this.known.get(number) ?? []
    for (const known of named) if (known.from === from && known.to === to) return known.look
    const name = trace.text(number)
    const look = lookOf(name, messageEntry(name, from, to))
    this.known.set(number, [...named, { from, to, look }])
    return look
  }

  /** For a `sent` record; with the name of the method if it is a call within BCS. */
  withCall(sent: number): MessageLook {
    const [look, call] = [this.at(sent), bcsCallOf(this.trace, sent)]
    if (call === undefined) return look
    if (!this.calls.has(call)) this.calls.set(call, { ...look, call })
    return this.calls.get(call) as MessageLook
  }
}

/** Label in a dialect: a text that needs no translation, or the key of the figure's label. */
export function labelOf(look: MessageLook, dialect: Dialect): { readonly key: string } | { readonly text: string } {
  if (look.call !== undefined && dialect !== 'http') return { text: look.call }
  if (dialect === 'figure') return { key: look.figure }
  return { text: dialect === 'driver' ? look.driver : look.http }
}
