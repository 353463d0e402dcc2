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
  /** Ids of the instances in `ready`, and of those that were ready before the action began but do not count. */
  readonly seenReady: Set<string>

  // Only for scaling.
  /** Ids of the instances that the request asked to kill. */
  readonly requestedVictims: readonly string[]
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

/** Tells the running action of an instance's app, if there is one, that the instance has changed. */
export function notifyDeployment(api: MarathonApi, { id, spec }: InstanceRecord): void {
  if (api.data.store.deployments.size === 0) return
  for (const kind of ACTIONS) {
    api.sendEvent(actionMachineId(api.data, kind, spec.app.id), { type: 'instanceChanged', instance: id })
  }
}
