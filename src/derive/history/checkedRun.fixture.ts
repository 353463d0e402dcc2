/** Runs a seed of `userRun` once, and compares the history and the causes of waits with the simulator on the way. */
import type { Why } from '#model/questions.ts'
import { TraceStore } from '#model/trace/store.ts'
import type { MarathonData } from '#sim/components/marathon/data.ts'
import type { RunSpec } from '#sim/components/marathon/store.ts'
import type { Run } from '#sim/kernel/run.ts'
import { startRun } from '#sim/simulate.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { isTrueCause } from './causes.fixture.ts'
import { historyOf } from './history.ts'
import { falsehoods } from './truth.fixture.ts'
import type { Workload } from './types.ts'
import { userRun } from './userRuns.fixture.ts'
import { causeAt, lastingWaitsOf } from './waits.ts'

/** Causes are checked this often while anything changes, which is at least twice in every wait. */
const CHECK_MS = 2000
const QUIET_CHECK_MS = 16_000
/** Time after a change in which timers may still change a cause. */
const SETTLE_MS = 8000

interface Checked {
  readonly workload: Workload
  readonly why: Why
  readonly atMs: number
}

const cutsOf = (run: Run): ReadonlySet<string> => run['sim'].world.faults.cuts

/** Checks the cause of each of Marathon's apps that waits, and adds it to `checked`. */
function falseCauses(run: Run, moment: TraceMoment, checked: Checked[]): readonly string[] {
  const view = run.view()
  return historyOf(moment).workloads.flatMap((workload) => {
    const { id, framework, counts } = workload
    const { running = 0, unconfirmed = 0, wanted = 0 } = counts.at(-1) ?? {}
    const data = view.dataOf('marathon') as MarathonData | null
    const mayWait = framework === 'marathon' && wanted > 0 && (running - unconfirmed < wanted || !data)
    const { why, facts = {} } = (mayWait && causeAt(moment, workload)) || {}
    if (!why) return []
    checked.push({ workload, why, atMs: moment.at })
    const spec = data?.store.apps.get(id) as RunSpec // -- read only for causes that a running Marathon has
    const isTrue = isTrueCause({ view, cuts: cutsOf(run), spec }, why, facts)
    return isTrue ? [] : [`${moment.at} ms: ${id} waits for ${why} ${JSON.stringify(facts)}`]
  })
}

/** Waits that name a cause which none of the checks within them has found. */
function falseWaits(end: TraceMoment, checked: readonly Checked[]): readonly string[] {
  return historyOf(end).workloads.flatMap((workload) =>
    lastingWaitsOf(end, workload).flatMap(({ step: { why }, fromMs, toMs }) => {
      const found = checked.filter((one) => one.workload === workload && one.atMs >= fromMs && one.atMs < toMs)
      const isTrue = why === null || found.length < 3 || found.some((one) => one.why === why)
      return isTrue ? [] : [`${fromMs} ms: ${workload.id} waits for ${why}, not ${found.map((one) => one.why).join()}`]
    }),
  )
}

/** The history is compared after every few events, also in the middle of a millisecond. */
export function checkedRun(seed: number) {
  const { scenario } = userRun(seed)
  const run = startRun(scenario)
  const trace = new TraceStore()
  const checked: Checked[] = []
  const found: string[] = []
  const events = 20 + (seed % 23)
  const momentAt = (at: number): TraceMoment => ({ trace, scenario, ordinal: trace.count - 1, at })
  let untilMs = (seed * 137) % CHECK_MS || CHECK_MS
  while (run.halted === null && found.length === 0) {
    const before = run.events
    run.advance({ events, untilMs })
    trace.append(run.takeChunk())
    const history = historyOf({ trace, scenario })
    found.push(...falsehoods(run.view(), cutsOf(run), history))
    if (run.events - before === events || run.halted !== null) continue
    const isQuiet = untilMs - (history.events.at(-1)?.step.atMs ?? 0) > SETTLE_MS
    if (!isQuiet || untilMs % QUIET_CHECK_MS < CHECK_MS) found.push(...falseCauses(run, momentAt(untilMs), checked))
    untilMs += CHECK_MS
  }
  if (found.length === 0) found.push(...falseWaits(momentAt(run.now), checked))
  return { trace, scenario, found }
}
