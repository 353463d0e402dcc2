/**
 * Finds likely typos in the condition (predicate) that a sweep looks for in many runs. In `waits(/wbe) > 5s`, the
 * measure `waits` has an argument that occurs in none of the runs. Known messages and task states are never reported.
 */
import { MESSAGE_ENTRIES } from '#model/messages/index.ts'
import { closestName } from '#model/scenario/closest.ts'
import { type Call, callsIn } from '#model/sweep/grammar.ts'
import { readPredicate } from '#model/sweep/measures.ts'
import { TASK_STATES } from '#model/taskState.ts'
import type { TraceStore } from '#model/trace/store.ts'

const KNOWN_NAMES: readonly string[] = [...new Set(MESSAGE_ENTRIES.map(({ name }) => name)), ...TASK_STATES]

interface NameUse {
  /** Such as `waits(/web)`. */
  readonly call: string
  readonly argument: string
  readonly isIn: (trace: TraceStore) => boolean
}

function argumentToCheck({ name: measure, words: [argument] }: Call): NameUse | [] {
  // The arguments of `share` are the path of a series, and need not occur as strings of their own.
  if (argument === undefined || measure === 'share' || KNOWN_NAMES.includes(argument)) return []
  const contains = measure === 'waits' ? hasApp : hasString
  return { call: `${measure}(${argument})`, argument, isIn: (trace) => contains(trace, argument) }
}

/** `numberOf` returns the index in the trace's table of strings, or -1. */
const hasString = (trace: TraceStore, text: string): boolean => trace.numberOf(text) >= 0

function hasApp({ series }: TraceStore, app: string): boolean {
  return [...series.keys()].some((name) => name.startsWith('app/') && name.endsWith(`/${app}`))
}

export class TypoFinder {
  private missing: readonly NameUse[]

  constructor(predicate: string) {
    const read = readPredicate(predicate)
    this.missing = read.ok ? callsIn(read.value).flatMap(argumentToCheck) : []
  }

  /** Call with the trace of each run: the names that occur in it are no longer missing. */
  addTrace(trace: TraceStore): void {
    if (this.missing.length > 0) this.missing = this.missing.filter(({ isIn }) => !isIn(trace))
  }

  /** Descriptions of the names that were in no run, with a similar known one. */
  unknownNames(): readonly string[] {
    return this.missing.map(({ call, argument }) => {
      const suggestion = argument.startsWith('/') ? null : closestName(argument, KNOWN_NAMES)
      return `${argument}, named in ${call}${suggestion === null ? '' : `; did you mean ${suggestion}?`}`
    })
  }
}
