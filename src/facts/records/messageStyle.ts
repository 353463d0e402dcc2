/** The line and the colour of a single message in the sequence diagram. */
import { textsIn } from '#model/trace/messageParts.ts'
import type { Owner } from '../trace/owners.ts'
import { cargoOf, frameworkOf } from './cargo.ts'
import { ownerOfMessage } from './instances.ts'
import type { RunIndex } from './runIndex.ts'

export interface MessageStyle {
  /** A solid, a dashed or a dotted line. */
  readonly shape: 'message' | 'decline' | 'status'
  /** The app or framework in whose colour the message is drawn; null for grey. */
  readonly colorOwner: Owner | null
}

export function messageStyle(run: RunIndex, sent: number): MessageStyle {
  const cargo = cargoOf(run, sent)
  switch (cargo) {
    case 'offer': {
      // Between the allocator and the master, only the body names the framework.
      const framework = frameworkOf(run, sent) ?? textsIn(run.trace, sent, 'framework')[0]
      return { shape: 'message', colorOwner: framework === undefined ? null : { framework, app: null } }
    }
    case 'request':
    case 'accept':
    case 'launch':
      return { shape: 'message', colorOwner: ownerOfMessage(run, sent) }
    case 'decline':
      return { shape: 'decline', colorOwner: null }
    case 'status':
    case 'kill':
    case 'report':
    case undefined:
      return cargo === 'status' || run.messageTypeOf(sent).isStatusUpdate
        ? { shape: 'status', colorOwner: ownerOfMessage(run, sent) }
        : { shape: 'message', colorOwner: null }
  }
}
