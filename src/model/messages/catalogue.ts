/**
 * Types of the message catalogue. An entry says how the sequence diagram draws one message, and which upstream source
 * defines it. A `Role` is a kind of component (master, agent …), not a Mesos resource role.
 */
import type { Role } from '../roles.ts'
import type { Source } from '../sources.ts'
import type { Depth } from '../trace/records.ts'

/** Kind of a message; determines colour, dash pattern and head of its arrow. */
export const MESSAGE_KINDS = ['control', 'offer', 'launch', 'decline', 'status', 'fault'] as const
export type MessageKind = (typeof MESSAGE_KINDS)[number]

/** Label of a step in DC/OS' twelve-step launch figure. Source: docs/reference/launch-steps.md#steps. */
export function stepLabel(step: number | 'offer') {
  if (step === 'offer' || step === 2 || step === 5) return 'resourceOffer'
  if (step === 1) return 'init'
  if (step === 3) return 'declineOffer'
  if (step === 4) return 'launchProcess'
  if (step === 6) return 'acceptOffer'
  return step <= 8 ? 'launchTask' : 'statusUpdate'
}

/** Origin of a fact: file and function of the real source. `simplified` says how the simulation differs. */
export interface Receipt {
  readonly source: Source
  readonly simplified?: string
}

/** The type parameters name the sender, the receiver and the message: `bodies.ts` and `channels.ts` map them to a body. */
export interface MessageEntry<From extends Role = Role, To extends Role = Role, Name extends string = string> {
  /** Name on the wire, equal to a record's `name`. */
  readonly name: Name
  readonly from: From
  readonly to: To
  /** Arrow labels as in the DC/OS figure, the v0 driver and the v1 HTTP API. `figure` is also a translation key. */
  readonly figure: string
  readonly driver: string
  readonly http: string
  readonly kind: MessageKind
  /** The diagram's lowest level of detail (1-3) that shows the message. */
  readonly depth: Depth
  /** Step of the DC/OS figure; `offer` stands for 2 or 5, depending on whether the framework has a task to launch. */
  readonly step?: number | 'offer'
  readonly receipt: Receipt
}

export const ACKNOWLEDGEMENTS = new Set(['ACKNOWLEDGE', 'ACKNOWLEDGED', 'StatusUpdateAcknowledgementMessage'])
