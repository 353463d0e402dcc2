/**
 * The board shows several state machines at once, grouped by component. Each is a line of stops, as on a strip. The
 * transitions of the current step are lit:
 *
 *                                      TASK_STARTING
 *     Master   Task    staging ━━━━━━━━━━▶ STARTING ┄┄▷ running
 */
import { groups as groupBy } from 'd3'
import { isStaleComponentBelief, isStaleTaskBelief } from '#facts/history/staleBeliefs.ts'
import { checkResultsUntil, isStaleCheckResult } from '#facts/history/checks.ts'
import { componentOfRegistration } from '#facts/history/components.ts'
import { historyOf } from '#facts/history/history.ts'
import type { Task } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { StateChange } from '#facts/trace/stateIndex.ts'
import { hasOtherRegistration } from '#facts/why/registrations.ts'
import { type BoardMachine, type MachineGroup, machineOf } from './boardGroups.ts'
import { lineOf } from './boardLine.ts'
import type { BoardStep } from './boardStep.ts'
import { instanceIndex } from './instanceIndex.ts'
import { agentOfOffer } from './machineOrigins.ts'
import { isPassing, ROUND_KINDS, stopOf, stopsAt, type StripStop } from './strips.ts'

/** The kind of a line with the results of a task's checks. These are data in the history, not a state machine. */
export const CHECK_KIND = 'check'

export interface BoardStop extends StripStop {
  readonly isLit: boolean
}

export interface BoardLine extends Pick<BoardMachine, 'id' | 'kind'> {
  /** An offer's agent, a pod's container, or what a check asks for. */
  readonly detail?: string | undefined
  /** As in the machine's newest record; empty without one. */
  readonly state: string
  readonly stops: readonly BoardStop[]
  readonly isOutOfDate: boolean
  /** Other lines are lit too if they have changed since the previous row. */
  readonly isChangedByRow?: boolean
}

export interface BoardGroup extends Omit<MachineGroup, 'machines'> {
  /** The state of the component's own machine. */
  readonly current: StripStop
  readonly lines: readonly BoardLine[]
}

export interface Board {
  readonly groups: readonly BoardGroup[]
  /** The marked row's changes that no line of `groups` shows, the most important first. */
  readonly others: readonly BoardLine[]
}

export interface BoardOptions {
  /** The followed task, whose checks get a line. */
  readonly task?: Task | undefined
  /** A lesson asks what comes next. */
  readonly isPredicting?: boolean
  /** A lesson or a challenge asks what has gone wrong. */
  readonly hidesCauses?: boolean
}

const MAX_OTHERS = 8

const currentOf = <Stop extends StripStop>(stops: readonly Stop[]) => stops.find(({ phase }) => phase === 'current')

function isOutOfDate(now: TraceMoment, { id, kind, task }: BoardMachine, state: string): boolean {
  const name = id?.slice(id.lastIndexOf(':') + 1) ?? ''
  const component = componentOfRegistration(name)
  if (kind === 'master/framework')
    return isStaleComponentBelief(now, historyOf(now).frameworkIdOfName(component), state)
  if (kind === 'master/agent') {
    // A host that returns under a new id leaves its old id unreachable for good.
    const isReplaced = state === 'unreachable' && hasOtherRegistration(now.trace, component, id ?? '', now.ordinal)
    return !isReplaced && isStaleComponentBelief(now, component, state)
  }
  const isInScheduler = kind === 'marathon/instance' || kind === 'bcs/taskgroup'
  const ids = isInScheduler ? (instanceIndex(now.trace).byId.get(name)?.tasks ?? []) : [name]
  const tracked = task ?? ids.flatMap((one) => historyOf(now).tasksWithId(one, now.ordinal)).at(-1)
  return tracked !== undefined && isStaleTaskBelief(now, tracked, kind, state)
}

function detailOf({ trace, ordinal }: TraceMoment, { id, kind, task, createdAt }: BoardMachine): string | undefined {
  if (kind === 'master/offer')
    return (createdAt ?? 0) > ordinal ? undefined : agentOfOffer(trace, id ?? '', createdAt ?? ordinal)
  const isOfContainer = task?.workload.kind === 'pod' && kind !== 'marathon/instance'
  return isOfContainer ? task.id.slice(task.instance.length + 1).split('.')[0] : undefined
}

