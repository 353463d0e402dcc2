/** Context in which documents are validated: the apps of the store, and Marathon's flags. */
import type { ClusterView } from '#model/marathon/answer.ts'
import type { App } from '#model/marathon/shape.ts'
import { type MarathonData } from './data.ts'

export function validationContext({ spec, store }: Pick<MarathonData, 'spec' | 'store'>): ClusterView {
  const { roles, flags } = spec
  const { apps, groups } = store
  const plain: App[] = []
  for (const { app } of apps.values()) if (!app.pod) plain.push(app)
  return {
    apps: plain,
    groups: [...groups.keys()],
    groupDependencies: groups,
    pods: [...store.podIds].filter((id) => apps.get(id)?.app.pod),
    defaultRole: roles[0] ?? '*',
    features: new Set(flags.enableFeatures),
    defaultNetworkName: null,
    servicePorts: { low: flags.localPortMin, high: flags.localPortMax },
  }
}
