/** Labels, colours and emphasis of single messages, cached for the drawing. */
import { concerns } from '#derive/diagram/concerns.ts'
import type { Arrow } from '#derive/diagram/geometry.ts'
import { messageFacts } from '#derive/diagram/messageFacts.ts'
import { messageOwners } from '#derive/diagram/messageOwners.ts'
import type { DiagramProps } from './types.ts'

type Source = Pick<DiagramProps, 'trace' | 'scenario' | 'words' | 'view' | 'highlight' | 'ownerColor'>

function cached<T>(cache: Map<number, T>, key: number, compute: () => T): T {
  if (!cache.has(key)) cache.set(key, compute())
  return cache.get(key) as T
}

export class Meanings {
  private readonly source: Source
  private readonly cuts: number
  private readonly labels = new Map<number, readonly string[]>()
  private readonly concerned = new Map<number, boolean>()

  constructor(source: Source) {
    this.source = source
    this.cuts = source.trace.cuts
  }

  /** Whether the cached answers hold for these props. */
  holdsFor({ trace, scenario, words, view, highlight, ownerColor }: Source): boolean {
    const { source } = this
    const isSameRun = trace === source.trace && trace.cuts === this.cuts && scenario === source.scenario
    const isSameText = words === source.words && view.dialect === source.view.dialect
    return isSameRun && isSameText && highlight === source.highlight && ownerColor === source.ownerColor
  }

  /** Labels with the app, amount or reason of a message, the most informative first; empty if it has no such facts. */
  labelsOf({ sent, look }: Arrow): readonly string[] {
    const { trace, scenario, words, view } = this.source
    return cached(this.labels, sent, () =>
      words.detailed(look, messageFacts(trace, scenario, sent, look), view.dialect),
    )
  }

  /** The colour of the only app or framework that a message is about; else null. Faults keep their own colour. */
  colorOf({ sent, look }: Arrow): string | null {
    const { trace, ownerColor } = this.source
    if (!ownerColor || look.kind === 'fault') return null
    const [only, other] = messageOwners(trace).of(sent)
    return only && !other ? ownerColor(only) : null
  }

  /** Whether an app is highlighted that the message does not concern. */
  isOfOthers({ sent }: Arrow): boolean {
    const { trace, highlight } = this.source
    return Boolean(highlight) && !cached(this.concerned, sent, () => !highlight || concerns(trace, sent, highlight))
  }
}
