/** Start-up and shutdown code that all schedulers share. A store is a scheduler's persistent state. */
import { assert } from '#base/assert.ts'
import type { SentBy } from '#model/messages/channels.ts'
import type { FrameworkSpec, Scenario } from '#model/scenario/types.ts'
import type { Api, Effects, SimEvent } from '../kernel/definition.ts'
import type { Started } from '../kernel/handlers.ts'
import type { DriverInput } from './driver/data.ts'

export interface SchedulerInput<Store = never> {
  /** The framework's id in the scenario. */
  readonly framework: string
  /** Set in a failover: the store of the scheduler that this one replaces. */
  readonly store?: Store
  /** Set in a restart without stored data. Only for the trace, which must be told that this store's apps are gone. */
  readonly lostStore?: Store
}

type SchedulerApi<Data = object> = Api<Data, SentBy['scheduler']>

/** The spec of the framework whose scheduler gets this input. */
export function frameworkSpec<Kind extends FrameworkSpec['kind']>(kind: Kind, input: unknown, scenario: Scenario) {
  const { framework } = input as SchedulerInput // -- written by `frameworkProcess`
  const spec = scenario.frameworks.find(({ id }) => id === framework)
  assert(spec?.kind === kind, `${framework} is of the kind ${kind}`)
  return spec as Extract<FrameworkSpec, { readonly kind: Kind }> // -- the kind was checked
}

/** Loads the persistent state, from the replaced scheduler or else from disk. Returns true if there was none. */
export function openStore<Store>(api: SchedulerApi<{ store: Store }>, event: Started<SchedulerInput<Store>>): boolean {
  const stored = event.body.store ?? (api.disk['store'] as Store | undefined) // -- written below
  api.data.store = stored ?? api.data.store
  api.disk['store'] = api.data.store
  return stored === undefined
}

/** Creates and starts the v0 driver, or the v1 library, which needs no arguments. */
export function startDriver(
  api: SchedulerApi,
  kind: 'driver' | 'library',
  input?: Omit<DriverInput, 'scheduler'>,
): void {
  api.spawn(kind, `driver:${api.id}`, { scheduler: api.id, ...input })
  api.send(`driver:${api.id}`, 'start', {})
}

/** Arms the timer of a framework that leaves at a given time. */
export function scheduleTeardown(api: SchedulerApi, stopAtMs: number | null): void {
  if (stopAtMs !== null && stopAtMs >= api.now) api.startTimer('stopAt', stopAtMs - api.now)
}

/** Roles of the action `suppress` or `revive`; empty for all. */
export function rolesOf(event: SimEvent): readonly string[] {
  return (event['roles'] as readonly string[] | undefined) ?? [] // -- a key of the action
}

/** Time from the last call until the operating system has closed the connections. */
export const EXIT_MS = 1

/** Maximum wait of a v1 scheduler for the response to TEARDOWN. */
const TEARDOWN_TIMEOUT_MS = 1000

/** The actions of `EXIT_STATES`, the last states of a scheduler's state machine. */
export const EXIT_EFFECTS = {
  awaitAnswer: (api) => api.startTimer('processExit', TEARDOWN_TIMEOUT_MS),
  exitSoon: (api) => api.startTimer('processExit', EXIT_MS),
  exit: (api) => api.endProcess(api.id),
} satisfies Effects<Pick<SchedulerApi, 'id' | 'startTimer' | 'endProcess'>>

export const EXIT_STATES = {
  // Waits for the response: if the scheduler exited now, the connection would end before the master reads the TEARDOWN.
  tearingDown: { entry: 'awaitAnswer', on: { disconnected: 'leaving', processExit: { actions: 'exit' } } },
  leaving: { entry: 'exitSoon', on: { processExit: { actions: 'exit' } } },
} as const
