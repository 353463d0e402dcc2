/** Context in which documents are validated: the apps of the store, and Marathon's flags. */
import type { ClusterView } from '#model/marathon/answer.ts'
import type { App } from '#model/marathon/shape.ts'
import { type MarathonData } from './data.ts'

export function validationContext({ spec, store }: Pick<MarathonData, 'spec' | 'store'>): ClusterView {
  const { roles, flags } = spec
  const { apps: appsAndPods, groups: groupDependencies } = store
  const apps: App[] = []
  for (const { app } of appsAndPods.values()) if (!app.pod) apps.push(app)
  return {
    apps,
    groups: [...groupDependencies.keys()],
    groupDependencies,
    // `podIds` also has the ids of deleted pods.
    pods: [...store.podIds].filter((id) => appsAndPods.get(id)?.app.pod),
    defaultRole: roles[0] ?? '*',
    features: new Set(flags.enableFeatures),
    defaultNetworkName: null,
    servicePorts: { low: flags.localPortMin, high: flags.localPortMax },
  }
}
