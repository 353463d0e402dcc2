/** Checks that random runs cover enough: every message of the catalogue and every action in a minimum share of runs. */
import type { Coverage } from './fuzz.ts'

/** Messages of the catalogue that no scenario produces, with the reason. */
export const UNREACHED: Readonly<Record<string, string>> = {
  abort: 'no scheduler here aborts its own driver; the driver does when the master reports an error',
  updateSlave: 'an agent restarts with what it had, nothing is oversubscribed: SlaveInfo and total never change',
  event_stream_detached: 'a scenario has one client: when its stream ends nobody is left to be told',
  deployment_step_failure:
    'a step fails where an actor of Marathon fails, and none does: a cancelled deployment has no last step',
  scheduler_reregistered_event:
    'Marathon exits instead of reconnecting, and a new driver is always told that it is registered',
  framework_message_event: 'tasks of Marathon run on the command and docker executors, which send no messages',
}

/** Actions that random clusters never have, because only external programs cause them; src/live tests them. */
const FROM_OUTSIDE: ReadonlySet<string> = new Set(['call'])

/** Minimum share of runs in which a name must occur. */
const MIN_SHARE = 0.01
/** Minimum number of runs for a judgement. */
const ENOUGH_RUNS = 1000

export function isRare(count: number, runs: number): boolean {
  return count < MIN_SHARE * runs
}

/** One line for each message or action seen in less than 1 % of runs; empty below 1,000 runs. */
export function coverageGaps(
  coverage: Coverage,
  messages: readonly string[],
  actions: readonly string[],
): readonly string[] {
  const { runs } = coverage
  if (runs < ENOUGH_RUNS) return []
  const gaps: string[] = []
  for (const name of new Set(messages)) {
    const count = coverage.messages.get(name) ?? 0
    if (UNREACHED[name] !== undefined) {
      if (count > 0) gaps.push(`${name}: occurs in ${count} runs, and is listed as left out`)
    } else if (isRare(count, runs)) gaps.push(`${name}: sent in ${count} of ${runs} runs`)
  }
  for (const name of coverage.messages.keys())
    if (!messages.includes(name)) gaps.push(`${name}: is sent, but is not in the catalogue`)
  for (const name of actions) {
    if (FROM_OUTSIDE.has(name)) continue
    const count = coverage.actions.get(name) ?? 0
    if (isRare(count, runs)) gaps.push(`${name}: done in ${count} of ${runs} runs`)
  }
  return gaps
}
