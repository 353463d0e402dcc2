/** Follows each fix of an answer for five more minutes, in a new run from the start. */
import { momentOf } from '#analysis/why/incidents.fixture.ts'
import { withoutActionsAfter } from '#analysis/why/laterActions.ts'
import { isAlive } from '#facts/history/instances.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { agentsOutOfReach } from '#facts/why/connections.ts'
import { explain } from '#facts/why/explain.ts'
import type { Explanation } from '#model/explanation.ts'
import type { Fix } from '#model/fixes.ts'
import { applyPatch } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'

export const FOLLOW_MS = 300_000

let lastRun: { readonly json: string; readonly end: TraceMoment } | undefined

/** The checks of one fix share their run. */
export function runUntil(document: ScenarioDocument, untilMs: number): TraceMoment {
  const json = JSON.stringify(document)
  if (lastRun?.json !== json || lastRun.end.at < untilMs)
    lastRun = { json, end: momentOf({ ...document, untilMs }, untilMs) }
  return lastRun.end
}

/**
 * What goes wrong after the time at which a fix promises its count; null if nothing does. No task that counts then may
 * be given up with its agent. A Marathon app must also keep that count, unless the price says otherwise.
 */
export function relapseAfter(fix: Fix, document: ScenarioDocument, asked: Explanation): string | null {
  const patched = applyPatch(document, fix.change)
  if (!patched.ok) throw new Error(patched.error.message)
  const fromMs = Math.max(asked.at, fix.observed?.atMs ?? fix.launchesAtMs)
  const untilMs = Math.ceil(fromMs + FOLLOW_MS)
  const end = runUntil(withoutActionsAfter(document, asked.at, patched.value as ScenarioDocument), untilMs)
  const momentAt = (at: number) => ({ ...end, at, ordinal: end.trace.ordinalAt(at) })
  const start = momentAt(fromMs)
  const outOfReach = agentsOutOfReach(start)
  const counted = historyOf(end)
    .tasks.filter(({ framework, app }) => framework === asked.scheduler && (!('app' in asked) || app === asked.app))
    .filter((task) => isAlive(task, start.ordinal) && !outOfReach.has(task.agent))
    .filter(({ steps }) => stepAt(steps, start.ordinal)?.state === 'running')
  const later = counted.flatMap(({ steps }) => steps.filter(({ atMs }) => atMs > fromMs && atMs <= untilMs))
  const loss = later.find(
    (step) => step.state === 'unreachable' || (step.state === 'ended' && step.end.cause === 'lost'),
  )
  if (loss) return `${fix.does}: a task is given up at ${loss.atMs} ms`

  const isStated = fix.price.harms?.some(({ periods }) => periods.some(({ toMs }) => (toMs ?? Infinity) > fromMs))
  const isOfMarathon = counted.some(({ workload }) => workload.kind === 'app' || workload.kind === 'pod')
  if (!fix.observed || !isOfMarathon || isStated) return null
  const { running } = fix.observed
  const drop = later.find(({ atMs }) => explain(momentAt(atMs), asked).instances.running < running)
  return drop ? `${fix.does}: fewer than ${running} are running at ${drop.atMs} ms` : null
}
