/** The columns of figures beside the pictures. */
import { MB_PER_GB } from '#narration/text/amounts.ts'
import type { Finding } from '#narration/text/conclusion.ts'
import { compareService } from '#facts/history/serviceDifference.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { Plan } from '#features/whatIf/narration/plan.ts'
import { isTeam } from '#features/whatIf/facts/subjects.ts'
import type { Outcome } from '#features/whatIf/model/trial.ts'
import { actsOn } from '#model/actions/traits.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import type { FigureId } from '#model/settings/types.ts'
import { cross, least } from 'd3'
import { frameworkName } from '#ui/widgets/names.ts'
import { MINUTE_MS, roundTimeText, timeText, type WhatIfWords } from './wording.ts'

export interface Cell {
  readonly text: string
  readonly detail?: string
  readonly tone?: 'trouble' | 'warning' | undefined
  /** Words such as "still down" take the place of a number, and need no heading. */
  readonly isWords?: true
}

interface FigureCell extends Cell {
  /** The same for a sentence. */
  readonly finding: Finding
}

export interface Column {
  readonly id: string
  readonly head: string
  readonly owner?: Owner
  readonly cellOf: (outcome: Outcome) => FigureCell
}

interface Figure {
  readonly cell: (outcome: Outcome, words: WhatIfWords, plan: Plan) => FigureCell
  /** Absent: always. */
  readonly isShown?: (plan: Plan, outcomes: readonly Outcome[]) => boolean
}

/** Instances that start together do so within this time. */
const TOGETHER_MS = 2000

function inWords(text: string, kind: Finding['kind'], tone?: Cell['tone']): FigureCell {
  return { text, tone, isWords: true, finding: { kind } }
}

function timeCell(words: WhatIfWords, kind: Finding['kind'], ms: number, tone?: Cell['tone']): FigureCell {
  const text = timeText(words, ms)
  return { text, tone, finding: { kind, value: text } }
}

function countCell({ number }: WhatIfWords, kind: Finding['kind'], value: number): FigureCell {
  return { text: number(value), finding: { kind, value } }
}

type TimedKind = 'recovered' | 'serving' | 'started' | 'reported' | 'upgraded'

function notBy(words: WhatIfWords, kind: TimedKind, ms: number): FigureCell {
  const unitMs = ms < 5 * MINUTE_MS ? 1000 : MINUTE_MS
  const time = roundTimeText(words, ms - (ms % unitMs))
  const finding = { kind: `${kind}.not`, params: { time } } as const
  return { text: words.t('notBy', { time }), tone: 'trouble', isWords: true, finding }
}

function moment(kind: TimedKind, atMs: number | null, words: WhatIfWords, { fromMs, toMs }: Plan): FigureCell {
  if (atMs === null) return notBy(words, kind, toMs)
  return atMs < fromMs ? inWords(words.t('throughout'), 'throughout') : timeCell(words, kind, atMs)
}

function partOf(kind: Finding['kind'], part: number, total: number, { t }: WhatIfWords): FigureCell {
  const tone = part === 0 && total > 0 ? 'trouble' : undefined
  return { text: t('unit.part', { part, total }), tone, finding: { kind, value: part, params: { count: total } } }
}

/** Free resources are a cost while instances wait beside them. */
function idleWarning(
  placement: Outcome['placement'],
  resource: 'cpus' | 'mem',
  { t }: WhatIfWords,
): Omit<Cell, 'text'> {
  return placement?.waiting && placement.free[resource] > 0 ? { detail: t('leftIdle'), tone: 'warning' } : {}
}

function markCount(kind: Finding['kind']): Figure['cell'] {
  return (outcome, words) => countCell(words, kind, outcome.markCount)
}

const neverDegraded = ({ t }: WhatIfWords): FigureCell => inWords(t('neverShort'), 'neverDegraded')
const isProcess = ({ target }: Plan): boolean => target.workload.kind === 'process'

export const resourceOf = ({ setting }: Plan): 'cpus' | 'mem' => (SETTINGS[setting].unit === 'mem' ? 'mem' : 'cpus')

/** Each can be added to a setting's own figures, for rows whose service differs although those read the same. */
const SERVICE_FIGURES = ['lowest', 'running', 'missed', 'falls', 'firstFall'] as const

