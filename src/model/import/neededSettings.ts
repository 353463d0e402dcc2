/** Finds out by trial whether a Marathon with another role or with more features would accept a refused app. */
import { asList } from '#base/json.ts'
import type { ClusterView } from '../marathon/answer.ts'
import { parseRunSpec } from '../marathon/pod.ts'
import { valueAt } from '../pointer.ts'
import type { JsonDocument } from '../scenario/document.ts'
import { DCOS_FEATURES, DCOS_ROLE } from './dcos.ts'

/** Settings of a Marathon that must change before it accepts an app. */
export interface Setting {
  readonly role?: string
  readonly features?: readonly string[]
}

/** Features that DC/OS enables in its Marathon. */
const FEATURES = DCOS_FEATURES.toSorted()

function isAccepted(app: JsonDocument, cluster: ClusterView, role: string, features: Iterable<string>): boolean {
  return parseRunSpec(app, { ...cluster, defaultRole: role, features: new Set(features) }).ok
}

/** Smallest change of settings with which a refused app is accepted, or null if there is none. */
export function settingsToAccept(app: JsonDocument, cluster: ClusterView): Setting | null {
  const { defaultRole, features } = cluster
  const allFeatures = new Set([...features, ...FEATURES])
  const roles = app['acceptedResourceRoles'] ?? valueAt(app, ['scheduling', 'placement', 'acceptedResourceRoles'])
  const wanted = [app['role'], ...asList(roles)].find(
    (role): role is string => typeof role === 'string' && role !== '*',
  )
  const role = wanted && !isAccepted(app, cluster, DCOS_ROLE, allFeatures) ? wanted : DCOS_ROLE
  if (isAccepted(app, cluster, defaultRole, allFeatures)) return { features: neededFeatures(app, cluster, defaultRole) }
  if (role === defaultRole) return null
  if (isAccepted(app, cluster, role, features)) return { role }
  return isAccepted(app, cluster, role, allFeatures) ? { role, features: neededFeatures(app, cluster, role) } : null
}

/** The disabled features without which the app is refused; all disabled ones if no single one is essential. */
function neededFeatures(app: JsonDocument, cluster: ClusterView, role: string): readonly string[] {
  const missing = FEATURES.filter((feature) => !cluster.features.has(feature))
  const needed = missing.filter((feature) => {
    const others = missing.filter((other) => other !== feature)
    return !isAccepted(app, cluster, role, [...cluster.features, ...others])
  })
  return needed.length > 0 ? needed : missing
}
