/** Definition of the Marathon component and of the machines on its books. */
import { must } from '#base/assert.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { Definition, Effect, Effects } from '../../kernel/definition.ts'
import { on, receiver, type Started, wrapping } from '../../kernel/handlers.ts'
import { defineComponent } from '../define.ts'
import { armStop, EXIT_EFFECTS, frameworkSpec, openStore, type SchedulerInput, startDriver } from '../schedulerLife.ts'
import { touchByTokens, writePoints } from './appPoint.ts'
import { instancesOf, type MarathonApi, MarathonBooks, touch } from './books.ts'
import { requestEffects } from './routes.ts'
import type { MarathonStore, RunSpec } from './store.ts'
import { DEPLOYMENT_EFFECTS, deploymentChart, startDeployment } from './deployment.ts'
import { publish } from './events.ts'
import { HEALTH_EFFECTS, healthChart, probed, reconcileChecks } from './health.ts'
import { streamEnded } from './http.ts'
import { instanceMachine as instanceChart } from './instanceMachine.ts'
import { changed, provision, restoreInstance, schedule } from './instances.ts'
import { KILL_EFFECTS, killMachine } from './kills.ts'
import { LAUNCHER_EFFECTS, launcherChart } from './launcher.ts'
import { marathonMachine } from './machine.ts'
import { noteAnswer } from '../offerAnswers.ts'
import { resourceOffers } from './offers.ts'
import type { PodCode } from './podCode.ts'
import { READINESS_EFFECTS, readinessChart } from './readiness.ts'
import { REPLACE_EFFECTS, replaceChart } from './replace.ts'
import { considerOffers, frameworkInfo, reviveRepeat, snapshotLoaded, SNAPSHOT_MS } from './revive.ts'
import { SCALE_EFFECTS, scaleChart } from './scale.ts'
import { STOP_EFFECTS, stopChart } from './stop.ts'
import * as timers from './timers.ts'
import { storedBefore } from './storedBefore.ts'
import { statusUpdate } from './updates.ts'
import { noteStored, noteTouched } from './causes.ts'

type MarathonInput = SchedulerInput<MarathonStore>

function marathonBooks(input: MarathonInput, scenario: Scenario, pods: () => PodCode): MarathonBooks {
  const spec = frameworkSpec('marathon', input, scenario)
  const store = input.store ?? storedBefore(spec, scenario, pods)
  return new MarathonBooks(spec, store, scenario.master.domain?.region ?? null)
}

/**
 * Called when this instance is elected: reads the store, then starts the driver, which registers without suppressed
 * roles.
 */
function start(api: MarathonApi, event: Started<MarathonInput>): void {
  const { books } = api
  const isFresh = openStore(api, event)
  books.id = api.id
  books.driver = `driver:${api.id}`
  books.startedAt = api.now
  if (isFresh) noteStored(api)
  for (const instance of books.store.instances.values()) restoreInstance(api, instance)
  if (isFresh) for (const spec of books.store.apps.values()) scheduleMissing(api, spec)
  reconcileChecks(api)
  const { suppressedRoles, stopAtMs } = books.spec
  // Marathon acknowledges updates itself, once they are stored.
  startDriver(api, 'driver', { frameworkInfo: frameworkInfo(books), suppressedRoles, implicitAcknowledgements: false })
  timers.startBeats(api)
  api.arm('snapshot', SNAPSHOT_MS, { type: 'snapshot' })
  for (const plan of books.store.deployments.values()) startDeployment(api, plan)
  armStop(api, stopAtMs)
}

/** Schedules the instances that were missing when the scenario began. */
function scheduleMissing(api: MarathonApi, spec: RunSpec): void {
  touch(api.books, spec.app.id)
  const missing = spec.app.instances - instancesOf(api.books, spec.app.id).length
  if (missing > 0) schedule(api, spec, missing)
}

type MarathonEffects = Effects<MarathonApi>

