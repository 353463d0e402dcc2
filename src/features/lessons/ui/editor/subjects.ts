/**
 * Lists subjects for the lesson editor's drop-downs. A subject is what one part of a lesson highlights: a diagram
 * `row`, an app, agent or task, a framework's DRF `share`, a timeline `track` or task `bar`, or a state `chart`.
 * A component's `lane` or `state` in the diagram has a name here, but is not listed. A row is given by the `ordinal`
 * (index) of its trace record, or by a pattern (`match`) for that record's type and fields (`where`).
 */
import { agentViews } from '#narration/cluster/agents.ts'
import { tasksOn } from '#narration/cluster/tasks.ts'
import { historyOf } from '#facts/history/history.ts'
import { troubledComponentsUntil, tasksUntil, workloadsUntil } from '#facts/history/steps.ts'
import { diagramModelOf } from '#views/diagram/diagram.ts'
import { flowSheetOf } from '#views/flow/sheet.ts'
import { recordOfRow, rowAt } from '#views/subjects/lessonSubject.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { appsAt } from '#facts/trace/seriesIndex.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { LessonView, Subject } from '#model/lesson/document.ts'
import { viewOfPart } from '#model/lesson/lessonView.ts'
import { labelOf } from '#ui/flow/labels.ts'
import { allMachineChoices, machineName } from '#ui/panels/inspect/machine/choices.ts'
import { componentName, frameworkName, shortTaskId, stateText } from '#ui/widgets/names.ts'
import type { EditorWords } from './useEditor.ts'

/** Limit for each kind of subject. In a larger cluster, the author picks the others by clicking them. */
const MAX_OPTIONS = 60

export const LISTED_KINDS = [
  'row',
  'app',
  'agent',
  'task',
  'share',
  'track',
  'bar',
  'beliefs',
  'machines',
  'chart',
] as const

export interface SubjectOption {
  readonly subject: Subject
  readonly label: string
}

/** A subject's value in a drop-down; '' for the default subject, the row at the cursor. */
export function subjectKey(subject: Subject): string {
  if (subject.kind === 'chart' && subject.state) return `chart ${subject.id} ${subject.state}`
  if (subject.kind !== 'row') return `${subject.kind} ${subject.id}`
  if (subject.match) return `row ${JSON.stringify(subject.match)}`
  return subject.ordinal === undefined ? '' : `row ${subject.ordinal}`
}

/** `chosen`: subjects that need a name. Their rows are listed even if they are in another chapter. */
export function subjectOptions(
  words: EditorWords,
  moment: TraceMoment,
  view: LessonView & { readonly isFlow?: boolean } = {},
  chosen: readonly Subject[] = [],
): SubjectOption[] {
  const { trace, scenario, ordinal } = moment
  const agents = agentViews(moment).slice(0, MAX_OPTIONS)
  const optionsFor = (
    kind: 'app' | 'agent' | 'share' | 'track' | 'bar' | 'beliefs',
    things: readonly { readonly id: string }[],
  ) =>
    things.slice(0, MAX_OPTIONS).map(({ id }) => ({ subject: { kind, id }, label: defaultLabel(words, { kind, id }) }))
  const tasks = agents.flatMap((agent) =>
    tasksOn(moment, agent).map(({ id }): SubjectOption => {
      const label = words.t('subject.task', { task: shortTaskId(id), agent: agent.id })
      return { subject: { kind: 'task', id }, label }
    }),
  )
  const apps = appsAt(trace, ordinal).map(({ point }) => point)
  const competingFrameworks = scenario.frameworks.length > 1 ? scenario.frameworks : []
  const history = historyOf(moment)
  const workloads = workloadsUntil(history, ordinal)
  // The timeline has a track for the user's actions, one for DRF shares, and one for each component, app and job.
  const fixedTracks = competingFrameworks.length > 0 ? [{ id: 'actions' }, { id: 'shares' }] : [{ id: 'actions' }]
  const tracks = [...fixedTracks, ...troubledComponentsUntil(history, ordinal), ...workloads]
  const bars = workloads.flatMap((workload) => tasksUntil(workload, ordinal))
  return [
    ...(view.isFlow ? flowRowOptions(words, moment) : rowOptions(words, moment, view, chosen)),
    ...optionsFor('app', apps),
    ...optionsFor('agent', agents),
    ...tasks.slice(0, MAX_OPTIONS),
    ...optionsFor('share', competingFrameworks),
    ...optionsFor('track', tracks),
    ...optionsFor('bar', bars.slice(-MAX_OPTIONS)),
    ...optionsFor('beliefs', apps),
    { subject: { kind: 'machines', id: '*' }, label: words.t('subject.machines') },
    ...chartOptions(words, moment),
  ]
}

