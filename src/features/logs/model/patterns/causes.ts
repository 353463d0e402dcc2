/** The patterns of all known causes, in a line of their own or in a status message. The first that matches counts. */
import { CLUSTER_PATTERNS } from './cluster.ts'
import { LAUNCH_PATTERNS } from './launch.ts'
import { OFFER_PATTERNS } from './offers.ts'
import type { CausePattern } from './pattern.ts'
import { FAILED_STATE_PATTERNS, RUNNING_PATTERNS } from './running.ts'

export const CAUSE_PATTERNS: readonly CausePattern[] = [
  ...CLUSTER_PATTERNS,
  ...LAUNCH_PATTERNS,
  ...RUNNING_PATTERNS,
  ...OFFER_PATTERNS,
  ...FAILED_STATE_PATTERNS,
]
