/** Texts of the rows about tasks: launches, status updates, kills and failures. */
import { isTerminal } from '#model/taskState.ts'
import { type Context, eventsUntil, stateAt, until } from '../context.ts'
import { instancesOf } from '../phrases.ts'
import type { Status, Task, Thread } from '../scan/types.ts'
import type { Draft, RowContext } from './draft.ts'
import { causeText, quoted, stateText } from './endings.ts'

function placesOf({ phrases, tasks, plan }: RowContext) {
  const scheduler = phrases.framework(tasks[0]?.workload.framework ?? '')
  const agents = phrases.agents(tasks.map(({ agent }) => agent))
  return {
    what: phrases.tasks(tasks),
    who: phrases.subject(tasks),
    agents,
    scheduler,
    count: instancesOf(tasks).length,
    kind: plan.kind,
  }
}

/** A row whose label, headline and explanation need only the tasks and their agents. */
function plain(context: RowContext, more: Partial<Draft> = {}): Draft {
  const { phrases } = context
  const places = placesOf(context)
  const label = phrases.say(`row.${places.kind}`, places)
  const headline = phrases.say(`head.${places.kind}`, places) || label
  const caption = phrases.caption(headline, phrases.say(`tell.${places.kind}`, places))
  return { label, shortLabel: phrases.say(`short.${places.kind}`, places), caption, ...more }
}

function accept(context: RowContext): Draft {
  const { phrases, tasks, ledger, first } = context
  const places = placesOf(context)
  const resources = tasks.map((task) => task.resources)
  const isFirst = first.at === ledger.firstAccept
  return plain(context, {
    caption: phrases.caption(
      phrases.t('head.accept', places),
      phrases.t('tell.accept', { amount: phrases.room(resources), places: phrases.places(tasks) }),
      isFirst && phrases.t('tell.instance'),
    ),
  })
}

/** Events without those of TASK_STARTING, which the tasks of a group report before their images are there. */
function progressUntil({ events }: Thread, cursor: number): Thread['events'] {
  return eventsUntil(events, cursor).filter(({ status }) => status?.state !== 'TASK_STARTING')
}

/** An agent pulls an image or fetches files: with the time that it took, once the tasks have moved on. */
function pull(context: RowContext): Draft {
  const { phrases, ledger, thread, tasks, first, cursor, plan } = context
  const next = progressUntil(thread, cursor).filter(
    ({ at, task, kind }) => at > first.at && task && kind !== plan.kind && kind !== 'launch' && tasks.includes(task),
  )
  const places = {
    ...placesOf(context),
    image: tasks[0]?.image ?? '',
    count: new Set(tasks.map(({ agent }) => agent)).size,
  }
  const isOver = new Set(next.map(({ task }) => task)).size === tasks.length
  const ends = [
    ...new Map(next.toReversed().map(({ task, at }) => [task, ledger.ms(at) - ledger.ms(first.at)])).values(),
  ]
  const label = phrases.say(`row.${plan.kind}`, places)
  const [least, most] = [phrases.time(Math.min(...ends)), phrases.time(Math.max(...ends))]
  const time = least === most ? most : phrases.t('range', { least, most })
  const caption = phrases.caption(label, phrases.say(`tell.${plan.kind}`))
  return {
    label: isOver ? label + phrases.words.colon + time : label,
    caption,
    lane: 'agents',
    isTrouble: isOver && next.every(({ status }) => status?.state === 'TASK_FAILED'),
  }
}

/** `agent-3 is still pulling nginx: 3 s so far.`, if the newest event of any task is the pull of its image. */
export function stillPulling({ phrases, cursor, ledger }: Context, thread: Thread): string | false {
  if (!thread.events.some(({ kind }) => kind === 'pull')) return false
  const newest = new Map(
    progressUntil(thread, cursor).flatMap((event) => (event.task ? [[event.task, event] as const] : [])),
  )
  const tasks = [...newest].flatMap(([task, { kind }]) =>
    kind === 'pull' && /^TASK_(?:STAGING|STARTING)$/.test(stateAt(task, cursor) ?? '') ? [task] : [],
  )
  const agents = tasks.map(({ agent }) => agent)
  const [first] = tasks
  if (!first) return false
  const time = phrases.time(ledger.ms(cursor) - ledger.ms(newest.get(first)?.at ?? cursor))
  const params = { agents: phrases.agents(agents), image: first.image ?? '', count: new Set(agents).size, time }
  return phrases.t('tell.stillPulling', params)
}