export function subjectName(words: EditorWords, subject: Subject, options: readonly SubjectOption[]): string {
  const key = subjectKey(subject)
  return options.find((option) => subjectKey(option.subject) === key)?.label ?? defaultLabel(words, subject)
}

function flowRowOptions(words: EditorWords, moment: TraceMoment): SubjectOption[] {
  const sheet = flowSheetOf(moment)
  const rows = sheet.rows.slice(0, sheet.indexAt(moment.ordinal) + 1).slice(-MAX_OPTIONS)
  // A subject names a row by its first record, which rows can share.
  return [...new Map(rows.map((row) => [row.records[0] ?? row.stop, row]))].map(([ordinal, row]) => ({
    subject: { kind: 'row', ordinal },
    label: labelOf(sheet.run, words, row, moment.ordinal),
  }))
}

/** The newest rows of the diagram's current chapter (section). Skips rows that no trace record identifies. */
function rowOptions(
  words: EditorWords,
  { trace, scenario, ordinal }: TraceMoment,
  view: LessonView,
  chosen: readonly Subject[],
): SubjectOption[] {
  const partView = viewOfPart({ view, parts: [] }, 0)
  const diagram = diagramModelOf(trace, scenario, { ...DEFAULT_VIEW, figure: 'overview', ...partView }, words)
  const openChapterId = diagram.defaultChapterAt(ordinal)
  if (openChapterId === null) return []
  const rows = diagram.bodyAt(openChapterId, ordinal)
  const first = Math.max(0, rows.count - MAX_OPTIONS)
  const listed = rows.slice(first, rows.count).flatMap(({ label }, offset): readonly SubjectOption[] => {
    const record = recordOfRow(rows, first + offset)
    const identifiesThisRow = record !== undefined && rows.indexOf(record) === first + offset
    return identifiesThisRow ? [{ subject: { kind: 'row', ordinal: record }, label }] : []
  })
  const others = chosen.flatMap((subject) => {
    const record = subject.kind === 'row' ? subject.ordinal : undefined
    if (record === undefined || record > ordinal) return []
    if (listed.some((option) => subjectKey(option.subject) === subjectKey(subject))) return []
    const body = diagram.bodyAt(diagram.chapterOf(record, ordinal) ?? openChapterId, ordinal)
    const row = rowAt(body, body.indexOf(record))
    return row ? { subject, label: row.label } : []
  })
  return [...others, ...listed]
}

function defaultLabel(words: EditorWords, subject: Subject): string {
  const { t } = words
  if (subject.kind === 'row') {
    if (subject.match) return String(subject.match.where?.['name'] ?? subject.match.type)
    return subject.ordinal === undefined ? t('subject.default') : t('subject.row', { n: subject.ordinal + 1 })
  }
  const { kind, id } = subject
  if (kind === 'chart') {
    const name = machineName(words, id)
    if (!subject.state) return t('subject.chart', { name })
    return t('subject.chartState', { name, state: stateText(words, subject.state) })
  }
  if (kind === 'machines')
    return id === '*' ? t('subject.machines') : t('subject.line', { name: machineName(words, id) })
  if (kind === 'track')
    return id === 'shares' || id === 'actions' ? t(`subject.${id}`) : t('subject.track', { name: id })
  if (kind === 'bar') return t('subject.bar', { name: shortTaskId(id) })
  if (kind === 'beliefs') return t('subject.beliefs', { name: id })
  if (kind === 'app' || kind === 'agent') return id
  if (kind === 'task') return shortTaskId(id)
  if (kind === 'share') return t('subject.share', { name: frameworkName(id) })
  return t(`subject.${kind satisfies 'lane' | 'state'}`, { name: componentName(words, id) })
}

/** One option for each live state machine. */
function chartOptions(words: EditorWords, { trace, ordinal }: TraceMoment): readonly SubjectOption[] {
  return allMachineChoices(words, trace, ordinal)
    .flatMap(({ choices }) => choices)
    .slice(0, MAX_OPTIONS)
    .map(({ id, name }) => ({ subject: { kind: 'chart', id }, label: words.t('subject.chart', { name }) }))
}
