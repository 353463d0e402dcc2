/**
 * ScaleApplication kills surplus instances first, then starts missing ones. In its `action`, `sentenced` holds the
 * instances that the request named as victims, `old` the victims yet to end, `ready` the instances that passed their
 * checks since the start, and `seen` also those that had before. Source: DeploymentActor.scala, TaskStartActor.scala;
 * docs/reference/marathon.md#scaling.
 */
import { cancel } from 'xstate'
import type { SimEvent } from '../../kernel/definition.ts'
import { setupMachine } from '../define.ts'
import { type ActionEntry, runningAction, instancesOf, type MarathonApi, type MarathonData } from './data.ts'
import type { InstanceRecord, RunSpec } from './store.ts'
import { isActive, isEndedOrUnreachable, isScheduled, isTerminalCondition } from './conditions.ts'
import { actionDone } from './deployment.ts'
import { retire, schedule } from './instances.ts'
import { isHealthyAndReady, watchReadiness } from './readiness.ts'
import { chooseVictims } from './victims.ts'

/**
 * Delay of the first check for missing instances, and interval of the following ones. Source: TaskStartActor.scala,
 * firstSyncDelay and syncInterval.
 */
const FIRST_RECOUNT_MS = 1000
const RECOUNT_MS = 5000

export const scaleChart = setupMachine<typeof SCALE_EFFECTS>().createMachine({
  id: 'scale',
  context: {},
  initial: 'planned',
  states: {
    planned: { on: { begin: 'killing' } },
    killing: {
      entry: 'killSurplus',
      on: { instanceChanged: { actions: 'lookForSurplus' }, look: { actions: 'lookForSurplus' }, noneLeft: 'starting' },
    },
    starting: {
      entry: 'startMissing',
      exit: cancel('recount'),
      on: {
        instanceChanged: { actions: 'lookForReady' },
        look: { actions: 'lookForReady' },
        recount: { actions: 'recount' },
        allReady: 'scaled',
      },
    },
    scaled: { type: 'final', entry: 'finish' },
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
 * Scales down by setting goals, beginning with the instances that the request named. Returns the victims. Source:
 * ScalingProposition.scala.
 */
export function killSurplusOf(
  api: MarathonApi,
  spec: RunSpec,
  reason: 'scale' | 'surplus',
  sentenced: readonly string[] = [],
): readonly InstanceRecord[] {
  const instances = activeOrScheduledInstances(api.data, spec.app.id)
  const requested = instances.filter(({ id }) => sentenced.includes(id))
  const others = instances.filter(({ id }) => !sentenced.includes(id))
  const surplus = Math.max(0, instances.length - spec.app.instances - requested.length)
  const victims = [...requested, ...(surplus === 0 ? [] : chooseVictims(spec, others, surplus))]
  for (const victim of victims) retire(api, victim, requested.includes(victim) ? 'user' : reason)
  return victims
}

/** Schedules the instances that are missing to the target. */
export function startMissingOf(api: MarathonApi, spec: RunSpec): void {
  const missing = spec.app.instances - activeOrScheduledInstances(api.data, spec.app.id).length
  if (missing > 0) schedule(api, spec, missing)
}

function killSurplus(api: MarathonApi): void {
  const action = runningAction(api)
  if (action) for (const { id } of killSurplusOf(api, action.spec, 'scale', action.sentenced)) action.old.add(id)
  api.sendEvent(api.id, { type: 'look' })
}

/** Waits until the action's own victims have ended. Instances that a cancelled deployment is killing do not count. */
function lookForSurplus(api: MarathonApi): void {
  const old = runningAction(api)?.old ?? new Set<string>()
  for (const id of old) {
    const instance = api.data.store.instances.get(id)
    if (!instance || isEndedOrUnreachable(instance)) old.delete(id)
  }
  if (old.size === 0) api.sendEvent(api.id, { type: 'noneLeft' })
}

function startMissing(api: MarathonApi): void {
  const action = runningAction(api)
  if (!action) return
  const already = activeOrScheduledInstances(api.data, action.spec.app.id)
  for (const instance of already) if (isHealthyAndReady(api.data, instance)) action.seen.add(instance.id)
  action.toStart = Math.max(0, action.spec.app.instances - already.length)
  startMissingOf(api, action.spec)
  api.startTimer('recount', FIRST_RECOUNT_MS, { type: 'recount' })
  api.sendEvent(api.id, { type: 'look' })
}

/** Replaces instances that were lost meanwhile. */
function recount(api: MarathonApi): void {
  const action = runningAction(api)
  if (!action) return
  startMissingOf(api, action.spec)
  api.startTimer('recount', RECOUNT_MS, { type: 'recount' }, { periodic: true })
}

/**
 * Waits until as many instances of this version are ready as were missing. Instances that waited for an offer before do
 * not count.
 */
function lookForReady(api: MarathonApi, event: SimEvent): void {
  const action = runningAction(api)
  if (!action) return
  const id = event['instance'] as string | undefined
  const instance = api.data.store.instances.get(id ?? '')
  if (instance?.spec.version === action.spec.version) updateReadyInstances(api, action, instance)
  else if (id !== undefined && !instance) action.ready.delete(id)
  if (action.ready.size >= action.toStart) api.sendEvent(api.id, { type: 'allReady' })
}

function updateReadyInstances(api: MarathonApi, { ready, seen }: ActionEntry, instance: InstanceRecord): void {
  const { id, condition } = instance
  watchReadiness(api, instance)
  if (isTerminalCondition(condition)) {
    ready.delete(id)
    seen.delete(id)
  } else if (!seen.has(id) && isHealthyAndReady(api.data, instance)) {
    ready.add(id)
    seen.add(id)
  }
}

export const SCALE_EFFECTS = { killSurplus, lookForSurplus, startMissing, lookForReady, recount, finish: actionDone }
