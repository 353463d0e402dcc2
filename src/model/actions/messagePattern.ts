/**
 * `loseMessage` and `deliverAt` name their message by its id, or by a pattern: the `nth` message with a name and two
 * ends that is sent at `atMs` or later. An id counts all messages of the sender, so an edit of the past gives it to
 * another message. A pattern keeps its meaning. In its ends, `*` stands for any text:
 *
 *     { name: 'RunTaskMessage', from: 'agent-1', to: 'execdriver:web.instance-*._app.1@agent-1', nth: 1 }
 */
import { baseComponentOf } from '../roles.ts'
import type { ActionOf } from '../scenario/document.ts'

export type MessageAction = ActionOf<'loseMessage'> | ActionOf<'deliverAt'>

export interface MessageEnds {
  readonly name: string
  readonly from: string
  readonly to: string
}

export interface MessagePattern extends MessageEnds {
  readonly nth: number
}

export function actsOnOneMessage<A extends { readonly do: unknown }>(action: A): action is A & MessageAction {
  return action.do === 'loseMessage' || action.do === 'deliverAt'
}

/** Null for an action that names an id, or no message at all. */
export function patternOf(action: { readonly do: unknown }): MessagePattern | null {
  if (!actsOnOneMessage(action)) return null
  const { name, from, to, nth = 1 } = action
  return name === undefined || from === undefined || to === undefined ? null : { name, from, to, nth }
}

/** The UUID of a Marathon instance, and the nanoseconds in the id of a BCS task or process. */
const GENERATED = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\d{16,}/g

/** The end of a pattern that matches a component whatever its generated id. */
export const withoutGeneratedIds = (component: string): string => component.replace(GENERATED, '*')

export function matchesWildcards(pattern: string, text: string): boolean {
  if (!pattern.includes('*')) return pattern === text
  const [first = '', ...parts] = pattern.split('*')
  const last = parts.pop() ?? ''
  let position = text.startsWith(first) ? first.length : -1
  for (const part of parts) {
    const found = position < 0 ? -1 : text.indexOf(part, position)
    position = found < 0 ? -1 : found + part.length
  }
  return position >= 0 && position <= text.length - last.length && text.endsWith(last)
}

/** As in the other network actions, a scheduler includes its driver. */
function matchesEnd(pattern: string, component: string): boolean {
  return (
    matchesWildcards(pattern, component) ||
    (component.startsWith('driver:') && matchesWildcards(pattern, baseComponentOf(component)))
  )
}

export function matchesPattern(pattern: MessageEnds, { name, from, to }: MessageEnds): boolean {
  return pattern.name === name && matchesEnd(pattern.from, from) && matchesEnd(pattern.to, to)
}
