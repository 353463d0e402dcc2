/** Looks up a timer in a table with the keys of `TimerKey`, such as its receipt or its explanation. */
import type { Role } from './roles.ts'

/** Finds a timer's entry by its owner's role and the first word of its name: `filter/F/R/A/0`, `gcDelay t0`. */
export function timerEntry<T>(table: Readonly<Record<string, T>>, role: Role, name: string): T | undefined {
  const word = name.split(/[ /]/)[0] ?? name
  return table[`${role} ${word}`] ?? table[word]
}
