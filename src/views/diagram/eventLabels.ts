/**
 * Labels the sequence diagram's rows that are not messages: timers, user actions, pauses (gaps in time) and folds
 * (collapsed repetitions). An `event` is the index of a trace record, and a `span` is a formatted duration.
 *
 * Some timers have a text of their own, such as `fired.backoff`: "backoff of 2 s ends". The others use a general one.
 * `words.maybe(key, params, fallback)` returns the fallback if there is no text for the key.
 */
import { componentName, timerName } from '#narration/text/names.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf } from '#facts/records/effects.ts'
import { workName } from './hostNames.ts'
import { type LabelContext, messageNameInDialect } from './labels.ts'
import { newsOfPoll, routineOf } from './routine.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { workFinishedBy, workMs } from './work.ts'

export function eventLabel(context: LabelContext, event: number): string {
  const { run, words } = context
  const { trace } = run
  switch (trace.typeOf(event)) {
    case 'timer':
      return timerLabel(context, event)
    case 'exited': // A component notices that its connection to a peer has broken.
      return words.t('exited', { peer: componentName(words, trace.toAt(event)) })
    case 'action': {
      const { do: verb, agent, from, to } = trace.body(event) as Readonly<Record<string, unknown>>
      const components = [agent, from, to].filter((id) => typeof id === 'string').map((id) => componentName(words, id))
      const action = words.maybe(`action.${String(verb)}`, {}, String(verb))
      return components.length > 0 ? action + words.colon + components.join(' → ') : action
    }
    default: // A `state` record gets a row only when its component starts, or a slow callback ends.
      if (run.restarts.has(event) && trace.oldStateAt(event) !== '') return words.t('callback.ends')
      return words.t(run.restarts.has(event) ? 'restarts' : 'starts')
  }
}

/** A timer's name without the id of a task or filter that may follow it. */
const baseNameOf = (timer: string): string => timer.split(/[ /]/, 1)[0] ?? ''

function timerLabel(context: LabelContext, event: number): string {
  const { run, words } = context
  const { trace } = run
  const name = baseNameOf(trace.nameAt(event))
  const timer = timerName(words, name)
  switch (trace.timerEventOf(event)) {
    case 'cancelled':
      return words.t('cancelled', { timer })
    case 'armed': {
      const span = words.duration((trace.due[event] as number) - run.timeOf(event))
      return words.maybe(`armed.${name}`, { span }, words.t('armed', { timer, span }))
    }
    case 'fired': {
      if (workFinishedBy(run, event))
        return words.t('work', {
          name: workName(context, run.causeOf(event)),
          span: words.duration(workMs(run, event)),
        })
      if (name === 'reap' && run.from(event).role === 'agent') return words.t('executorReaped')
      if (name === 'run' && trace.nameAt(event) !== name) return words.t('warmedUp')
      if (marksAgentUnreachable(run, event)) return words.t('lastPing')
      const armedAtMs = trace.at[run.causeOf(event)] ?? 0 // The cause of a firing is the record that armed the timer.
      const span = words.duration(run.timeOf(event) - armedAtMs)
      return words.maybe(`fired.${name}`, { span }, words.t('fired', { timer, span }))
    }
  }
}

/** Whether a timer is the timeout of the last ping, after which the master gives up on an agent. */
function marksAgentUnreachable(run: RunIndex, firedTimer: number): boolean {
  // At the most detailed zoom level, Wire, the effects include the calls within the master.
  const { sent } = effectsOf(run, firedTimer, DEPTH.wire)
  return sent.some((message) => run.messageTypeOf(message).name === 'markUnreachable')
}

/** The pause's duration and, if the event that ends the pause reveals it, what was waited for. */
export function pauseLabel({ run, words }: LabelContext, nextEvent: number, span: string): string {
  const { trace } = run
  if (run.isMessage(nextEvent) && newsOfPoll(run, run.sentRecordOf(nextEvent))) return words.t('pause.poll', { span })
  if (trace.typeOf(nextEvent) === 'timer')
    return words.maybe(`pause.${baseNameOf(trace.nameAt(nextEvent))}`, { span }, span)
  const isDelayedMessage = run.isMessage(nextEvent) && run.delayMsOf(run.sentRecordOf(nextEvent)) > 0
  return isDelayedMessage ? words.t('pause.late', { span }) : span
}

/** Maximum number of message names in the label of a fold. */
const MAX_NAMES = 3

/** `sample`: the fold's first events. `count`: the number of its messages or, if it has none, of its timers. */
export function foldLabel(context: LabelContext, sample: readonly number[], count: number, durationMs: number): string {
  const { run, words } = context
  const messages = sample.filter((event) => run.isMessage(event))
  if (messages.length === 0) return words.t('foldTimers', { what: eventLabel(context, sample[0] as number), count })
  const routines = new Set(messages.map((event) => routineOf(run, event)))
  if (!routines.has(null) && !routines.has('heartbeats')) {
    const kinds = (['allocator', 'events'] as const).filter((kind) => routines.has(kind))
    return words.t('fold', { what: words.series(kinds.map((kind) => words.t(`fold.${kind}`))), count })
  }
  // Calls within one program are named only if the fold has no other messages.
  const betweenPrograms = messages.filter((event) => !run.isInternalCall(event))
  const messageName = (event: number): string => {
    const name = messageNameInDialect(context, run.sentRecordOf(event)) // In the API version that the user has chosen.
    return run.trace.typeOf(event) === 'lost' ? words.t('lostName', { name }) : name
  }
  const names = [...new Set((betweenPrograms.length > 0 ? betweenPrograms : messages).map(messageName))]
  const what = words.series(names.slice(0, MAX_NAMES)) + (names.length > MAX_NAMES ? ' …' : '')
  const showsDuration = durationMs >= 1000 && count > 1
  return words.t(showsDuration ? 'foldSpan' : 'fold', { what, count, span: words.duration(durationMs) })
}
