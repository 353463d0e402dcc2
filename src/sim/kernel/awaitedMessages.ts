/**
 * Finds the id of the message that an action names by a pattern. Counting begins with the first action of the instant,
 * because an earlier action of that instant may itself send the message.
 */
import { type MessageAction, matchesPattern, patternOf } from '#model/actions/messagePattern.ts'
import type { Sim } from './sim.ts'
import type { Route, World } from './world.ts'

/** Called before each action, whose index is `world.nextActionIndex`. */
export function awaitMessagesOfInstant({ world, scenario: { actions } }: Sim): void {
  const first = world.nextActionIndex
  const atMs = actions[first]?.atMs
  if (actions[first - 1]?.atMs === atMs) return
  for (let index = first; index < actions.length; index += 1) {
    const action = actions[index]
    if (!action || action.atMs !== atMs) return
    const pattern = patternOf(action)
    if (pattern) world.faults.awaited.push({ pattern, index, matches: 0, id: null })
  }
}

/** An action that is refused waits for no message. */
export function stopAwaiting({ faults, nextActionIndex }: World): void {
  faults.awaited = faults.awaited.filter(({ index }) => index !== nextActionIndex - 1)
}

/** Makes an action apply to a message that is not in flight yet. */
export function applyWhenSent({ faults }: World, action: MessageAction, message: string): void {
  if (action.do === 'deliverAt') faults.deliverAt.set(message, action.deliverMs)
  else faults.losses.push(action.message === undefined ? { message } : { message, name: action.name, to: action.to })
}

/** Called just before a message is sent. */
export function countAwaited({ world, scenario }: Sim, route: Route, serial: number): void {
  const { faults } = world
  for (const awaited of faults.awaited) {
    if (awaited.id !== null || !matchesPattern(awaited.pattern, route)) continue
    awaited.matches += 1
    if (awaited.matches < awaited.pattern.nth) continue
    awaited.id = `${route.from}#${serial}`
    const isPerformed = awaited.index < world.nextActionIndex
    if (!isPerformed) continue
    applyWhenSent(world, scenario.actions[awaited.index] as MessageAction, awaited.id)
    faults.awaited = faults.awaited.filter((other) => other !== awaited)
  }
}

/** The id of the message of the action that is being performed; null if its pattern has no match yet. */
export function takeMessageId(world: World, action: MessageAction): string | null {
  if (action.message !== undefined) return action.message
  const id = world.faults.awaited.find(({ index }) => index === world.nextActionIndex - 1)?.id ?? null
  if (id !== null) stopAwaiting(world)
  return id
}
