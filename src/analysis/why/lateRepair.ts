/**
 * A repair can come after the last ping was lost, but before its timeout. Only a pong resets the count of missed pings,
 * so the master then marks the agent unreachable although it is back. Source: master.cpp, SlaveObserver.
 */
import { historyOf } from '#facts/history/history.ts'
import { isAlive } from '#facts/history/instances.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { Component, Task } from '#facts/history/types.ts'
import { TRAITS } from '#model/actions/traits.ts'
import type { Baseline } from './betterCounts.ts'
import type { Replay } from './replay.ts'

/** For the further actions of a fix, the start of an agent, and the master's write to its registry. */
const MARGIN_MS = 5000

/** Until when a ping may still time out that was lost before a repair near `atMs`. Null without such a repair. */
export function pendingPingEndMs({ scenario }: Replay, atMs: number): number | null {
  const timeoutMs = scenario.master.agentPingTimeoutMs + MARGIN_MS
  const repair = scenario.actions.findLast(
    (action) => TRAITS[action.do].kind === 'recovery' && action.atMs <= atMs + MARGIN_MS,
  )
  return repair && repair.atMs + timeoutMs > atMs ? repair.atMs + timeoutMs : null
}

/** The last time in a period at which the master marked an agent that was back, and had a task of the subject. */
export function markedAnywayAtMs(
  run: Replay,
  { subject, workload }: Baseline,
  afterMs: number,
  untilMs: number,
): number | null {
  const history = historyOf(run)
  const isOwn = ({ framework, app }: Task): boolean =>
    framework === workload.framework && (!('app' in subject) || app === subject.app)
  const markingTimes = ({ id, steps }: Component): readonly number[] =>
    steps
      .filter(({ atMs, states }) => atMs > afterMs && atMs <= untilMs && states.includes('unreachable'))
      .filter(({ atMs }) => {
        const before = run.trace.ordinalAt(atMs - 1)
        const wasBack = !stepAt(steps, before)?.states.some((state) => /down|cutOff|unreachable/.test(state))
        return wasBack && history.tasksOn(id).some((task) => isOwn(task) && isAlive(task, before))
      })
      .map(({ atMs }) => atMs)
  const times = history.components.flatMap(markingTimes)
  return times.length > 0 ? Math.max(...times) : null
}