const FIGURES: Readonly<Record<Exclude<FigureId, 'teams'> | (typeof SERVICE_FIGURES)[number], Figure>> = {
  down: {
    cell: ({ service: { isDown, downMs, most } }, words) => {
      if (isDown) return inWords(words.t('stillDown'), 'stillDown', 'trouble')
      if (most === 0 && downMs === 0) return inWords(words.t('neverServed'), 'neverServed', 'trouble')
      return downMs === 0 ? inWords(words.t('neverDown'), 'neverDown') : timeCell(words, 'down', downMs, 'trouble')
    },
  },
  short: {
    cell: ({ service: { isShort, shortMs } }, words) => {
      if (isShort) return inWords(words.t('stillShort'), 'stillDegraded', 'trouble')
      return shortMs === 0 ? neverDegraded(words) : timeCell(words, 'degraded', shortMs, 'warning')
    },
    isShown: (_, outcomes) => outcomes.some(({ service }) => service.shortMs > service.downMs + TOGETHER_MS),
  },
  duplicates: {
    cell: ({ duplicates }, words, { fromMs }) => {
      if (!duplicates) return inWords(words.t('noDuplicates'), 'noDuplicates')
      const detail =
        duplicates.fromMs < fromMs
          ? words.t('fromEarlier')
          : words.t('from', { time: timeText(words, duplicates.fromMs) })
      return { ...countCell(words, 'duplicates', duplicates.count), detail, tone: 'warning' }
    },
    isShown: ({ actions }, outcomes) =>
      actions.some((one) => actsOn(one, 'link')) || outcomes.some((one) => one.duplicates),
  },
  worst: {
    cell: ({ service, wanted }, words) => partOf('fewest', service.fewest, Math.max(wanted, service.fewest), words),
  },
  lowest: {
    cell: ({ service: { lowest } }, words) => {
      if (!lowest) return neverDegraded(words)
      const { serving, wanted, totalMs } = lowest
      const time = timeText(words, totalMs)
      const finding = { kind: 'lowest', value: time, params: { serving, count: wanted } } as const
      return { ...partOf('fewest', serving, wanted, words), detail: words.t('lasting', { time }), finding }
    },
  },
  missed: {
    cell: ({ service: { missedInstanceMs: ms } }, { number }) => {
      const text = number(ms / 1000, ms < 10_000 ? 1 : 0)
      return { text, finding: { kind: 'missed', value: text } }
    },
  },
  falls: { cell: ({ service }, words) => countCell(words, 'falls', service.falls) },
  firstFall: {
    cell: ({ service: { firstFallMs } }, words) =>
      firstFallMs === null ? neverDegraded(words) : timeCell(words, 'firstFall', firstFallMs),
  },
  peak: { cell: ({ peak }, words) => countCell(words, 'peak', peak ?? 0) },
  completeAt: { cell: ({ runsAtMs }, words, plan) => moment('recovered', runsAtMs, words, plan) },
  runsAt: {
    cell: ({ runsAtMs }, words, plan) =>
      moment(isTeam(plan.target.workload) ? 'started' : 'serving', runsAtMs, words, plan),
  },
  reportedAt: {
    cell: ({ reportedAtMs }, words, plan) => moment('reported', reportedAtMs, words, plan),
    isShown: isProcess,
  },
  doneAfter: {
    cell: ({ upgrade }, words, { fromMs, toMs }) => {
      if (!upgrade) return inWords(words.t('noUpgrade'), 'noUpgrade')
      if (upgrade.isRolledBack) return inWords(words.t('rolledBack'), 'rolledBack')
      return upgrade.tookMs === null
        ? notBy(words, 'upgraded', toMs - fromMs)
        : timeCell(words, 'upgraded', upgrade.tookMs)
    },
  },
  killed: {
    cell: markCount('killed'),
    isShown: (plan, outcomes) => !isProcess(plan) || outcomes.some((one) => one.markCount > 0),
  },
  failures: { cell: markCount('failures') },
  declines: { cell: markCount('declines') },
  running: {
    cell: ({ service, wanted }, words, { target }) =>
      partOf(isTeam(target.workload) ? 'runningTasks' : 'running', service.serving, wanted, words),
  },
  freeCpus: {
    cell: ({ placement }, words) => {
      const count = placement?.free.cpus ?? 0
      const text = words.number(count, 2)
      const finding = { kind: 'freeCpus', value: Math.round(count * 100) / 100 } as const
      return { text, finding, ...idleWarning(placement, 'cpus', words) }
    },
  },
  freeMemory: {
    cell: ({ placement }, words) => {
      const text = words.t('unit.gb', { n: words.number((placement?.free.mem ?? 0) / MB_PER_GB, 1) })
      return { text, finding: { kind: 'freeMemory', value: text }, ...idleWarning(placement, 'mem', words) }
    },
  },
}

