/** Determines the outcome of an app: where it runs, or why not all of its instances run. */
import type { AppPoint, NoMatchReason } from '#model/trace/series.ts'

export type Outcome =
  | { readonly kind: 'runs'; readonly agents: readonly string[] }
  /** Some instances may run. `reasons`: why the newest offers of the agents did not fit, the most frequent first. */
  | { readonly kind: 'waits'; readonly running: number; readonly reasons: readonly NoMatchReason[] }
  | { readonly kind: 'starts'; readonly running: number }
  /** The app's tasks end by themselves, and Marathon restarts them. */
  | { readonly kind: 'ends' }
  | { readonly kind: 'none' }

/** An instance with more launches than this counts as restarting: a lost agent would not cause so many in a minute. */
const MAX_ATTEMPTS = 2

/** Number of the launch, with which a task's id ends: `web.instance-1234….web.3`. */
function attemptOf(id: string): number {
  return Number(/\.instance-.*\.(\d+)$/.exec(id)?.[1] ?? 1)
}

export function importedAppOutcome(point: AppPoint | undefined): Outcome {
  if (!point || point.gone === true) return { kind: 'none' }
  const { running, wanted, queued, deployments, tasks, delayUntilMs, funnelLastOffers = [] } = point
  if (tasks.some(({ id }) => attemptOf(id) > MAX_ATTEMPTS)) return { kind: 'ends' }
  if (queued === 0 && deployments.length === 0 && running >= wanted) {
    const agents = tasks.flatMap(({ agent, condition }) => (agent !== null && condition === 'Running' ? [agent] : []))
    return { kind: 'runs', agents: [...new Set(agents)] }
  }
  if (delayUntilMs !== null) return { kind: 'ends' }
  const declined = funnelLastOffers.filter((step) => step.declined > 0)
  if (queued === 0 || declined.length === 0) return { kind: 'starts', running }
  // Agents with another role are given as a reason only if there is no other.
  const notByRole = declined.filter(({ reason }) => reason !== 'UnfulfilledRole')
  const relevant = notByRole.length > 0 ? notByRole : declined
  const reasons = relevant.toSorted((a, b) => b.declined - a.declined).map(({ reason }) => reason)
  return { kind: 'waits', running, reasons }
}
