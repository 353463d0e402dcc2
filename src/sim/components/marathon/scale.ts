/**
 * The deployment action ScaleApplication: kills surplus instances and waits for their end, then starts the missing
 * instances and waits until they are ready. Each phase checks whether it is done whenever an instance changes. It also
 * sends itself `FIRST_CHECK` on entry, because there may be nothing to wait for.
 * Source: DeploymentActor.scala, TaskStartActor.scala; docs/reference/marathon.md#scaling.
 */
import { cancel } from 'xstate'
import type { Effects } from '../../kernel/definition.ts'
import { setupMachine } from '../define.ts'
import { instancesOf, type MarathonApi, type MarathonData } from './data.ts'
import { trackReadiness, isHealthyAndReady } from './readiness.ts'
import type { InstanceRecord, RunSpec } from './store.ts'
import { isActive, isEndedOrUnreachable, isScheduled, isTerminalCondition } from './conditions.ts'
import { endAction } from './deployment.ts'
import { retire, schedule } from './instances.ts'
import { noteKillReason } from './kills.ts'
import { type ActionOnSpec, FIRST_CHECK, runningAction } from './progress.ts'
import { chooseVictims, decidingAge } from './victims.ts'

/**
 * Delay of the first check for missing instances, and interval of the following ones. Source: TaskStartActor.scala,
 * firstSyncDelay and syncInterval.
 */
const FIRST_RECOUNT_MS = 1000
const RECOUNT_MS = 5000

export const scaleMachine = setupMachine<typeof SCALE_EFFECTS>().createMachine({
  id: 'scale',
  initial: 'planned',
  states: {
    planned: { on: { begin: 'killing' } },
    killing: {
      entry: 'killSurplus',
      on: {
        instanceChanged: { actions: 'checkVictimsEnded' },
        [FIRST_CHECK]: { actions: 'checkVictimsEnded' },
        noneLeft: 'starting',
      },
    },
    starting: {
      entry: 'startMissing',
      exit: cancel('recount'),
      on: {
        instanceChanged: { actions: 'checkAllReady' },
        [FIRST_CHECK]: { actions: 'checkAllReady' },
        recount: { actions: 'replaceLostInstances' },
        allReady: 'scaled',
      },
    },
    scaled: { type: 'final', entry: 'endAction' },
    cancelled: { type: 'final' },
  },
  on: { cancel: '.cancelled' },
})

/** Instances with the goal Running that are active or wait for an offer. */
export function activeOrScheduledInstances(data: MarathonData, app: string): readonly InstanceRecord[] {
  return instancesOf(data, app).filter(
    (instance) => instance.goal === 'Running' && (isActive(instance) || isScheduled(instance)),
  )
}

/**
 * Kills the instances that a user's request named, then any others above the target count. Returns all victims.
 * `reason` is 'scale' in a deployment, and 'surplus' in a scale check outside of one. Source: ScalingProposition.scala.
 */
export function killSurplusInstances(
  api: MarathonApi,
  spec: RunSpec,
  reason: 'scale' | 'surplus',
  requestedVictims: readonly string[] = [],
): readonly InstanceRecord[] {
  const instances = activeOrScheduledInstances(api.data, spec.app.id)
  const requested = instances.filter(({ id }) => requestedVictims.includes(id))
  const others = instances.filter(({ id }) => !requestedVictims.includes(id))
  const surplus = Math.max(0, instances.length - spec.app.instances - requested.length)
  const chosen = surplus === 0 ? [] : chooseVictims(spec, others, surplus)
  const age = decidingAge(spec, others, chosen)
  if (age) for (const victim of chosen) noteKillReason(api, victim, reason, { age })
  const victims = [...requested, ...chosen]
  for (const victim of victims) retire(api, victim, requested.includes(victim) ? 'user' : reason)
  return victims
}

/** Adds as many instances to the launch queue as the app lacks. */
export function scheduleMissingInstances(api: MarathonApi, spec: RunSpec): void {
  const missing = spec.app.instances - activeOrScheduledInstances(api.data, spec.app.id).length
  if (missing > 0) schedule(api, spec, missing)
}

/** Adds a changed instance to `action.ready` if it has just become ready, or removes it if it has ended. */
function updateReadySet(api: MarathonApi, action: ActionOnSpec, instanceId: string): void {
  const instance = api.data.store.instances.get(instanceId)
  if (!instance) action.ready.delete(instanceId)
  else if (instance.spec.version === action.spec.version)
    trackReadiness(api, action, instance, /* hasEnded */ isTerminalCondition(instance.condition))
}

export const SCALE_EFFECTS = {
  killSurplus: (api) => {
    const action = runningAction(api)
    for (const { id } of killSurplusInstances(api, action.spec, 'scale', action.requestedVictims))
      action.awaitingEnd.add(id)
    api.sendEvent(api.id, { type: FIRST_CHECK })
  },
  /** Waits until the action's own victims have ended. Instances that a cancelled deployment is killing do not count. */
  checkVictimsEnded: (api) => {
    const { awaitingEnd } = runningAction(api)
    for (const id of awaitingEnd) {
      const instance = api.data.store.instances.get(id)
      if (!instance || isEndedOrUnreachable(instance)) awaitingEnd.delete(id)
    }
    if (awaitingEnd.size === 0) api.sendEvent(api.id, { type: 'noneLeft' })
  },
  startMissing: (api) => {
    const action = runningAction(api)
    const existing = activeOrScheduledInstances(api.data, action.spec.app.id)
    // `action.ready` collects the instances that become ready from now on. Those in `seenReady` are not added to it.
    for (const instance of existing) if (isHealthyAndReady(api.data, instance)) action.seenReady.add(instance.id)
    action.missingAtStart = Math.max(0, action.spec.app.instances - existing.length)
    scheduleMissingInstances(api, action.spec)
    api.startTimer('recount', FIRST_RECOUNT_MS)
    api.sendEvent(api.id, { type: FIRST_CHECK })
  },
  /** When scaling from 3 to 5, the action ends once 2 instances have become ready since its start. */
  checkAllReady: (api, event) => {
    const action = runningAction(api)
    if (event.type === 'instanceChanged') updateReadySet(api, action, event['instance'] as string)
    if (action.ready.size >= action.missingAtStart) api.sendEvent(api.id, { type: 'allReady' })
  },
  replaceLostInstances: (api) => {
    scheduleMissingInstances(api, runningAction(api).spec)
    // This may repeat forever, so it is a background timer, which does not keep an idle simulation running.
    api.startTimer('recount', RECOUNT_MS, { type: 'recount' }, { isBackground: true })
  },
  endAction,
} satisfies Effects<MarathonApi>
