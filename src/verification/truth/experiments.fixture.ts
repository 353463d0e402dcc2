/** Proves an answer of `explain` by further runs from the start, which share nothing with the search that gave it. */
import { FULL_BUDGET } from '#analysis/why/budget.ts'
import { findFixes } from '#analysis/why/fixes.ts'
import { withoutActionsAfter } from '#analysis/why/laterActions.ts'
import { type Next, SAME_EVENT_MS } from '#model/next.ts'
import { applyPatch } from '#model/patch.ts'
import type { Explanation, Subject, Why } from '#model/explanation.ts'
import type { Fix } from '#model/fixes.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { parseProcess } from '#model/bcs/process.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { explain } from '#facts/why/explain.ts'
import { isObstacle } from '#facts/waits/causeClasses.ts'
import { subjectOf } from './checkedRun.fixture.ts'
import { falseFields } from './fieldChecks.fixture.ts'
import { FORECAST_FACTS, futureOf } from './forecastFacts.fixture.ts'
import { REMOVALS } from './removals.fixture.ts'
import type { World } from './world.fixture.ts'

/** `next` is looked for in the first minutes. */
const BUDGET = { ...FULL_BUDGET, horizonMs: 30_000, nextEvents: 600 }
/** Time in which the removal of a cause must have an effect: Marathon asks for offers every 5 s at most. */
const EFFECT_MS = 20_000
const LASTING_MS = 4000

export type Answers = (atMs: number) => Explanation

export function answersOf(document: ScenarioDocument, subject: Subject, untilMs: number): Answers {
  const scenario = parseScenario({ ...document, untilMs: untilMs + 1 })
  if (!scenario.ok) throw new Error(JSON.stringify(scenario.error))
  const { trace } = simulate(scenario.value, { bodies: false })
  return (at) => explain({ trace, scenario: scenario.value, ordinal: trace.ordinalAt(at), at }, subject)
}

const isBetter = (now: Explanation, asked: Explanation): boolean =>
  !now.waiting || now.facts.how === 'deleted' || now.instances.running > asked.instances.running

function times(fromMs: number, toMs: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, k) => Math.round(fromMs + ((k + 1) * (toMs - fromMs)) / count))
}

/** At its time the change has happened, and at no time before. Progress may have begun up to a second earlier. */
function isTrueNext({ atMs, why, outcome }: Next, asked: Explanation, alone: Answers): boolean {
  const beginMs = outcome === 'cause' ? atMs : atMs - SAME_EVENT_MS
  const holdsFrom = (fromMs: number, cause: Why | null, samples: number): boolean =>
    [fromMs, ...times(fromMs, fromMs + LASTING_MS, samples)].every((ms) => alone(ms).why === cause)
  const hasChanged = (ms: number, samples = 8): boolean => {
    const now = alone(ms)
    // An obstacle for the rest is told together with the instances that were already starting when it began.
    const mayBeToldLater = outcome !== 'cause' && now.why !== null && isObstacle(now.why)
    return isBetter(now, asked) || (now.why !== asked.why && !mayBeToldLater && holdsFrom(ms, now.why, samples))
  }
  return (
    alone(atMs).why === why &&
    (hasChanged(atMs) ||
      (outcome === 'retries' && alone(atMs).instances.running > alone(atMs - 1).instances.running)) &&
    // An earlier cause has not lasted if a launch interrupted it, which only fine samples show.
    !times(asked.at, beginMs - 1, 8).some((ms) => ms > asked.at && hasChanged(ms, 100))
  )
}

/** A cause that names its end does not end earlier with a launch, and does not last beyond it. */
function keepsPromise(asked: Explanation, alone: Answers): boolean {
  const { why, facts } = asked
  const { untilMs = 0, how } = facts
  const after = alone(untilMs + 1)
  const isOver = after.why !== why || after.facts.how !== how || after.facts.untilMs !== untilMs
  const before = alone(untilMs - 1)
  const isOnlyCause = why === 'Backoff' && asked.instances.wanted === 1
  return isOver && !(isOnlyCause && isBetter(before, asked))
}

/** Without the later actions, more instances run from the stated millisecond on, or from the start of the wait. */
function isTrueFix(
  document: ScenarioDocument,
  subject: Subject,
  asked: Explanation,
  { change, launchesAtMs }: Fix,
): boolean {
  const patched = applyPatch(document, change)
  if (!patched.ok) return false
  const alone = withoutActionsAfter(document, asked.at, patched.value as ScenarioDocument)
  const changed = answersOf(alone, subject, launchesAtMs)
  const helps = (now: Explanation): boolean =>
    isBetter(now, asked) &&
    (now.why !== 'NotDeployed' || asked.instances.wanted === 0) &&
    !(now.why === 'SchedulerGone' && now.facts.how !== 'restarting')
  return helps(changed(launchesAtMs)) && (launchesAtMs <= (asked.since ?? 0) || !helps(changed(launchesAtMs - 1)))
}

