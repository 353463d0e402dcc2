/** Recognizes the exchanges that only happen to fall into a chapter about one app or framework. */
import { getOrAdd } from '#base/collections.ts'
import { RECORD } from '#model/trace/records.ts'
import { historyOf } from '#facts/history/history.ts'
import { lastNeededAccept } from '#facts/history/launches.ts'
import { roleChangesOf } from '#facts/history/suppression.ts'
import { cargoOf } from '#facts/records/cargo.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf } from '#facts/records/effects.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { isLateOrCopy } from './repetitions.ts'
import { isClientNotification } from './routine.ts'

export type AsideKind = 'reconciliation' | 'suppress' | 'offers' | 'declines' | 'events' | 'pings'

/** No such exchange has more steps. */
const MAX_CAUSES = 16

export class Asides {
  private readonly run: RunIndex
  private readonly owner: Owner
  private readonly firstRecord: number
  /** By allocation round and number of tasks. */
  private readonly lastAccepts = new Map<string, number>()

  constructor(run: RunIndex, owner: Owner, firstRecord: number) {
    this.run = run
    this.owner = owner
    this.firstRecord = firstRecord
  }

  /** `record`: a fired timer, or any record of a message. */
  kindOf(record: number): AsideKind | null {
    const { run } = this
    if (isLostOrLate(run, record)) return null
    if (isClientNotification(run, record)) return 'events'
    let decline = -1
    for (let i = record, steps = 0; i >= this.firstRecord && steps < MAX_CAUSES; steps += 1) {
      if (run.isMessage(i)) {
        const cargo = cargoOf(run, run.sentRecordOf(i))
        if (cargo === 'accept' || cargo === 'launch' || cargo === 'kill') return null
        if (cargo === 'decline') decline = i
        i = run.causeOf(run.sentRecordOf(i))
      } else if (run.trace.type[i] !== RECORD.timer) return null
      else if (run.from(i).role === 'allocator') return this.kindOfRound(i, decline)
      // A short timer only defers a step.
      else if (run.shortTimerFirings.get(run.causeOf(i)) === i) i = run.causeOf(run.causeOf(i))
      else if (run.trace.nameAt(i) === 'reconciliation')
        return changesInstance(run, record, i) ? null : 'reconciliation'
      else return run.trace.nameAt(i).startsWith('revive') && onlySuppresses(run, i) ? 'suppress' : null
    }
    return null
  }

  /** Offers and declines matter as long as an instance is waiting for resources. */
  private kindOfRound(round: number, decline: number): AsideKind | null {
    const { app, framework } = this.owner
    const workload = app === null ? undefined : historyOf(this.run).workload(app, framework)
    if (!workload) return null
    const key = `${round} ${workload.tasks.length}`
    const lastAccept = getOrAdd(this.lastAccepts, key, () => lastNeededAccept(workload, round))
    return lastAccept < round ? 'offers' : lastAccept < decline ? 'declines' : null
  }
}

function isLostOrLate(run: RunIndex, record: number): boolean {
  if (run.isSent(record)) return run.delayMsOf(record) > 0
  return run.isMessage(record) && (run.trace.type[record] === RECORD.lost || isLateOrCopy(run, record))
}

/** Whether a message, or one that led to it, tells the scheduler more than that its task is still staging. */
function changesInstance(run: RunIndex, record: number, timer: number): boolean {
  const isChange = (state: number) =>
    ['instance', 'taskgroup'].includes(run.from(state).kind) && !/staging$/i.test(run.trace.newStateAt(state))
  for (let i = record; i > timer; i = run.causeOf(i))
    if (run.trace.type[i] === RECORD.delivered && effectsOf(run, i, DEPTH.messages).states.some(isChange)) return true
  return false
}

function onlySuppresses(run: RunIndex, timer: number): boolean {
  const { sent } = effectsOf(run, timer, DEPTH.messages)
  const suppresses = (i: number): boolean => {
    if (run.trace.nameAt(i) !== 'UPDATE_FRAMEWORK') return run.trace.nameAt(i) === 'SUPPRESS'
    const { wanting, newlySuppressed } = roleChangesOf(run, i)
    return newlySuppressed.length > 0 && wanting.length === 0
  }
  return sent.length > 0 && sent.every(suppresses)
}
