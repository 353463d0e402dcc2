/**
 * Assembles the simulated Marathon from state machines and their effects. An effect is the function that runs when a
 * machine names it as an action; `on(messages, handler)` makes an effect that handles these messages.
 *
 * The main machine is the leading Marathon. Each instance, launcher, deployment, kill and check has a child machine,
 * and all machines share one `MarathonData`. Most effects are wrapped in `followedBySettle`, so that their follow-up
 * work (scale checks, reviving offers, recording the apps' state) is done once, by `settle`, after the event.
 */
import { must } from '#base/assert.ts'
import type { Definition, Effects } from '../../kernel/definition.ts'
import { on, receiver, type Started } from '../../kernel/handlers.ts'
import { defineComponent } from '../define.ts'
import { frameworkProcess } from '../frameworkProcess.ts'
import {
  scheduleTeardown,
  EXIT_EFFECTS,
  frameworkSpec,
  openStore,
  type SchedulerInput,
  startDriver,
} from '../schedulerLife.ts'
import { type MarathonApi, MarathonData, markAppChanged } from './data.ts'
import { requestEffects } from './routes.ts'
import type { MarathonStore, RunSpec } from './store.ts'
import { DEPLOYMENT_EFFECTS, deploymentMachine, startDeployment } from './deployment.ts'
import { publish } from './events.ts'
import { HEALTH_EFFECTS, healthMachine, routeProbeResult } from './health.ts'
import { streamEnded } from './http.ts'
import { instanceMachine } from './instanceMachine.ts'
import { restoreInstance } from './instances.ts'
import { KILL_EFFECTS, killMachine, resumeKills } from './kills.ts'
import { awaitsTimer } from './pendingTimers.ts'
import { LAUNCHER_EFFECTS, launcherMachine } from './launcher.ts'
import { marathonMachine } from './machine.ts'
import { storeManualAnswer } from '../offerAnswers.ts'
import { resourceOffers } from './offers.ts'
import type { PodCode } from './podCode.ts'
import { READINESS_EFFECTS, readinessMachine } from './readiness.ts'
import { REPLACE_EFFECTS, replaceMachine } from './replace.ts'
import { frameworkInfo, reviveRepeat, snapshotLoaded, SNAPSHOT_MS } from './revive.ts'
import { SCALE_EFFECTS, scaleMachine, scheduleMissingInstances } from './scale.ts'
import { STOP_EFFECTS, stopMachine } from './stop.ts'
import * as timers from './timers.ts'
import { initialMarathonStore } from './initialStore.ts'
import { statusUpdate } from './updates.ts'
import { noteInitialApps } from './causes.ts'
import { reconcileHealthChecks } from './healthRegistry.ts'
import { applyChange, provision } from './instanceEffects.ts'
import { settle, followedBySettle } from './settle.ts'

type MarathonInput = SchedulerInput<MarathonStore>

/** Called when this Marathon is elected leader: reads the store, then starts the driver. */
function start(api: MarathonApi, event: Started<MarathonInput>): void {
  const { data } = api
  const isFirstStart = openStore(api, event) // False if an earlier leader left a store.
  data.id = api.id
  data.driver = `driver:${api.id}`
  data.startedAt = api.now
  if (isFirstStart) noteInitialApps(api)
  if (event.body.lostStore) markAppsChanged(data, event.body.lostStore)
  for (const instance of data.store.instances.values()) restoreInstance(api, instance)
  if (isFirstStart) for (const spec of data.store.apps.values()) scheduleMissing(api, spec)
  reconcileHealthChecks(api)
  const { suppressedRoles, stopAtMs } = data.spec
  // Marathon acknowledges updates itself, once they are stored.
  const options = { implicitAcknowledgements: false, stopsWhenDisconnected: true }
  startDriver(api, /* kind */ 'driver', { frameworkInfo: frameworkInfo(data), suppressedRoles, ...options })
  resumeKills(api)
  timers.armStandingTimers(api)
  // Loading the snapshot of instances takes a while. Marathon suppresses and revives offers only afterwards.
  api.startTimer('snapshot', SNAPSHOT_MS)
  for (const plan of data.store.deployments.values()) startDeployment(api, plan)
  scheduleTeardown(api, stopAtMs)
}

/** Gives each app of a lost store a new snapshot, also one that was being deleted and has only instances left. */
function markAppsChanged(data: MarathonData, { apps, instances }: MarathonStore): void {
  for (const id of apps.keys()) markAppChanged(data, id)
  for (const { spec } of instances.values()) markAppChanged(data, spec.app.id)
}

function noteRegistered(data: MarathonData): void {
  data.hasRegistered = true
  for (const id of data.store.stopAwaitedSince.keys()) markAppChanged(data, id)
}

/** Schedules the instances that were missing when the scenario began. */
function scheduleMissing(api: MarathonApi, spec: RunSpec): void {
  markAppChanged(api.data, spec.app.id)
  scheduleMissingInstances(api, spec)
}