function status(context: RowContext): Draft {
  const { phrases, first, tasks, plan } = context
  const update = first.status as Status
  const { state } = update
  const places = { ...placesOf(context), state: stateText(context, state) }
  const headline = phrases.say(`head.${state}`, places) || phrases.t('head.status', places)
  if (/^TASK_(?:STAGING|STARTING|RUNNING|KILLING)$/.test(state)) {
    const isBack = context.ledger.trace.stepOf(first.at) === 11
    const label = phrases.t('row.statusOn', places)
    const others = state === 'TASK_RUNNING' && stillPulling(context, context.thread)
    const caption = phrases.caption(headline, others, phrases.say(isBack ? 'tell.back' : `tell.${state}`, places))
    return { label, shortLabel: phrases.t('row.status', places), caption }
  }
  const causes = new Set(
    plan.events.slice(0, 20).map((event) => causeText(context, event.task as Task, event.status as Status)),
  )
  const cause = phrases.cut([...causes].filter((one) => one !== ''))
  const brief = phrases.t('row.status', places)
  const withCause = (text: string): string => (cause === '' ? text : text + phrases.words.colon + cause)
  const isWanted = state === 'TASK_KILLED' && tasks.every(({ kill }) => (kill?.[0] ?? Infinity) < first.at)
  const isTrouble = update.isFailure || !(isWanted || state === 'TASK_FINISHED')
  const hint = phrases.say(`tell.${state}`, places) || (isTerminal(state) && phrases.t('tell.ended'))
  const caption = phrases.caption(withCause(headline), quoted(context, update), hint)
  return { label: withCause(brief), shortLabel: cause === '' || !isTrouble ? brief : cause, caption, isTrouble }
}

/** An update that repeats a state: resent, confirmed by the master, or with the result of a health check. */
function again(context: RowContext): Draft {
  const { phrases, first, plan, ledger } = context
  const failedHealthCheck = plan.kind === 'health' && ledger.trace.bodyText(first.at).includes('"healthy":false')
  const kind = plan.kind === 'health' ? (failedHealthCheck ? 'unhealthy' : 'healthy') : plan.kind
  const places = { ...placesOf(context), state: stateText(context, (first.status as Status).state) }
  const label = phrases.say(`row.${kind}`, places)
  return { label, caption: phrases.caption(label, phrases.say(`tell.${kind}`, places)), isTrouble: failedHealthCheck }
}

function failedAgain(context: RowContext): Draft {
  const { phrases, first, thread, cursor } = context
  const task = first.task as Task
  const update = first.status as Status
  const cause = causeText(context, task, update) || stateText(context, update.state)
  const label = phrases.t('row.failedAgain', { name: phrases.name(task.workload), cause })
  const delay = eventsUntil(thread.events, Math.min(cursor, task.accepted)).findLast(({ kind }) => kind === 'backoff')
  const waited = delay && phrases.t('tell.failedAgain', { time: phrases.time(delayOf(context, delay.at)) })
  const lane = `framework:${task.workload.framework}` as const
  return { label, caption: phrases.caption(label, waited ?? false, quoted(context, update)), lane, isTrouble: true }
}

/** Length of the delay whose timer is armed at a record. */
export function delayOf({ ledger }: Pick<RowContext, 'ledger'>, timer: number): number {
  return (ledger.trace.due[timer] as number) - ledger.ms(timer)
}

function backoff(context: RowContext): Draft {
  const { phrases, plan, thread } = context
  const [timer = 0] = until(
    plan.events.map(({ at }) => at),
    context.cursor,
  ).slice(-1)
  const framework = thread.workload?.framework ?? ''
  const label = phrases.t('row.backoff', {
    scheduler: phrases.framework(framework),
    time: phrases.time(delayOf(context, timer)),
  })
  return { label, caption: phrases.caption(label, phrases.t('tell.backoff')), lane: `framework:${framework}` }
}

const onScheduler = (isTrouble: boolean) => (context: RowContext) =>
  plain(context, { lane: `framework:${context.tasks[0]?.workload.framework ?? ''}`, isTrouble })
const onExecutor = (isTrouble: boolean) => (context: RowContext) => plain(context, { lane: 'executors', isTrouble })

export const TASK_ROWS: Readonly<Record<string, (context: RowContext) => Draft>> = {
  accept,
  launch: plain,
  start: plain,
  kill: plain,
  killAgain: (context) => plain(context, { isTrouble: true }),
  pull,
  fetch: pull,
  status,
  resend: again,
  confirm: again,
  health: again,
  failedAgain,
  backoff,
  healthy: onScheduler(false),
  unhealthy: onScheduler(true),
  removedWith: (context) => plain(context, { lane: 'master', isTrouble: true }),
  unheard: (context) => plain(context, { lane: 'agents', isTrouble: true }),
  destroyed: (context) => plain(context, { lane: 'agents', isTrouble: true }),
  download: onExecutor(false),
  orphan: onExecutor(true),
  daemonStarts: onExecutor(false),
  daemonStops: onExecutor(false),
  processExits: onExecutor(true),
  sigkill: onExecutor(true),
}
