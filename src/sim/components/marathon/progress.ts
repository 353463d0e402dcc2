/** Notifies deployments of every change of an instance of their apps. */
import type { MarathonApi } from './data.ts'
import type { InstanceRecord } from './store.ts'

const ACTIONS = ['scale', 'replace', 'stop'] as const

export type ActionMachine = (typeof ACTIONS)[number]

export function actionMachine(data: { readonly id: string }, kind: ActionMachine, app: string): string {
  return `${data.id}/${kind}:${app}`
}

export function notifyDeployment(api: MarathonApi, { id, spec }: InstanceRecord): void {
  if (api.data.store.deployments.size === 0) return
  for (const kind of ACTIONS) {
    api.sendEvent(actionMachine(api.data, kind, spec.app.id), { type: 'instanceChanged', instance: id })
  }
}
