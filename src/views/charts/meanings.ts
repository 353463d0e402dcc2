/** Says in one sentence what a state of a machine means. */
import type { Words } from '#content/locales/words.ts'

/** A kind of machine takes the sentences that it lacks from a similar kind. */
const SIMILAR_KINDS: Readonly<Record<string, string>> = {
  'exec-library': 'execdriver',
  'process-driver': 'exec-library',
  'docker-executor': 'command-executor',
  'custom-executor': 'command-executor',
  'default-executor': 'custom-executor',
  'default-executor/container': 'agent/executor',
  library: 'driver',
  external: 'library',
  'marathon/scale': 'marathon/deployment',
  'marathon/replace': 'marathon/scale',
  'marathon/stop': 'marathon/scale',
  'marathon/readiness': 'marathon/health',
  batch: 'marathon',
  hoarder: 'batch',
  bcs: 'batch',
  process: 'task',
}

/** `kind` is that of the machine's chart, and `state` a dotted path. Empty if the machine has no such state. */
export function stateMeaning(words: Words, kind: string, state: string): string {
  const { maybe } = words.with('stateMeanings')
  const byLastNames = (count: number): string => maybe([kind, ...state.split('.').slice(-count)].join(' '), {}, '')
  const similar = SIMILAR_KINDS[kind]
  return byLastNames(2) || byLastNames(1) || (similar ? stateMeaning(words, similar, state) : '')
}