/** With the fix alone, a moving queue runs more tasks at once than before, and as many as stated. */
function isTruePace(
  document: ScenarioDocument,
  subject: Subject,
  asked: Explanation,
  fix: Fix,
  before: number,
): boolean {
  const patched = applyPatch(document, fix.change)
  if (!patched.ok) return false
  const untilMs = Math.max(asked.at, fix.launchesAtMs) + EFFECT_MS
  const alone = answersOf(withoutActionsAfter(document, asked.at, patched.value as ScenarioDocument), subject, untilMs)
  const counts = [fix.launchesAtMs, ...times(fix.launchesAtMs, untilMs, 200)].map((ms) => alone(ms).instances.running)
  const most = Math.max(...counts)
  return most > before && most <= (fix.tasksAtOnce ?? 0)
}

function exitsByItself(process: unknown, name: string): boolean {
  const parsed = parseProcess(process)
  return (
    parsed.ok && parsed.value.name === name && parsed.value.processes.some(({ behaviour }) => behaviour.runMs !== null)
  )
}

/** Without the later actions, too, the wait gets better and stays so, and no more instances are missing than stated. */
function helpsAlone(document: ScenarioDocument, subject: Subject, asked: Explanation, fix: Fix): boolean {
  const { change, price, observed } = fix
  const patched = applyPatch(document, change)
  if (!patched.ok) return false
  // A fix may promise its instances for a later time, such as after Marathon's launch timeout.
  const untilMs = Math.max(asked.at + FULL_BUDGET.horizonMs, observed?.atMs ?? 0)
  const alone = answersOf(
    withoutActionsAfter(document, asked.at, patched.value as ScenarioDocument),
    subject,
    untilMs + LASTING_MS,
  )
  const isHelped = (now: Explanation): boolean =>
    isBetter(now, asked) && (!('app' in subject) || now.instances.wanted - now.instances.running <= price.missing)
  // A BCS process that is set to exit does so with any fix, and its restart policy decides what follows.
  const exits = document.actions?.some(
    (action) => action.do === 'submitProcess' && 'app' in subject && exitsByItself(action.process, subject.app),
  )
  return times(asked.at, untilMs, 75).some((fromMs) =>
    times(fromMs, fromMs + (exits ? 0 : LASTING_MS), 4).every((ms) => isHelped(alone(ms))),
  )
}

/** Runs the scenario without the cause that an answer names. Null if the table has no removal for this case. */
export function effectOfRemoval(
  document: ScenarioDocument,
  subject: Subject,
  asked: Explanation,
  unchanged?: Answers,
): 'helps' | 'otherCause' | 'none' | null {
  const { at } = asked
  const removal = asked.why && REMOVALS[asked.why]
  const edit = typeof removal === 'function' && removal(asked.facts, asked)
  const original = withoutActionsAfter(document, at)
  const edited = edit && edit(original, at)
  if (!edited || JSON.stringify(edited) === JSON.stringify(original)) return null
  const alone = unchanged ?? answersOf(original, subject, at + EFFECT_MS)
  const without = answersOf(edited as ScenarioDocument, subject, at + EFFECT_MS)
  const samples = [at, ...times(at, at + EFFECT_MS, 20)]
  const causeOf = ({ why, facts, instances }: Explanation): string =>
    [why, facts.how, why === 'AgentsUnavailable' || why === 'Unreachable' ? facts.agent : '', instances.running].join()
  if (samples.some((ms) => alone(ms).waiting && isBetter(without(ms), alone(ms)))) return 'helps'
  return samples.some((ms) => causeOf(without(ms)) !== causeOf(alone(ms))) ? 'otherCause' : 'none'
}

export function failedExperiments(
  document: ScenarioDocument,
  moment: TraceMoment,
  workload: World['workload'],
  maxRuns = 1,
): readonly string[] {
  const subject = subjectOf(workload)
  const asked = explain(moment, subject)
  const { at, why, facts } = asked
  if (why === null) return []
  const { next, fixes, tasksAtOnce } = findFixes(document, moment, asked, { ...BUDGET, maxRuns })
  const promisedMs = (facts.untilMs ?? 0) > at && (facts.untilMs ?? 0) < at + 130_000 ? facts.untilMs : undefined
  const untilMs = Math.max(at + EFFECT_MS, (next?.atMs ?? 0) + LASTING_MS, (promisedMs ?? 0) + 1)
  const alone = answersOf(withoutActionsAfter(document, at), subject, untilMs)
  return [
    next && !isTrueNext(next, asked, alone) && `next is not ${JSON.stringify(next)}`,
    ...(next ? falseFields(FORECAST_FACTS, next, futureOf(moment.scenario, workload, asked)) : []).map(
      (field) => `next has a false ${field}: ${JSON.stringify(next)}`,
    ),
    next === null && isBetter(alone(untilMs), asked) && 'next is not null',
    promisedMs !== undefined && !keepsPromise(asked, alone) && `it does not end at ${promisedMs} ms`,
    effectOfRemoval(document, subject, asked, alone) === 'none' && 'its removal changes nothing',
    ...fixes.flatMap((fix) => [
      !(tasksAtOnce === undefined
        ? isTrueFix(document, subject, asked, fix)
        : isTruePace(document, subject, asked, fix, tasksAtOnce)) &&
        `${fix.does} does not help at ${fix.launchesAtMs} ms`,
      tasksAtOnce === undefined && !helpsAlone(document, subject, asked, fix) && `${fix.does} does not help by itself`,
    ]),
  ].flatMap((problem) =>
    problem ? `${at} ms: ${JSON.stringify(subject)} waits for ${why} ${JSON.stringify(facts)}, but ${problem}` : [],
  )
}
