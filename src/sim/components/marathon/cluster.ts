/** Context in which documents are validated: the apps of the store, and Marathon's flags. */
import type { ClusterView } from '#model/marathon/answer.ts'
import type { MarathonSpec } from '#model/scenario/types.ts'
import { appSpecs, type MarathonStore } from './store.ts'

export function clusterOf({ roles, flags }: MarathonSpec, store: MarathonStore): ClusterView {
  const { apps, groups } = store
  return {
    apps: appSpecs(store).map(({ app }) => app),
    groups: [...groups.keys()],
    groupDependencies: groups,
    pods: [...store.podIds].filter((id) => apps.get(id)?.app.pod),
    defaultRole: roles[0] ?? '*',
    features: new Set(flags.enableFeatures),
    defaultNetworkName: null,
    servicePorts: { low: flags.localPortMin, high: flags.localPortMax },
  }
}
