/** Runs a scenario once, and compares the history and the causes of waits with the simulator on the way. */
import type { Subject, Why } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { TraceStore } from '#model/trace/store.ts'
import type { Run } from '#sim/kernel/run.ts'
import { startRun } from '#sim/simulate.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { diagnose, explain } from '#facts/why/explain.ts'
import { historyOf } from '#facts/history/history.ts'
import type { Workload } from '#facts/history/types.ts'
import { waitCauseAt, waitsOf } from '#facts/waits/waits.ts'
import { isTrueCause } from './causes.fixture.ts'
import { falseEnds } from './ends.fixture.ts'
import { falsehoods } from './states.fixture.ts'
import { falseFields } from './fieldChecks.fixture.ts'
import { WAIT_FACTS } from './waitFacts.fixture.ts'
import { cutsOf, World } from './world.fixture.ts'
import { falseService, Observer } from './service.fixture.ts'

/** Causes are checked this often while anything changes, which is at least twice in every wait. */
const CHECK_MS = 2000
const SERVICE_CHECK_MS = 470
const QUIET_CHECK_MS = 16_000
/** Time after a change in which timers may still change a cause. */
const SETTLE_MS = 8000
/** The master knows some things a few messages before the scheduler does; a claim must be false after that, too. */
const IN_FLIGHT_MS = 150

export interface Checked {
  readonly workload: World['workload']
  readonly why: Why
  readonly facts: WhyFacts
  readonly atMs: number
  readonly isTrue: boolean
  /** The names of the false facts, or `why`. */
  readonly falseFacts: readonly string[]
}

export function subjectOf({ id, framework, kind }: World['workload']): Subject {
  return kind === 'job' ? { framework } : { app: id }
}

/** The cause of each workload that waits, and of each submitted app that has never existed. */
function checkCauses(run: Run, moment: TraceMoment): readonly Checked[] {
  const history = historyOf(moment)
  const checked = (workload: World['workload'], found: ReturnType<typeof waitCauseAt>): Checked | [] => {
    if (!found?.why) return []
    const { why, facts } = found
    const world = new World(run, workload, moment.at)
    const falseFacts = isTrueCause(world, why, facts) ? falseFields(WAIT_FACTS, facts, { world, why }) : ['why']
    return { workload, why, facts, atMs: moment.at, isTrue: falseFacts.length === 0, falseFacts }
  }
  const missing = moment.scenario.actions.flatMap((action) => {
    const isJustSent =
      action.do === 'submitApp' && moment.at > action.atMs + 1000 && moment.at < action.atMs + SETTLE_MS
    const id = isJustSent ? String(action.app['id']) : null
    return isJustSent && id !== null && !history.workload(id)
      ? ({ id, framework: action.framework, kind: 'app' } as const)
      : []
  })
  const mayWait = ({ counts, framework }: Workload): boolean => {
    const { confirmedRunning = 0, wanted = 0, deploying = false } = counts.at(-1) ?? {}
    return wanted > 0 && (confirmedRunning < wanted || deploying || run.view().stateOf(framework) === null)
  }
  return [
    ...history.workloads.filter(mayWait).flatMap((workload) => checked(workload, waitCauseAt(moment, workload))),
    ...missing.flatMap((workload) => checked(workload, diagnose(moment, subjectOf(workload)))),
  ]
}

/** An app that was said to wait for the master cannot come to run while the master stays down. */
function passedObstacles(moment: TraceMoment, before: readonly Checked[], now: readonly Checked[]): readonly string[] {
  const history = historyOf(moment)
  const isRunning = (workload: World['workload']): boolean => {
    const { waiting, instances } = explain(moment, subjectOf(workload))
    return !waiting && instances.wanted > 0
  }
  return before.flatMap(({ workload, why, atMs }) => {
    const isStillDown =
      why === 'MasterGone' && workload.kind === 'app' && history.component('master')?.steps.at(-1)?.down === 'crash'
    const isLeftAlone = (history.actions.at(-1)?.atMs ?? 0) <= atMs
    const runs = isStillDown && isLeftAlone && !now.some((one) => one.workload === workload) && isRunning(workload)
    // A hanging stop is another matter: a restarted Marathon does not wait for it again.
    const then = runs && explain({ ...moment, ordinal: moment.trace.ordinalAt(atMs), at: atMs }, subjectOf(workload))
    return then && then.instances.running < then.instances.wanted
      ? `${atMs} ms: ${workload.id} waits for the master, and runs without it at ${moment.at} ms`
      : []
  })
}

