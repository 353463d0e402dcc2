/**
 * The three classes of causes of a wait:
 *
 * - a launch phase, such as pulling an image, is progress, unless it has stalled
 * - a transient cause, such as a backoff, usually ends by itself
 * - an obstacle, such as too few CPUs, does not
 */
import type { Findings, Why } from '#model/explanation.ts'

const LAUNCH_PHASES: ReadonlySet<Why> = new Set(['Pulling', 'Starting', 'Unhealthy', 'NotReady', 'DeploymentWaits'])
const TRANSIENT_CAUSES: ReadonlySet<Why> = new Set([
  'NoOffers',
  'Filtered',
  'OffersSuppressed',
  'Backoff',
  'LaunchTokens',
  'KillUnanswered',
])

export const isLaunchPhase = (why: Why): boolean => LAUNCH_PHASES.has(why)
/** A launch that is stuck on its way to the process. If only its status is late ('started'), the process does run. */
export const isStalledLaunch = ({ why, facts: { how } }: Pick<Findings, 'why' | 'facts'>): boolean =>
  why === 'Starting' && how !== undefined && how !== 'restarts' && how !== 'started'
export const isTransient = (why: Why): boolean => TRANSIENT_CAUSES.has(why)
export const isObstacle = (why: Why): boolean => !isLaunchPhase(why) && !isTransient(why)
