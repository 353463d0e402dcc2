/** Where the time of a chapter's launch went, in words. */
import { launchOfTask } from '../../cluster/launch.ts'
import { whyText } from '../../text/whyText.ts'
import { diagnoseAt, eventsUntil, firstAt } from '../context.ts'
import { WAIT_MS } from '../rows/plan.ts'
import type { Event } from '../scan/types.ts'
import type { WorkloadContext } from './standing.ts'

/** A wait that is mentioned after it is over lasts at least this long. */
export const NOTABLE_MS = 2500

/** The longest wait for an offer, with its cause at the time. */
export function pastWait(own: WorkloadContext): string | false {
  const { ledger, phrases, events, workload } = own
  let longest = { ms: NOTABLE_MS, since: -1 }
  let since = own.thread.first
  for (const { at, kind } of events) {
    const ms = ledger.ms(at) - ledger.ms(since)
    if (kind === 'accept' && ms > longest.ms) longest = { ms, since }
    if (kind !== 'offer' && kind !== 'backoff') since = at
  }
  // Marathon's usual pause before it asks for offers is not worth telling.
  if (longest.since < 0 || (workload.kind === 'app' && longest.ms < WAIT_MS)) return false
  const { why, facts } = diagnoseAt(ledger, workload, firstAt(ledger, ledger.ms(longest.since) + longest.ms / 2))
  return (
    why !== null &&
    phrases.t('tell.waited', {
      time: phrases.time(longest.ms),
      why: whyText(phrases.words, why, facts, workload.framework),
    })
  )
}

/** The update or check with which the newest instance of this chapter came to run. */
function lastLaunch({ ledger, events, thread }: WorkloadContext): Event | null {
  const last = events.findLast(
    ({ kind, status, at }) =>
      kind === 'healthy' || (status?.state === 'TASK_RUNNING' && kind === 'status' && ledger.trace.stepOf(at) === 9),
  )
  return last?.task && last.task.accepted >= thread.first ? last : null
}

/** The phases of a launch, the longest first, each as `pulling nginx`. */
function phasesOf(
  { ledger, phrases, workload, thread }: WorkloadContext,
  { at, task }: Event,
): readonly { readonly what: string; readonly ms: number }[] {
  const moment = { trace: ledger.trace, scenario: ledger.scenario, ordinal: at, at: ledger.ms(at) }
  const launch = launchOfTask(moment, workload.framework, task?.id ?? '')
  const awaited = launch && launch.awaited !== task?.id ? ledger.tasks.get(launch.awaited)?.at(-1) : task
  return (launch?.phases ?? [])
    .map(({ kind, fromMs, toMs }) => ({
      what: phrases.say(`phase.${kind === 'starting' && workload.kind === 'process' ? 'process' : kind}`, {
        image: awaited?.image ?? '',
      }),
      ms: toMs - Math.max(fromMs, ledger.ms(thread.first)),
    }))
    .filter(({ what }) => what !== '')
    .sort((a, b) => b.ms - a.ms)
}

/** `took 7.1 s, mostly pulling nginx` */
export function tookText(own: WorkloadContext): string {
  const { ledger, phrases, thread } = own
  const last = lastLaunch(own)
  if (!last) return ''
  const ms = ledger.ms(last.at) - ledger.ms(thread.first)
  const [longest] = ms < NOTABLE_MS || eventsUntil(thread.failures, last.at).length > 0 ? [] : phasesOf(own, last)
  const time = phrases.time(ms)
  return longest && longest.ms > ms / 2
    ? phrases.t('remark.mostly', { time, mostly: longest.what })
    : phrases.t('remark.took', { time })
}

export function timeSpent(own: WorkloadContext): string | false {
  const last = lastLaunch(own)
  const [longest] = last ? phasesOf(own, last) : []
  return (
    longest !== undefined && own.phrases.t('tell.spent', { what: longest.what, time: own.phrases.time(longest.ms) })
  )
}
