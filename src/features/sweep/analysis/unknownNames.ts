/**
 * Finds likely typos in the condition (predicate) that a sweep looks for in many runs. In `waits(/wbe) > 5s`, the
 * measure `waits` has an argument that occurs in none of the runs. Known messages and task states are never reported.
 */
import { type Call, callsIn } from '#features/sweep/model/grammar.ts'
import { readPredicate } from '#features/sweep/model/measures.ts'
import { MESSAGE_ENTRIES } from '#model/messages/index.ts'
import { closestName } from '#model/scenario/closest.ts'
import { TASK_STATES } from '#model/taskState.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Predicate } from './predicate.ts'
import { seriesOfApp } from './waits.ts'

const KNOWN_NAMES: readonly string[] = [...new Set(MESSAGE_ENTRIES.map(({ name }) => name)), ...TASK_STATES]

/** The measure `share` is not checked: a trace may have its role only inside the longer name of a time series. */
const mayHaveTypo = ({ name, words: [argument] }: Call): boolean =>
  argument !== undefined && name !== 'share' && !KNOWN_NAMES.includes(argument)

function occursIn(trace: TraceStore, { name: measure, words }: Call): boolean {
  return measure === 'waits' ? seriesOfApp(trace, words).length > 0 : trace.stringIndexOf(words[0] ?? '') >= 0
}

export class TypoFinder {
  private unseenCalls: readonly Call[]

  constructor(predicate: string) {
    const parsed = readPredicate(predicate)
    this.unseenCalls = parsed.ok ? callsIn(parsed.value).filter(mayHaveTypo) : []
  }

  /** The same predicate, which also notes the names that occur in each trace that it is given. */
  watching(predicate: Predicate): Predicate {
    return (trace) => {
      this.unseenCalls = this.unseenCalls.filter((call) => !occursIn(trace, call))
      return predicate(trace)
    }
  }

  /** The arguments that were in no run, as they were written. */
  unseenArguments(): readonly string[] {
    return this.unseenCalls.map(({ words }) => words.join(','))
  }

  /** Descriptions of the names that were in no run, with a similar known one. */
  unknownNames(): readonly string[] {
    return this.unseenCalls.map(({ name, words }) => {
      const argument = words.join(',')
      const suggestion = argument.startsWith('/') ? null : closestName(argument, KNOWN_NAMES)
      return `${argument}, named in ${name}(${argument})${suggestion === null ? '' : `; did you mean ${suggestion}?`}`
    })
  }
}
