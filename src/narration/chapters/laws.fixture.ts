/** Checks the chapters of a run against `explain` and against the trace's own records (narration/chapters/README.md#laws). */
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { reallyServes, serviceAt } from '#facts/history/service.ts'
import { eventsUntil, stepsUntil } from '#facts/history/steps.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { diagnose, explain } from '#facts/why/explain.ts'
import type { Chapter, Overview } from './chapter.ts'
import { isServing, runningTasks, taskStepAt } from './facts.ts'
import { oneTaskPerInstance } from '#facts/history/census.ts'
import type { Task } from '#facts/history/types.ts'
import { servingInstances } from './lines/status.ts'
import { type WorkloadContext, workloadContext } from './lines/workloadStatus.ts'
import { scanOf } from './overview.ts'

interface Run {
  readonly scenario: Scenario
  readonly trace: TraceStore
  readonly overview: Overview
}

/** A waiting chapter may have another cause for this long: Marathon's 5 s between revives, a round, and a sample. */
const MAX_OTHER_CAUSE_MS = 8000
/** An app that has run for this long has reached its outcome, unless it failed before. */
const BRIEF_RUN_MS = 15_000

function explainAt({ trace, scenario }: Run, app: string, at: number) {
  return explain({ trace, scenario, ordinal: trace.ordinalAt(at), at }, { app })
}

function agrees(run: Run, { subject, outcome, why }: Chapter, at: number): boolean {
  const found = explainAt(run, subject as string, at)
  if (outcome === 'running') return !found.waiting && found.instances.wanted > 0
  if (outcome === 'stopped') return found.instances.wanted === 0
  if (outcome === 'waiting') return found.waiting && found.why === why
  return found.failures !== null && found.why === why && (found.waiting || found.failures.looping)
}

/** The app may wait beside a finished chapter: for an older instance that its scheduler wrongly counts as serving. */
function waitsForOlderInstance(run: Run, chapter: Chapter): boolean {
  const { outcome, id, subject, firstOrdinal, toMs } = chapter
  if (outcome !== 'running') return false
  const ordinal = run.trace.ordinalAt(toMs)
  const counted = runningTasks(scanOf(run.trace, run.scenario).chaptersById.get(id).workload, ordinal)
  const miscounted = counted.filter((task) => taskStepAt(task, ordinal).discrepancy !== null)
  if (miscounted.length === 0 || miscounted.some(({ acceptOrdinal }) => acceptOrdinal >= firstOrdinal)) return false
  const { waiting, instances } = explainAt(run, subject as string, toMs)
  return waiting && servingAgents(run, chapter).length >= instances.wanted
}

function longestOtherCause({ trace, scenario }: Run, { subject, why, fromMs, toMs }, stepMs: number): number {
  let [longest, since, other] = [0, fromMs, why]
  for (let at = fromMs; at <= toMs; at += stepMs) {
    const found = diagnose({ trace, scenario, ordinal: trace.ordinalAt(at), at }, { app: subject as string }).why
    if (found !== other) [since, other] = [at, found]
    if (found !== why) longest = Math.max(longest, at - since)
  }
  return longest
}

/** Coarse samples can take two short periods for a long one, so fine samples confirm it. */
function hasOtherCause(run: Run, chapter: Chapter): boolean {
  const scan = scanOf(run.trace, run.scenario)
  const fromMs = scan.timeOf(scan.chaptersById.get(chapter.id).waitsFromOrdinal())
  const { subject, why, toMs } = chapter
  return [3000, 500].every(
    (stepMs) => longestOtherCause(run, { subject, why, fromMs, toMs }, stepMs) > MAX_OTHER_CAUSE_MS,
  )
}

/** The agents of the instances that Marathon counts as serving. */
function servingAgents({ trace }: Run, { owner, toMs }: Chapter): readonly string[] {
  const { tasks = [] } = appAt(trace, owner?.framework ?? '', owner?.app ?? '', trace.ordinalAt(toMs))?.point ?? {}
  return tasks.flatMap(
    ({ condition, leaves, lacks, agent }) => (/^running$/i.test(condition) && !leaves && !lacks && agent) || [],
  )
}

/** The tasks on which the outcome `running` rests: those that serve, or if anything is unusual, those of the master. */
function outcomeTasks(context: WorkloadContext): readonly Task[] {
  const { census, workload, cursor } = context
  if (census.groups.length === 0) return servingInstances(context).tasks
  const all = runningTasks(workload, cursor)
  const alive = all.filter((task) => taskStepAt(task, cursor)?.discrepancy !== 'dead')
  return alive.length > 0 ? alive : all
}

/** BCS forgets an unreachable task that it replaces. If its agent returns, it serves on, and only the master lists it. */
function isForgottenByBcs(trace: TraceStore, task: Task, ordinal: number): boolean {
  if (task.workload.kind !== 'process' || !reallyServes(task, ordinal)) return false
  const { tasks = [] } = appAt(trace, task.framework, task.app, ordinal)?.point ?? {}
  const wasUnreachable = stepsUntil(task.steps, ordinal).some(({ state }) => state === 'unreachable')
  return wasUnreachable && !tasks.some(({ id }) => id === task.id)
}

