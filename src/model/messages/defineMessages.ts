/** Creates entries of the catalogue from tables with one row per message. */
import type { Role } from '../roles.ts'
import { receiptOf, type Simplification } from '../simplifications.ts'
import type { Source } from '../sources.ts'
import type { Depth } from '../trace/records.ts'
import { type MessageEntry, type MessageKind, stepLabel } from './catalogue.ts'

/** Optional column of a row: arrow labels that differ from the message's name, and other keys of `MessageEntry`. */
export interface MessageOptions {
  readonly figure?: string
  readonly driver?: string
  readonly http?: string
  /** Step in the DC/OS launch figure; also sets the default of `figure`. */
  readonly step?: number | 'offer'
  readonly simplified?: Simplification
}

type MessageRow<Name extends string> = readonly [
  name: Name,
  kind: MessageKind,
  depth: Depth,
  source: Source,
  options?: MessageOptions,
]

/** Creates the entries for the messages from one role to another. */
export function defineMessages<const From extends Role, const To extends Role, const Name extends string>(
  from: From,
  to: To,
  all: readonly MessageRow<Name>[],
): readonly MessageEntry<From, To, Name>[] {
  return all.map(([name, kind, depth, source, options = {}]) => {
    const { step, figure = step ? stepLabel(step) : name, driver = name, http = name, simplified } = options
    const receipt = receiptOf(source, simplified)
    return { name, from, to, figure, driver, http, kind, depth, ...(step === undefined ? {} : { step }), receipt }
  })
}
