/** Expands table rows into entries of the message catalogue (`catalogue.ts`), which the sequence diagram draws from. */
import type { Role } from '../roles.ts'
import { receiptOf, type Simplification } from '../simplifications.ts'
import type { Source } from '../sources.ts'
import type { Depth } from '../trace/records.ts'
import { type MessageEntry, type MessageKind, stepLabel } from './catalogue.ts'

/** `figure`, `driver`, `http`: the arrow's label in the DC/OS figure, the v0 API and the v1 API. Default: the name. */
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

/** Creates the entries for the messages from one kind of component to another. */
export function defineMessages<const From extends Role, const To extends Role, const Name extends string>(
  from: From,
  to: To,
  rows: readonly MessageRow<Name>[],
): readonly MessageEntry<From, To, Name>[] {
  return rows.map(([name, kind, depth, source, options = {}]) => {
    const { step, figure = step ? stepLabel(step) : name, driver = name, http = name, simplified } = options
    const receipt = receiptOf(source, simplified)
    return { name, from, to, figure, driver, http, kind, depth, ...(step === undefined ? {} : { step }), receipt }
  })
}
