/** The cluster with all its parts. The page's worker uses `loading.ts` instead. */
import type { ClusterDefinition } from '../kernel/definition.ts'
import { CORE, withParts } from './cluster.ts'
import * as actions from './parts/actions.ts'
import * as batch from './parts/batch.ts'
import * as bcs from './parts/bcs.ts'
import * as external from './parts/external.ts'
import * as pods from './parts/pods.ts'

export const CLUSTER: ClusterDefinition = withParts(CORE, [actions, batch, bcs, external, pods])