/** Wraps effects so that `settle` runs once after the outermost effect of an event. */
function settling(effects: MarathonEffects): MarathonEffects {
  const wrapped = Object.entries(effects).map(([name, run]) => {
    const effect: Effect<MarathonApi> = (api, event, params) => {
      const { books } = api
      books.depth += 1
      run(api, event, params)
      books.depth -= 1
      if (books.depth === 0) api.step(books.id, { type: 'settle' })
    }
    return [name, wrapping(run, effect)] as const
  })
  return Object.fromEntries(wrapped)
}

function settle(api: MarathonApi): void {
  api.books.depth += 1
  timers.scaleTouched(api)
  considerOffers(api)
  timers.considerBeats(api)
  touchByTokens(api.books)
  noteTouched(api)
  writePoints(api)
  api.books.depth -= 1
}

const onCallback = receiver<MarathonApi, 'scheduler'>()

const OWN_EFFECTS = {
  start: on('start', start),
  registered: onCallback('registered', (api, { body: { frameworkId, masterInfo } }) => {
    api.books.store.frameworkId = frameworkId
    publish(api, 'scheduler_registered_event', { frameworkId, master: masterInfo.hostname })
  }),
  reregistered: onCallback('reregistered', (api, { body }) => {
    publish(api, 'scheduler_reregistered_event', { master: body.masterInfo.hostname })
  }),
  disconnected: (api) => publish(api, 'scheduler_disconnected_event', {}),
  answerOffer: (api, event) => noteAnswer(api.books.answers, event),
  statusUpdate: on('statusUpdate', statusUpdate),
  frameworkMessage: onCallback('frameworkMessage', (api, { body: { executorId, slaveId, data } }) => {
    publish(api, 'framework_message_event', { executorId, slaveId, message: data })
  }),
  probed: on(['200', '503', 'connected', 'refused'], probed),
  streamEnded,
  snapshotLoaded,
  reviveRepeat,
  refreshTokens: timers.refreshTokens,
  cleanDelays: timers.cleanDelays,
  reconcile: timers.reconcile,
  scaleApps: timers.scaleApps,
  killOverdue: timers.killOverdue,
  expungeLost: timers.expungeLost,
  teardown: (api) => api.send(api.books.driver, 'stop', { failover: false }),
} satisfies MarathonEffects

const LEAVING = { settle, ...EXIT_EFFECTS }

export type EffectName = keyof typeof OWN_EFFECTS | keyof typeof LEAVING | 'resourceOffers'

/** Defines Marathon with or without its code for pods. */
export function marathonWith(code: PodCode | null): Definition {
  const pods = () => must(code, 'the code for pods is loaded')
  const withPods = {
    resourceOffers: onCallback('resourceOffers', (api, { body }) => resourceOffers(api, body.offers, pods)),
    ...requestEffects(pods),
  }
  return defineComponent<MarathonApi>({
    kind: 'marathon',
    machine: marathonMachine,
    books: (input, scenario) => marathonBooks(input as MarathonInput, scenario, pods), // -- written by frameworkProcess
    effects: { ...settling({ ...OWN_EFFECTS, ...withPods }), ...LEAVING },
  })
}

export const INSTANCE_EFFECTS = { changed, provision }

/** Defines a kind of machine that works on Marathon's books. */
function ofBooks(kind: string, machine: Definition['machine'], effects: MarathonEffects): Definition {
  return defineComponent<MarathonApi>({ kind: `marathon/${kind}`, machine, effects: settling(effects) })
}

export const MARATHON_DEFINITIONS: readonly Definition[] = [
  marathonWith(null),
  ofBooks('instance', instanceChart, INSTANCE_EFFECTS),
  ofBooks('launcher', launcherChart, LAUNCHER_EFFECTS),
  ofBooks('deployment', deploymentChart, DEPLOYMENT_EFFECTS),
  ofBooks('scale', scaleChart, SCALE_EFFECTS),
  ofBooks('replace', replaceChart, REPLACE_EFFECTS),
  ofBooks('stop', stopChart, STOP_EFFECTS),
  ofBooks('kill', killMachine, KILL_EFFECTS),
  ofBooks('health', healthChart, HEALTH_EFFECTS),
  ofBooks('readiness', readinessChart, READINESS_EFFECTS),
]
