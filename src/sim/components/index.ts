/** The cluster with all its parts and invariants. The page's worker uses `loading.ts` instead. */
import type { ClusterDefinition } from '../kernel/definition.ts'
import { AGENT_INVARIANTS } from './agent/invariants.ts'
import { CORE, withParts } from './cluster.ts'
import { MASTER_INVARIANTS } from './master/invariants.ts'
import * as actions from './parts/actions.ts'
import * as batch from './parts/batch.ts'
import * as bcs from './parts/bcs.ts'
import * as executors from './parts/executors.ts'
import * as external from './parts/external.ts'
import * as pods from './parts/pods.ts'

export const CLUSTER: ClusterDefinition = {
  ...withParts(CORE, [actions, batch, bcs, executors, external, pods]),
  invariants: [...MASTER_INVARIANTS, ...AGENT_INVARIANTS],
}
