/** Patterns for trace records. In a built-in lesson they say where a part pauses, or what completes its exercise. */
import type { RecordPattern } from '#model/lesson/document.ts'

type Where = NonNullable<RecordPattern['where']>

/** Event: a message has arrived. */
export function arrived(name: string, where: Where = {}): RecordPattern {
  return { type: 'delivered', where: { name, ...where } }
}

export function sent(name: string, where: Where = {}): RecordPattern {
  return { type: 'sent', where: { name, ...where } }
}

/** Event: a component learns the state of a task. */
export function taskStateSeenBy(state: string, seenBy: string, where: Where = {}): RecordPattern {
  return { type: 'task', where: { state, seenBy, ...where } }
}

/**
 * Event: a decline has set a filter for a framework, optionally in a role and on an agent. The diagram shows it from
 * this record on.
 */
export function filterInstalled(
  framework: string,
  on?: { readonly role: string; readonly agent: string },
): RecordPattern {
  const where = on ? `${on.role}/${on.agent}` : ''
  return { type: 'timer', where: { of: 'allocator', name: `filter/${framework}/${where}*`, what: 'armed' } }
}

export function userAction(action: string, where: Where = {}): RecordPattern {
  return { type: 'action', where: { do: action, ...where } }
}

/** Event: the allocator runs because its interval has passed, which Mesos calls a batch allocation. */
export function periodicAllocation(where: Where = {}): RecordPattern {
  return { type: 'allocation', where: { trigger: 'batch', ...where } }
}

export function nthSincePreviousPart(nth: number, event: RecordPattern): RecordPattern {
  return { ...event, nth }
}
