/**
 * Labels the sequence diagram's rows that are not messages: timers, user actions, pauses (gaps in time) and folds
 * (collapsed repetitions). An `event` is the index of a trace record. `words.maybe(key, params, fallback)` uses a
 * specific translation if there is one.
 */
import { RECORD } from '#model/trace/records.ts'
import { componentName, timerName } from '../text/names.ts'
import { DEPTH } from './depths.ts'
import { effectsOf } from './effects.ts'
import { type LabelContext, messageNameInDialect } from './labels.ts'

/** A timer's name without the id of a task or filter that may follow it. */
const baseNameOf = (timer: string): string => timer.split(/[ /]/, 1)[0] ?? ''

function timerLabel({ run, words }: LabelContext, event: number): string {
  const { trace } = run
  const name = baseNameOf(trace.nameAt(event))
  const [timer, timerEvent] = [timerName(words, name), trace.timerEventOf(event)]
  if (timerEvent !== 'fired') {
    const params = { timer, span: words.duration((trace.due[event] as number) - run.timeOf(event)) }
    return words.maybe(timerEvent === 'armed' ? `armed.${name}` : timerEvent, params, words.t(timerEvent, params))
  }
  // The cause of a fired timer is the record that armed it.
  const span = words.duration(run.timeOf(event) - (trace.at[run.causeOf(event)] ?? 0))
  const { sent: messages } = effectsOf(run, event, DEPTH.wire)
  const isLastPing = messages.some((sent) => run.messageTypeOf(sent).name === 'markUnreachable')
  return isLastPing ? words.t('lastPing') : words.maybe(`fired.${name}`, { span }, words.t('fired', { timer, span }))
}

export function eventLabel(context: LabelContext, event: number): string {
  const { run, words } = context
  const { trace } = run
  switch (trace.typeOf(event)) {
    case 'timer':
      return timerLabel(context, event)
    case 'exited':
      return words.t('exited', { peer: componentName(words, trace.toAt(event)) })
    case 'action': {
      const { do: verb, agent, from, to } = trace.body(event) as Readonly<Record<string, unknown>>
      const components = [agent, from, to].filter((id) => typeof id === 'string').map((id) => componentName(words, id))
      const action = words.maybe(`action.${String(verb)}`, {}, String(verb))
      return components.length > 0 ? action + words.colon + components.join(' → ') : action
    }
    default: // The first `state` record of a component.
      return words.t(run.restarts.has(event) ? 'restarts' : 'starts')
  }
}

/** `next`: the event that ends the pause, and so tells what was waited for. */
export function pauseLabel({ run, words }: LabelContext, next: number, span: string): string {
  const { trace } = run
  if (run.isMessage(next) && run.delayMsOf(run.sentRecordOf(next)) > 0) return words.t('pause.late', { span })
  const timer = trace.type[next] === RECORD.timer ? baseNameOf(trace.nameAt(next)) : ''
  return words.maybe(`pause.${timer}`, { span }, span)
}

/** Maximum number of message names in the label of a fold. */
const MAX_NAMES = 3

/** `sample`: the first events of a fold of `count` messages, which lasts `durationMs`. */
export function foldLabel(context: LabelContext, sample: readonly number[], count: number, durationMs: number): string {
  const { run, words } = context
  const messages = sample.filter((event) => run.isMessage(event))
  if (messages.length === 0) return words.t('foldTimers', { what: eventLabel(context, sample[0] as number), count })
  const betweenPrograms = messages.filter((event) => !run.isInternalCall(event))
  const messageName = (event: number): string => {
    const name = messageNameInDialect(context, run.sentRecordOf(event))
    return run.trace.type[event] === RECORD.lost ? words.t('lostName', { name }) : name
  }
  const names = [...new Set((betweenPrograms.length > 0 ? betweenPrograms : messages).map(messageName))]
  const what = words.series(names.slice(0, MAX_NAMES)) + (names.length > MAX_NAMES ? ' …' : '')
  const showsDuration = durationMs >= 1000 && count > 1
  return words.t(showsDuration ? 'foldSpan' : 'fold', { what, count, span: words.duration(durationMs) })
}
