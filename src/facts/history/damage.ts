/**
 * Records each missing and each duplicate instance once, with its candidate causes. An app with 3 instances:
 *
 *     agent-1 loses power    |--------------------------|
 *     agent-2 is drained              |----|
 *     serving              3 | 2      | 1  | 2          | 3
 */
import { getOrAdd, pushTo } from '#base/collections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import {
  type Candidates,
  crashAfterLoss,
  hostCandidates,
  imminentCrashCandidates,
  isLeftover,
  laterCandidates,
  lossCandidates,
} from './causes.ts'
import { historyOf } from './history.ts'
import { reallyServes } from './service.ts'
import { countStepsUntil, stepAt, stepsUntil } from './steps.ts'
import type { History, RecordStamp, ServiceStep, Span, Task, UserAction, Workload } from './types.ts'

/** The time in which one instance was missing (a loss), or ran although the master had given it up (a stray). */
export interface Damage extends Span<RecordStamp> {
  readonly task: Task | null
  readonly candidates: Candidates
}

interface Entry extends RecordStamp, Pick<Damage, 'task' | 'candidates'> {
  end?: RecordStamp
  /** The older losses that ended while its scheduler was replacing this one too. */
  readonly rivals?: Entry[]
}

interface LossLog {
  readonly entries: Entry[]
  readonly missing: Set<Entry>
  /** The dead instances that are not replaced yet, but that a duplicate makes up for. */
  readonly covered: Pick<Entry, 'task' | 'ordinal'>[]
  stepsRead: number
}

/** It is filled on demand, as far as a cursor has reached. */
class DamageLog {
  readonly losses = new Map<Workload, LossLog>()
  readonly strays = new Map<Workload, Entry[]>()
  readonly openStrays = new Map<Task, Entry>()
  eventsRead = 0
}

const LOGS = new WeakMap<History, DamageLog>()

const logOf = (history: History): DamageLog => getOrAdd(LOGS, history, () => new DamageLog())

function damageAt({ ordinal, at }: TraceMoment, entries: readonly Entry[]): readonly Damage[] {
  return stepsUntil(entries, ordinal).map((step) => {
    const { task, candidates, atMs, end } = step
    const open = !end || end.ordinal > ordinal
    return { step, task, candidates, fromMs: atMs, toMs: open ? Math.max(at, atMs) : end.atMs, open }
  })
}

const wasKnownAtLaunch = (lost: Task | null, { acceptOrdinal }: Task): boolean =>
  lost !== null && stepAt(lost.steps, acceptOrdinal)?.state !== 'running'

/** A new instance makes up for its own loss, for one on its host, or else for the oldest that its scheduler knew of. */
function replacedBy(missing: readonly Entry[], task: Task | null): Entry | undefined {
  if (!task) return missing[0]
  return (
    missing.find((loss) => loss.task?.instance === task.instance) ??
    missing.find((loss) => loss.task?.agent === task.agent) ??
    missing.find((loss) => wasKnownAtLaunch(loss.task, task)) ??
    missing[0]
  )
}

/** Stopping a leftover only reveals the loss of an instance that had died beside it, and that is not replaced yet. */
function lossAt(now: TraceMoment, log: LossLog, step: ServiceStep): Entry {
  const { task, ordinal } = (step.task && isLeftover(step.task, step.ordinal) && log.covered.shift()) || step
  const candidates = task ? [...imminentCrashCandidates(now, task, ordinal), ...lossCandidates(now, task, ordinal)] : []
  return { ordinal: step.ordinal, atMs: step.atMs, task, candidates: [...new Set(candidates)], rivals: [] }
}

/** For a step that neither begins nor ends a loss. A scheduler replaces only an instance that it knows to be lost. */
function updateCovered({ covered }: LossLog, step: ServiceStep): void {
  const { task, ordinal } = step
  if (!task) return
  if (reallyServes(task, ordinal)) {
    const index = covered.findIndex((loss) => loss.task === task || wasKnownAtLaunch(loss.task, task))
    if (index >= 0) covered.splice(index, 1)
  } else {
    const last = stepAt(task.steps, ordinal)
    if (last && last.state !== 'ended' && last.state !== 'unreachable' && (last.stopping ?? 'drain') === 'drain')
      covered.push(step)
  }
}