export function columnOf(words: WhatIfWords, plan: Plan, id: keyof typeof FIGURES): Column {
  const head = words.t(
    id === 'runsAt' && isTeam(plan.target.workload) ? 'figure.startedAt' : `figure.${id === 'lowest' ? 'worst' : id}`,
  )
  return { id, head, cellOf: (outcome) => FIGURES[id].cell(outcome, words, plan) }
}

/** An outage that only some of the runs have says more than any other figure. */
export function outageColumn(words: WhatIfWords, plan: Plan, outcomes: readonly Outcome[]): Column | null {
  const wasDown = new Set(outcomes.map(({ service }) => service.downMs > 0))
  return wasDown.size > 1 ? columnOf(words, plan, 'down') : null
}

/** The size of a team's tasks matters for its rivals too. */
export function showsTeams({ setting, target }: Plan, outcome: Outcome | undefined): boolean {
  return (
    SETTINGS[setting].figures.includes('teams') ||
    (isTeam(target.workload) && (outcome?.placement?.teams.length ?? 0) > 1)
  )
}

function teamColumn({ t, number }: WhatIfWords, framework: string): Column {
  const cellOf = ({ placement }: Outcome): FigureCell => {
    const { tasks = 0, share = 0 } = placement?.teams.find((team) => team.framework === framework) ?? {}
    return {
      text: number(tasks),
      finding: { kind: 'tasks', value: tasks },
      detail: t('percent', { n: number(100 * share, 0) }),
      tone: tasks === 0 ? 'trouble' : undefined,
    }
  }
  return { id: framework, head: frameworkName(framework), owner: { framework, app: null }, cellOf }
}

export function columnsOf(words: WhatIfWords, plan: Plan, outcomes: readonly Outcome[]): readonly Column[] {
  const [first] = outcomes
  if (showsTeams(plan, first)) return first?.placement?.teams.map(({ framework }) => teamColumn(words, framework)) ?? []
  const columns = SETTINGS[plan.setting].figures
    .filter((id) => id !== 'teams')
    .map((id) => (id === 'down' && isTeam(plan.target.workload) ? 'running' : id)) // A job is never down.
    .filter((id) => FIGURES[id].isShown?.(plan, outcomes) ?? true)
    .map((id) => columnOf(words, plan, id))
  const hidden = hiddenDifferences(columns, outcomes)
  if (hidden === 0) return columns
  const candidates = SERVICE_FIGURES.map((id) => [
    // `lowest` is `worst` with its duration.
    ...columns.filter((column) => id !== 'lowest' || column.id !== 'worst'),
    columnOf(words, plan, id),
  ])
  const best = least(candidates, (one) => hiddenDifferences(one, outcomes)) ?? columns
  return hiddenDifferences(best, outcomes) < hidden ? best : columns
}

/** Counts the pairs of rows whose service differs, but whose cells read the same. */
function hiddenDifferences(columns: readonly Column[], outcomes: readonly Outcome[]): number {
  const rows = outcomes.map((outcome) => ({
    service: outcome.service,
    cells: JSON.stringify(columns.map(({ cellOf }) => cellOf(outcome))),
  }))
  return cross(rows, rows).filter(([a, b]) => a.cells === b.cells && compareService(a.service, b.service) > 0).length
}

/** Whether the rows have the same service and the same figures. */
export function areAllEqual(columns: readonly Column[], outcomes: readonly Outcome[]): boolean {
  return !columns.some((column) => differsIn(column, outcomes)) && hiddenDifferences(columns, outcomes) === 0
}

export function differsIn({ cellOf }: Column, outcomes: readonly Outcome[]): boolean {
  return new Set(outcomes.map((outcome) => JSON.stringify(cellOf(outcome)))).size > 1
}