function machineLine(now: TraceMoment, machine: BoardMachine, step: BoardStep): BoardLine {
  const { id, state, stops } = lineOf(now, machine)
  // An older change of a machine with rounds is a late effect of the previous row, such as its acknowledgement.
  const after = ROUND_KINDS.has(machine.kind) ? Math.max(step.previousStop, step.recentAfter) : step.previousStop
  const hidden = machine.kind === 'marathon/instance' ? step.otherRowsEvents : []
  const isLit = ({ ordinal, event }: StateChange): boolean =>
    (ordinal > after && !hidden.includes(event)) || step.rowChanges.has(ordinal)
  return {
    id,
    kind: machine.kind,
    detail: detailOf(now, machine),
    state,
    stops: stops.map((stop) => ({ ...stop, isLit: stop.phase !== 'ahead' && !!stop.change && isLit(stop.change) })),
    isOutOfDate: id !== null && isOutOfDate(now, machine, currentOf(stops)?.state ?? ''),
    isChangedByRow: stops.some(({ change }) => change && step.rowChanges.has(change.ordinal)),
  }
}

/** The line stands where the result is kept: in the scheduler if that runs the check, or else in the master. */
function checkLines(now: TraceMoment, role: MachineGroup['role'], step: BoardStep, task?: Task): readonly BoardLine[] {
  const checks = task && checkResultsUntil(task, now.ordinal)
  if (!checks || role !== checks.holder) return []
  const { goal, results, current } = checks
  const stops = results.map(({ result, ordinal }, n): BoardStop => ({
    ...stopOf(CHECK_KIND, current && n === results.length - 1 ? 'current' : 'taken', result),
    isTrouble: result === 'unhealthy',
    isLit: ordinal > step.previousStop,
    change: { of: '', state: result, before: '', event: '', ordinal },
  }))
  const coming = checks.isOver ? [] : current === null ? ['unchecked', goal] : current === 'unchecked' ? [goal] : []
  stops.push(...coming.map((result) => ({ ...stopOf(CHECK_KIND, 'ahead', result), isLit: false })))
  const isStale = isStaleCheckResult(task, checks, now.ordinal)
  return [{ id: null, kind: CHECK_KIND, detail: goal, state: '', stops, isOutOfDate: isStale }]
}

function otherLines(now: TraceMoment, step: BoardStep, lines: readonly BoardLine[]): readonly BoardLine[] {
  const shown = new Set(lines.flatMap(({ stops }) => stops.map(({ change }) => change?.ordinal)))
  const missing = [...step.rowChanges.values()].filter(({ ordinal }) => !shown.has(ordinal))
  return groupBy(missing, ({ of }) => of)
    .slice(0, MAX_OTHERS)
    .flatMap(([id, unsorted]) => {
      const { kind } = machineOf(now, id)
      const changes = unsorted.filter(({ state }) => !isPassing(kind, state)).sort((a, b) => a.ordinal - b.ordinal)
      const stops = changes.map((change, n) => ({
        ...stopOf(kind, n === changes.length - 1 ? 'current' : 'taken', change.state, change),
        isLit: true,
      }))
      const state = stops.at(-1)?.state
      return state ? { id, kind, detail: detailOf(now, { id, kind }), state, stops, isOutOfDate: false } : []
    })
}

function withoutAnswers(line: BoardLine, { isPredicting, hidesCauses }: BoardOptions): readonly BoardLine[] {
  if (!isPredicting && !hidesCauses) return [line]
  const stops = isPredicting ? line.stops.filter(({ phase }) => phase !== 'ahead') : line.stops
  return stops.length === 0 || (hidesCauses && line.kind === CHECK_KIND) ? [] : [{ ...line, stops, isOutOfDate: false }]
}

export function boardAt(
  now: TraceMoment,
  chosen: readonly MachineGroup[],
  step: BoardStep,
  options: BoardOptions,
): Board {
  const groups = chosen.map(({ role, own, machines }) => {
    const task = machines.some((machine) => machine.task) ? options.task : undefined
    const lines = [...machines.map((machine) => machineLine(now, machine, step)), ...checkLines(now, role, step, task)]
    const current = currentOf(stopsAt(now, own)) as StripStop
    return { role, own, current, lines: lines.flatMap((line) => withoutAnswers(line, options)) }
  })
  const allLines = groups.flatMap(({ lines }) => lines)
  return { groups: groups.filter(({ lines }) => lines.length > 0), others: otherLines(now, step, allLines) }
}
