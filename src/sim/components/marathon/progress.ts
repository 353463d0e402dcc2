/** The running actions of deployments. Each scales, replaces or stops one app, and has a state machine of its own. */
import { assert } from '#base/assert.ts'
import type { MarathonApi } from './data.ts'
import type { InstanceRecord, RunSpec } from './store.ts'

const ACTIONS = ['scale', 'replace', 'stop'] as const

export type ActionKind = (typeof ACTIONS)[number]

export interface ActionEntry {
  readonly deployment: string
  /** The app's target; null if the app is stopped. */
  readonly spec: RunSpec | null
  /** Ids of the instances that have yet to end: those of older versions, or the victims of scaling down. */
  readonly awaitingEnd: Set<string>
  /** Ids of the healthy and ready instances that count towards the action's end. */
  readonly ready: Set<string>
  /** Ids of the instances seen healthy and ready, also at the action's start. Only others can become "newly ready". */
  readonly seenReady: Set<string>

  // Only for scaling.
  /** Ids of the instances that the request asked to kill. */
  readonly requestedVictims: readonly string[]
  /** Number of instances to add. The action is done when `ready` has this many. */
  missingAtStart: number

  // Only for replacing.
  /** Ids of the old instances that are still to be killed. */
  readonly killQueue: string[]
  /** Limit of old plus new instances. */
  maxCapacity: number
  /** Number of new instances so far. */
  started: number
}

export type ActionOnSpec = ActionEntry & { readonly spec: RunSpec }

/** The event that an action sends itself to check whether it is done, before any instance has changed. */
export const FIRST_CHECK = 'look'

/** The scaling or replacing action whose state machine runs the current effect. */
export function runningAction(api: MarathonApi): ActionOnSpec {
  const action = api.data.deploymentActions.get(api.id)
  assert(action?.spec, 'a running action has a target')
  return action as ActionOnSpec // -- the spec was checked
}

export function actionMachineId(data: { readonly id: string }, kind: ActionKind, app: string): string {
  return `${data.id}/${kind}:${app}`
}

/** Tells the app's running action that an instance has changed. Events to machines that do not exist are dropped. */
export function notifyDeployment(api: MarathonApi, { id, spec }: InstanceRecord): void {
  if (api.data.store.deployments.size === 0) return
  for (const kind of ACTIONS)
    api.sendEvent(actionMachineId(api.data, kind, spec.app.id), { type: 'instanceChanged', instance: id })
}
