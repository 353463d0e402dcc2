/** Instances of a framework's scheduler. The first has the framework's id (`web`); one that takes over is `web~2`. */
import { type Action } from '#model/scenario/types.ts'
import type { ActionApi } from '../kernel/definition.ts'

/** Suffix of the ids of a second instance's components. */
export const SECOND_SUFFIX = '~2'

/** The two possible instances of a framework. A new one gets the free id and takes over from the other. */
export const instanceIds = (framework: string): readonly string[] => [framework, framework + SECOND_SUFFIX]

/** Running instances of a framework, in the order in which they started. */
export function runningInstances(api: ActionApi, framework: string): readonly string[] {
  const running = instanceIds(framework).filter((instance) => api.processUp(instance))
  return running.length < 2 ? running : [...api.ids()].filter((id) => running.includes(id))
}

/** The instance that has exited and waits for its supervisor to start it again. */
export function restartingInstance(api: ActionApi, framework: string): string | undefined {
  return instanceIds(framework).find((instance) => api.restartsAt(instance) !== null)
}

/** The instance that actions apply to: the newest one that runs, or else the one that waits for its restart. */
export function currentScheduler(api: ActionApi, framework: string): string {
  return runningInstances(api, framework).at(-1) ?? restartingInstance(api, framework) ?? framework
}

export function otherInstance(framework: string, instance: string): string {
  return instance === framework ? framework + SECOND_SUFFIX : framework
}

/** Data of `currentScheduler`, or null if that instance does not run. */
export function schedulerData<Data>(api: ActionApi, framework: string): Data | null {
  return api.dataOf(currentScheduler(api, framework)) as Data | null // -- the caller knows the framework's kind
}

export type OnFramework = Action & { readonly framework: string }

/** Passes an action to the scheduler, as an event of the same name. */
export function passToScheduler(api: ActionApi, { do: type, atMs: _atMs, framework, ...keys }: OnFramework): void {
  api.sendEvent(currentScheduler(api, framework), { ...keys, type })
}

/** Makes the client send the request of an action (`client/requests.ts`). */
export function passToClient(api: ActionApi, { do: type, atMs: _atMs, ...keys }: Action, more?: object): void {
  api.sendEvent('client', { ...keys, type, ...more })
}