/** Exits after the loss of the master. The supervisor starts a new process, which reads the store from the disk. */
function exitForRestart(api: MarathonApi): void {
  const { spec } = api.data
  // A scenario may tear the framework down at `stopAtMs`. If Marathon is down at that time, the timer `stopAt` cannot
  // fire. A flag on the disk survives the restart, and tells `catchUpOnTeardown` to do the teardown late.
  const teardownAt = api.timerDueAt('stopAt')
  const restartAt = api.now + spec.restartDelayMs
  api.disk['hasMissedTeardown'] = teardownAt !== null && teardownAt < restartAt
  api.restartProcess(must(frameworkProcess(spec, api.id), 'Marathon has a process'), spec.restartDelayMs)
}

/** Tears the framework down if its `stopAtMs` passed while it waited for its restart. */
function catchUpOnTeardown(api: MarathonApi): void {
  if (api.disk['hasMissedTeardown'] === true) scheduleTeardown(api, api.now)
}

/** The same function as `on`, typed for the callbacks of the scheduler driver. */
const onDriverCallback = receiver<MarathonApi, 'scheduler'>()

const LEADER_EFFECTS = {
  start: on('start', start),
  registered: onDriverCallback('registered', (api, { body: { frameworkId, masterInfo } }) => {
    api.data.store.frameworkId = frameworkId
    noteRegistered(api.data)
    publish(api, 'scheduler_registered_event', { frameworkId, master: masterInfo.hostname })
    catchUpOnTeardown(api)
  }),
  reregistered: onDriverCallback('reregistered', (api, { body }) => {
    noteRegistered(api.data)
    publish(api, 'scheduler_reregistered_event', { master: body.masterInfo.hostname })
    catchUpOnTeardown(api)
  }),
  disconnected: (api) => {
    publish(api, 'scheduler_disconnected_event', {})
    api.send(api.data.driver, 'stop', { failover: true })
  },
  storeManualAnswer: (api, event) => storeManualAnswer(api.data.manualAnswers, event),
  statusUpdate: on('statusUpdate', statusUpdate),
  frameworkMessage: onDriverCallback('frameworkMessage', (api, { body: { executorId, slaveId, data } }) => {
    publish(api, 'framework_message_event', { executorId, slaveId, message: data })
  }),
  routeProbeResult: on(['200', '503', 'connected', 'refused'], routeProbeResult), // Replies to HTTP and TCP checks.
  streamEnded,
  snapshotLoaded,
  reviveRepeat,
  ...timers.TIMER_EFFECTS,
  teardown: (api) => api.send(api.data.driver, 'stop', { failover: false }),
} satisfies Effects<MarathonApi>

const EFFECTS_WITHOUT_SETTLE = { settle, exitForRestart, ...EXIT_EFFECTS }

export type EffectName = keyof typeof LEADER_EFFECTS | keyof typeof EFFECTS_WITHOUT_SETTLE | 'resourceOffers'

/**
 * Defines Marathon with or without support for pods. To keep the page's first download small, the default definition
 * has none (`podCode` is null). For a scenario with pods, `../parts/pods.ts` is loaded and calls this function again.
 * Handlers call `requirePodCode` only when they meet a pod.
 */
export function defineMarathon(podCode: PodCode | null): Definition {
  const requirePodCode = () => must(podCode, 'the code for pods is loaded')
  const effects = {
    ...LEADER_EFFECTS,
    resourceOffers: onDriverCallback('resourceOffers', (api, { body }) =>
      resourceOffers(api, body.offers, requirePodCode),
    ),
    ...requestEffects(requirePodCode),
  }
  return defineComponent<MarathonApi>({
    kind: 'marathon',
    machine: marathonMachine,
    data: (input, scenario) => {
      const spec = frameworkSpec('marathon', input, scenario)
      const { store } = input as MarathonInput // Set if this Marathon takes over from an earlier leader.
      return new MarathonData(spec, store ?? initialMarathonStore(spec, scenario, requirePodCode))
    },
    effects: { ...followedBySettle(effects), ...EFFECTS_WITHOUT_SETTLE },
    awaitsTimer: (data, view) => awaitsTimer(data as MarathonData, view),
  })
}

export const INSTANCE_EFFECTS = { applyChange, provision }

/** Defines a kind of child machine, which shares Marathon's data. */
function childMachine(kind: string, machine: Definition['machine'], effects: Effects<MarathonApi>): Definition {
  return defineComponent<MarathonApi>({ kind: `marathon/${kind}`, machine, effects: followedBySettle(effects) })
}

export const MARATHON_DEFINITIONS: readonly Definition[] = [
  defineMarathon(/* podCode */ null),
  childMachine('instance', instanceMachine, INSTANCE_EFFECTS),
  childMachine('launcher', launcherMachine, LAUNCHER_EFFECTS),
  childMachine('deployment', deploymentMachine, DEPLOYMENT_EFFECTS),
  childMachine('scale', scaleMachine, SCALE_EFFECTS),
  childMachine('replace', replaceMachine, REPLACE_EFFECTS),
  childMachine('stop', stopMachine, STOP_EFFECTS),
  childMachine('kill', killMachine, KILL_EFFECTS),
  childMachine('health', healthMachine, HEALTH_EFFECTS),
  childMachine('readiness', readinessMachine, READINESS_EFFECTS),
]
