/** The columns of figures beside the pictures. */
import { MB_PER_GB } from '#narration/text/amounts.ts'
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

export interface Column {
  readonly id: string
  readonly head: string
  readonly owner?: Owner
  readonly cellOf: (outcome: Outcome) => Cell
}

interface Figure {
  readonly cell: (outcome: Outcome, words: WhatIfWords, plan: Plan) => Cell
  /** Absent: always. */
  readonly isShown?: (plan: Plan, outcomes: readonly Outcome[]) => boolean
}

/** Instances that start together do so within this time. */
const TOGETHER_MS = 2000

const inWords = (text: string, tone?: Cell['tone']): Cell => ({ text, tone, isWords: true })

function notBy(words: WhatIfWords, ms: number): Cell {
  const unitMs = ms < 5 * MINUTE_MS ? 1000 : MINUTE_MS
  return inWords(words.t('notBy', { time: roundTimeText(words, ms - (ms % unitMs)) }), 'trouble')
}

function moment(atMs: number | null, words: WhatIfWords, { fromMs, toMs }: Plan): Cell {
  if (atMs === null) return notBy(words, toMs)
  return atMs < fromMs ? inWords(words.t('throughout')) : { text: timeText(words, atMs) }
}

function partOf(part: number, total: number, { t }: WhatIfWords): Cell {
  return { text: t('unit.part', { part, total }), tone: part === 0 && total > 0 ? 'trouble' : undefined }
}

/** Free resources are a cost while instances wait beside them. */
function idleWarning(
  placement: Outcome['placement'],
  resource: 'cpus' | 'mem',
  { t }: WhatIfWords,
): Omit<Cell, 'text'> {
  return placement?.waiting && placement.free[resource] > 0 ? { detail: t('leftIdle'), tone: 'warning' } : {}
}

const markCount: Figure['cell'] = (outcome, { number }) => ({ text: number(outcome.markCount) })
const isProcess = ({ target }: Plan): boolean => target.workload.kind === 'process'

export const resourceOf = ({ setting }: Plan): 'cpus' | 'mem' => (SETTINGS[setting].unit === 'mem' ? 'mem' : 'cpus')

/** Each can be added to a setting's own figures, for rows whose service differs although those read the same. */
const SERVICE_FIGURES = ['lowest', 'running', 'missed', 'falls', 'firstFall'] as const

const FIGURES: Readonly<Record<Exclude<FigureId, 'teams'> | (typeof SERVICE_FIGURES)[number], Figure>> = {
  down: {
    cell: ({ service: { isDown, downMs, most } }, words) => {
      if (isDown) return inWords(words.t('stillDown'), 'trouble')
      if (most === 0 && downMs === 0) return inWords(words.t('neverServed'), 'trouble')
      return downMs === 0 ? inWords(words.t('neverDown')) : { text: timeText(words, downMs), tone: 'trouble' }
    },
  },
  short: {
    cell: ({ service: { isShort, shortMs } }, words) => {
      if (isShort) return inWords(words.t('stillShort'), 'trouble')
      return shortMs === 0 ? inWords(words.t('neverShort')) : { text: timeText(words, shortMs), tone: 'warning' }
    },
    isShown: (_, outcomes) => outcomes.some(({ service }) => service.shortMs > service.downMs + TOGETHER_MS),
  },
  duplicates: {
    cell: ({ duplicates }, words, { fromMs }) => {
      if (!duplicates) return inWords(words.t('noDuplicates'))
      const detail =
        duplicates.fromMs < fromMs
          ? words.t('fromEarlier')
          : words.t('from', { time: timeText(words, duplicates.fromMs) })
      return { text: words.number(duplicates.count), detail, tone: 'warning' }
    },
    isShown: ({ actions }, outcomes) =>
      actions.some((one) => actsOn(one, 'link')) || outcomes.some((one) => one.duplicates),
  },
  worst: { cell: ({ service, wanted }, words) => partOf(service.fewest, Math.max(wanted, service.fewest), words) },
  lowest: {
    cell: ({ service: { lowest } }, words) => {
      if (!lowest) return inWords(words.t('neverShort'))
      const detail = words.t('lasting', { time: timeText(words, lowest.totalMs) })
      return { ...partOf(lowest.serving, lowest.wanted, words), detail }
    },
  },
  missed: {
    cell: ({ service: { missedInstanceMs: ms } }, { number }) => ({ text: number(ms / 1000, ms < 10_000 ? 1 : 0) }),
  },
  falls: { cell: ({ service }, { number }) => ({ text: number(service.falls) }) },
  firstFall: {
    cell: ({ service: { firstFallMs } }, words) =>
      firstFallMs === null ? inWords(words.t('neverShort')) : { text: timeText(words, firstFallMs) },
  },
  peak: { cell: ({ peak }, { number }) => ({ text: number(peak ?? 0) }) },
  completeAt: { cell: ({ runsAtMs }, words, plan) => moment(runsAtMs, words, plan) },
  runsAt: { cell: ({ runsAtMs }, words, plan) => moment(runsAtMs, words, plan) },
  reportedAt: { cell: ({ reportedAtMs }, words, plan) => moment(reportedAtMs, words, plan), isShown: isProcess },
  doneAfter: {
    cell: ({ upgrade }, words, { fromMs, toMs }) => {
      if (!upgrade) return inWords(words.t('noUpgrade'))
      if (upgrade.isRolledBack) return inWords(words.t('rolledBack'))
      return upgrade.tookMs === null ? notBy(words, toMs - fromMs) : { text: timeText(words, upgrade.tookMs) }
    },
  },
  killed: {
    cell: markCount,
    isShown: (plan, outcomes) => !isProcess(plan) || outcomes.some((one) => one.markCount > 0),
  },
  failures: { cell: markCount },
  declines: { cell: markCount },
  running: { cell: ({ service, wanted }, words) => partOf(service.serving, wanted, words) },
  freeCpus: {
    cell: ({ placement }, words) => ({
      text: words.number(placement?.free.cpus ?? 0, 2),
      ...idleWarning(placement, 'cpus', words),
    }),
  },
  freeMemory: {
    cell: ({ placement }, words) => ({
      text: words.t('unit.gb', { n: words.number((placement?.free.mem ?? 0) / MB_PER_GB, 1) }),
      ...idleWarning(placement, 'mem', words),
    }),
  },
}

export function columnOf(words: WhatIfWords, plan: Plan, id: keyof typeof FIGURES): Column {
  const head = words.t(
    id === 'runsAt' && isTeam(plan.target.workload) ? 'figure.startedAt' : `figure.${id === 'lowest' ? 'worst' : id}`,
  )
  return { id, head, cellOf: (outcome) => FIGURES[id].cell(outcome, words, plan) }
}

/** The size of a team's tasks matters for its rivals too. */
export function showsTeams({ setting, target }: Plan, outcome: Outcome | undefined): boolean {
  return (
    SETTINGS[setting].figures.includes('teams') ||
    (isTeam(target.workload) && (outcome?.placement?.teams.length ?? 0) > 1)
  )
}

function teamColumn({ t, number }: WhatIfWords, framework: string): Column {
  const cellOf = ({ placement }: Outcome): Cell => {
    const { tasks = 0, share = 0 } = placement?.teams.find((team) => team.framework === framework) ?? {}
    return {
      text: number(tasks),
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
