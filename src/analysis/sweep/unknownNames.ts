/**
 * Finds likely typos in a sweep's predicate: names that occur in none of the runs. Names from the message catalogue and
 * task states are never reported.
 */
import { MESSAGE_ENTRIES } from '#model/messages/index.ts'
import { closestName } from '#model/scenario/closest.ts'
import { type Call, callsIn } from '#model/sweep/grammar.ts'
import { readPredicate } from '#model/sweep/measures.ts'
import { TASK_STATES } from '#model/taskState.ts'
import type { TraceStore } from '#model/trace/store.ts'

const NAMES: readonly string[] = [...new Set(MESSAGE_ENTRIES.map(({ name }) => name)), ...TASK_STATES]

interface NameUse {
  /** Such as `waits(/web)`. */
  readonly call: string
  readonly word: string
  readonly isIn: (trace: TraceStore) => boolean
}

function uncheckedNameIn({ name, words: [word] }: Call): NameUse | [] {
  if (word === undefined || name === 'share' || NAMES.includes(word)) return []
  const isIn = (trace: TraceStore): boolean => (name === 'waits' ? hasApp(trace, word) : trace.numberOf(word) >= 0)
  return { call: `${name}(${word})`, word, isIn }
}

function hasApp({ series }: TraceStore, app: string): boolean {
  return [...series.keys()].some((name) => name.startsWith('app/') && name.endsWith(`/${app}`))
}

export class TypoFinder {
  private missing: readonly NameUse[]

  constructor(predicate: string) {
    const read = readPredicate(predicate)
    this.missing = read.ok ? callsIn(read.value).flatMap(uncheckedNameIn) : []
  }

  /** Call with the trace of each run: the names that occur in it are no longer missing. */
  addTrace(trace: TraceStore): void {
    if (this.missing.length > 0) this.missing = this.missing.filter(({ isIn }) => !isIn(trace))
  }

  /** Descriptions of the names that were in no run, with a similar known one. */
  unknownNames(): readonly string[] {
    return this.missing.map(({ call, word }) => {
      const suggestion = word.startsWith('/') ? null : closestName(word, NAMES)
      return `${word}, named in ${call}${suggestion === null ? '' : `; did you mean ${suggestion}?`}`
    })
  }
}
