/** What the simulator and the readers of its trace agree on about messages that an action loses. */
import { matchesComponent } from '../roles.ts'

/** `why` of the `lost` record. */
export const LOST_BY_ACTION = 'lost by an action'

/** What a `loseMessage` expects of the message with its id. */
export interface ExpectedMessage {
  readonly name?: string | undefined
  readonly to?: string | undefined
}

export function isExpectedMessage(expected: ExpectedMessage, name: string, to: string): boolean {
  return (expected.name ?? name) === name && matchesComponent(expected.to ?? to, to)
}