function splitAtCrash(now: TraceMoment, loss: Entry): readonly Entry[] {
  const crash = loss.task && crashAfterLoss(now, loss.task, loss, Math.min(now.ordinal, loss.end?.ordinal ?? Infinity))
  if (!crash || crash.candidates.every((cause) => loss.candidates.includes(cause))) return [loss]
  return [
    { ...loss, end: crash },
    { ...loss, ...crash },
  ]
}

/** In order of their start. At any time, as many are open as the app is short of. */
export function lossesOf(now: TraceMoment, app: Workload): readonly Damage[] {
  const log = getOrAdd(logOf(historyOf(now)).losses, app, (): LossLog => ({
    entries: [],
    missing: new Set(),
    covered: [],
    stepsRead: 0,
  }))
  const { entries, missing } = log
  for (const step of app.service.slice(log.stepsRead, countStepsUntil(app.service, now.ordinal))) {
    const { task, expected, instances } = step
    if (missing.size === 0 && instances >= expected && expected > 0) updateCovered(log, step)
    while (missing.size < expected - instances) {
      const loss = lossAt(now, log, step)
      entries.push(loss)
      missing.add(loss)
    }
    while (missing.size > Math.max(0, expected - instances)) {
      const loss = replacedBy([...missing], task) as Entry
      loss.end = step
      missing.delete(loss)
      for (const other of missing)
        if (other.ordinal > loss.ordinal && task && wasKnownAtLaunch(other.task, task)) other.rivals?.push(loss)
      if (loss.task && isLeftover(loss.task, loss.ordinal)) continue
      if (task && task.launch !== loss.task?.launch && !wasKnownAtLaunch(loss.task, task)) log.covered.push(loss)
    }
    log.stepsRead += 1
  }
  const parts = stepsUntil(entries, now.ordinal)
    .flatMap((loss) => splitAtCrash(now, loss))
    .sort((a, b) => a.ordinal - b.ordinal)
  return damageAt(now, parts).map((loss, k) => {
    const untilOrdinal = Math.min(now.ordinal, parts[k]?.end?.ordinal ?? Infinity)
    const later = loss.task ? laterCandidates(now, loss.task, loss.step, untilOrdinal) : []
    // Instances are interchangeable, so the one that is still missing may as well be that of an older loss.
    const rivals = loss.open ? (parts[k]?.rivals ?? []).filter(({ end }) => end && end.ordinal <= now.ordinal) : []
    const isRepeated = ({ action }: UserAction): boolean => loss.candidates.some((one) => one.action.do === action.do)
    const others = [...later.filter((one) => !isRepeated(one)), ...rivals.flatMap(({ candidates }) => candidates)]
    if (others.length === 0 || loss.candidates.length === 0) return loss
    return { ...loss, candidates: [...new Set([...loss.candidates, ...others])] }
  })
}

/** In order of their start. A pod has one for each of its containers. */
export function straysOf(now: TraceMoment, app: Workload): readonly Damage[] {
  const history = historyOf(now)
  const log = logOf(history)
  for (; (history.events[log.eventsRead]?.step.ordinal ?? Infinity) <= now.ordinal; log.eventsRead += 1) {
    const event = history.events[log.eventsRead]
    if (event?.kind !== 'task') continue
    const { task, step } = event
    const open = log.openStrays.get(task)
    if (step.discrepancy !== 'stillRunning') {
      if (open) open.end = step
      log.openStrays.delete(task)
    } else if (!open) {
      const stray = {
        ordinal: step.ordinal,
        atMs: step.atMs,
        task,
        candidates: hostCandidates(now, task, step.ordinal),
      }
      log.openStrays.set(task, stray)
      pushTo(log.strays, task.workload, stray)
    }
  }
  return damageAt(now, log.strays.get(app) ?? [])
}