/** The timeline's waits must have the causes that were checked within them, leave no lasting one out, and begin at `since`. */
function falseWaits(end: TraceMoment, checked: readonly Checked[]): readonly string[] {
  return historyOf(end).workloads.flatMap((workload) => {
    const waits = waitsOf(end, workload)
    return waits.flatMap(({ step: { why, diagnosedAt: seen }, fromMs, toMs }, k) => {
      const found = checked.filter((one) => one.workload === workload && one.atMs >= fromMs && one.atMs < toMs)
      const isOneCause =
        found.every((one) => one.why === found[0]?.why) &&
        (found.at(-1)?.atMs ?? 0) - (found[0]?.atMs ?? 0) > 2 * SETTLE_MS - 1
      const isTrue = why === null ? !isOneCause : found.length < 3 || found.some((one) => one.why === why)
      const isSecond =
        why !== null && workload.kind !== 'job' && waits[k - 1]?.toMs === fromMs && waits[k - 1]?.step.why
      const since = isSecond
        ? explain({ ...end, ordinal: seen.ordinal, at: seen.atMs }, subjectOf(workload)).since
        : null
      const firstOfSeries = waits.findLast((wait, n) => n <= k && waits[n - 1]?.toMs !== wait.fromMs)
      const isOneStart = since === null || seen.atMs < fromMs || since === firstOfSeries?.fromMs
      return [
        !isTrue && `waits for ${why}, not ${found.map((one) => one.why).join()}`,
        !isOneStart && `waits since ${since} ms`,
      ].flatMap((problem) => (problem ? `${fromMs} ms: ${workload.id} ${problem}` : []))
    })
  })
}

/** The history is compared after every few events, also in the middle of a millisecond. */
export function checkedRun(scenario: Scenario, { checksService = false } = {}) {
  const run = startRun(scenario)
  const trace = new TraceStore()
  const checked: Checked[] = []
  const found: string[] = []
  const events = 60 + (scenario.seed % 47)
  const momentAt = (at: number): TraceMoment => ({ trace, scenario, ordinal: trace.count - 1, at })
  const checkHistoryUntil = (untilMs: number): void => {
    for (let isFull = true; isFull && run.halted === null && found.length === 0;) {
      const before = run.events
      run.advance({ events, untilMs })
      isFull = run.events - before === events
      trace.append(run.takeChunk())
      const history = historyOf({ trace, scenario })
      const isQuiet = run.now - (history.events.at(-1)?.step.atMs ?? 0) > CHECK_MS
      if (isFull || !isQuiet) found.push(...falsehoods(run.view(), cutsOf(run), history))
    }
  }
  const observer = new Observer(trace, scenario)
  let serviceCheckMs = checksService ? SERVICE_CHECK_MS : Infinity
  const advanceTo = (untilMs: number): void => {
    for (; serviceCheckMs <= untilMs && found.length === 0; serviceCheckMs += SERVICE_CHECK_MS) {
      checkHistoryUntil(serviceCheckMs)
      found.push(...falseService(observer, run.view()))
    }
    checkHistoryUntil(untilMs)
  }
  let last: readonly Checked[] = []
  for (let atMs = (scenario.seed * 137) % CHECK_MS || CHECK_MS; found.length === 0; atMs += CHECK_MS) {
    advanceTo(atMs)
    if (run.halted !== null) break
    const isQuiet = atMs - (historyOf({ trace, scenario }).events.at(-1)?.step.atMs ?? 0) > SETTLE_MS
    if (isQuiet && atMs % QUIET_CHECK_MS >= CHECK_MS) continue
    const now = checkCauses(run, momentAt(atMs))
    found.push(...passedObstacles(momentAt(atMs), last, now))
    checked.push(...(last = now))
    if (now.every(({ isTrue }) => isTrue)) continue
    advanceTo(atMs + IN_FLIGHT_MS)
    for (const { workload, why, facts, isTrue, falseFacts } of checkCauses(run, momentAt(atMs + IN_FLIGHT_MS)))
      if (!isTrue && now.some((one) => !one.isTrue && one.workload.id === workload.id))
        found.push(`${atMs} ms: ${workload.id} waits for ${why} ${JSON.stringify(facts)}: false ${falseFacts.join()}`)
  }
  if (found.length === 0)
    found.push(...falseWaits(momentAt(run.now), checked), ...falseEnds(historyOf({ trace, scenario }), scenario))
  return { trace, scenario, checked, found }
}
