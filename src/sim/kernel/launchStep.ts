/**
 * The DC/OS documentation shows the launch of a task in twelve numbered steps, and our sequence diagram labels messages
 * with the same numbers. Most messages have a fixed number, `route.step`. Offers and ACCEPTs are the exceptions.
 */
import { instanceOf, type Sim } from './sim.ts'
import type { Route } from './world.ts'

const NO_STEP = 0
const IDLE_OFFER_STEP = 2
const WANTED_OFFER_STEP = 5
export const ACCEPT_STEP = 6

export function launchStepOf(sim: Sim, { step = NO_STEP, to }: Route, body: unknown): number {
  if (step === 'offer') return hasTasksToLaunch(sim, to) ? WANTED_OFFER_STEP : IDLE_OFFER_STEP
  return step === ACCEPT_STEP && !isLaunch(body) ? NO_STEP : step
}

function hasTasksToLaunch(sim: Sim, receiverId: string): boolean {
  const schedulerId = receiverId.startsWith('driver:') ? receiverId.slice('driver:'.length) : receiverId
  // The kernel does not know the schedulers' types. By convention, they count their waiting tasks in `pending`.
  const scheduler = instanceOf(sim, schedulerId)?.data as { pending?: number } | null | undefined
  return (scheduler?.pending ?? 0) > 0
}

/** An ACCEPT launches tasks, unless it lists only other operations, such as RESERVE. */
function isLaunch(accept: unknown): boolean {
  const { operations } = accept as { readonly operations?: readonly { readonly type: string }[] }
  return operations?.some(({ type }) => type.startsWith('LAUNCH')) ?? true
}
