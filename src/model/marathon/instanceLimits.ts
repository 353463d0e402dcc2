/** The simulator keeps each wanted instance in memory, so it limits their number. A real Marathon does not. */
import { err, type Result } from '#base/result.ts'
import { type MarathonError, notValidAt } from './errors.ts'
import type { App } from './shape.ts'

/** For one app or pod. Creating more would block the worker longer than the page tolerates. */
export const MAX_INSTANCES = 100_000
/** For all apps and pods of one Marathon. This many fit into a heap of 512 MB. */
const MAX_TOTAL_INSTANCES = 250_000

/** `otherInstances`: the instances of the Marathon's other apps and pods. */
export function instanceLimitError({ id, instances, pod }: App, otherInstances = 0): MarathonError | null {
  const error = (text: string) =>
    notValidAt(pod ? '/scaling/instances' : '/instances', `Mesoscope simulates at most ${text}`)
  const total = instances + otherInstances
  if (instances > MAX_INSTANCES)
    return error(`${MAX_INSTANCES} instances of an app or pod, and ${id} would have ${instances}`)
  return total > MAX_TOTAL_INSTANCES
    ? error(`${MAX_TOTAL_INSTANCES} instances per Marathon, and with ${id} there would be ${total}`)
    : null
}

/** Refuses a parsed definition that has too many instances. */
export function withinInstanceLimits(
  parsed: Result<App, MarathonError>,
  otherInstances = 0,
): Result<App, MarathonError> {
  const error = parsed.ok && instanceLimitError(parsed.value, otherInstances)
  return error ? err(error) : parsed
}