/** The numbers that the final texts of a workload's chapter are made from. */
function factsOf({ trace, scenario }: Run, { id }: Chapter) {
  const scan = scanOf(trace, scenario)
  const context = workloadContext({ scan, cursor: trace.count - 1, chapter: scan.chaptersById.get(id) })
  const { counts, chapter, cursor } = context
  return {
    wanted: counts.wanted,
    countedAgents: oneTaskPerInstance(runningTasks(context.workload, cursor)).map(({ agent }) => agent),
    agents: oneTaskPerInstance(outcomeTasks(context))
      .filter((task) => !isForgottenByBcs(trace, task, cursor))
      .map(({ agent }) => agent),
    // `explain` counts in the scheduler's view, which lacks instances that are unreachable or being killed.
    oldServing: servingInstances(context, 'old').tasks.filter((task) => isServing(taskStepAt(task, cursor))).length,
    oldBeyondService:
      oneTaskPerInstance(servingInstances(context, 'old').tasks).length -
      serviceAt(context.workload.history, context.moment.ordinal),
    setbacks: eventsUntil(chapter.failures, cursor).length + eventsUntil(chapter.losses, cursor).length,
  }
}

/** Facts of a line that the scheduler's or the master's records contradict. */
function falseFacts(run: Run, chapter: Chapter): readonly string[] {
  const facts = factsOf(run, chapter)
  const { outcome, subject, toMs } = chapter
  const agents = servingAgents(run, chapter).toSorted().join()
  const { instances } = explainAt(run, subject as string, toMs)
  const isRunning = outcome === 'running'
  const own = waitsForOlderInstance(run, chapter) ? facts.countedAgents : facts.agents
  return [
    isRunning && own.toSorted().join() !== agents && `runs on ${agents}, not ${own.join()}`,
    facts.wanted !== instances.wanted && `wants ${instances.wanted}`,
    !isRunning && outcome !== 'stopped' && facts.oldServing > 0 && !instances.old && 'has no old instance',
    facts.oldBeyondService > 0 && 'has fewer instances serving',
  ].filter((problem) => problem !== false)
}

/** Lines that differ at an earlier record at which they were finished. */
function changedLines(run: Run, chapters: readonly Chapter[]): readonly string[] {
  const { overview, trace } = run
  const lineOf = ({ label, result, title, remark, outcome, why, toMs }: Chapter): string =>
    [label, result, title, remark, outcome, why, toMs].join(' | ')
  const final = new Map(chapters.map((chapter) => [chapter.id, lineOf(chapter)]))
  const problems = new Set<string>()
  for (let at = 5000; at < (trace.at[trace.count - 1] as number); at += 20_000) {
    const cursor = trace.ordinalAt(at)
    const earlier = overview.chaptersAt(cursor).filter(({ owner }) => owner?.app)
    for (const [k, chapter] of earlier.entries()) {
      const hasNext = earlier
        .slice(k + 1)
        .some(({ subject, outcome }) => subject === chapter.subject && outcome && outcome !== 'refused')
      const hasRun =
        chapter.outcome === 'running' && at - chapter.toMs > BRIEF_RUN_MS && factsOf(run, chapter).setbacks === 0
      if ((hasNext || hasRun) && final.get(chapter.id) !== lineOf(chapter))
        problems.add(`changes after ${at} ms: ${lineOf(chapter)} → ${final.get(chapter.id)}`)
    }
  }
  return [...problems].slice(0, 1)
}

/** One text for each broken law. */
export function violations(run: Run): readonly string[] {
  const { overview, trace } = run
  const end = trace.count - 1
  const all = overview.chaptersAt(end)
  const ofApps = all.filter(({ owner, outcome }) => owner?.app && outcome !== null && outcome !== 'refused')
  const latest = new Map(ofApps.toSorted((a, b) => a.toMs - b.toMs).map((chapter) => [chapter.subject, chapter]))
  const problems = ofApps.flatMap((chapter) => {
    const { outcome, toMs, fromMs, title, subject } = chapter
    const found = [
      !agrees(run, chapter, toMs) && !waitsForOlderInstance(run, chapter) && `explain disagrees at ${toMs} ms`,
      latest.get(subject) === chapter &&
        !agrees(run, chapter, trace.at[end] as number) &&
        'is not the state at the end',
      outcome === 'waiting' && hasOtherCause(run, chapter) && 'has another lasting cause',
      ...falseFacts(run, chapter),
    ]
    return found.flatMap((problem) => (problem === false ? [] : `${fromMs} ms, ${title}: ${problem}`))
  })
  const isOrdered = all.every(({ fromMs, toMs }, k) => toMs >= fromMs && fromMs >= (all[k - 1]?.fromMs ?? 0))
  return [...problems, ...(isOrdered ? [] : ['out of order']), ...changedLines(run, all)]
}
