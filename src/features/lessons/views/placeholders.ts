/**
 * Fills the placeholders of a lesson's texts with values of the run (docs/lesson-format.md#placeholders). A lesson has
 * parts (pages), and each pauses the run at its stop: a time (`at`) and the index (`ordinal`) of a trace record. The
 * values are those at the stop. A `point` is the state of an agent or app that the trace has recorded by then.
 */
import { documentText } from '#content/locales/documentText.ts'
import type { Words } from '#content/locales/words.ts'
import { parseAmounts, sumAmounts } from '#narration/cluster/amounts.ts'
import { latestDecision } from '#facts/drf/latest.ts'
import { drfOrderAfter, drfOrderForGrant } from '#facts/drf/order.ts'
import { allocatorRecordAt } from '#facts/trace/allocatorRecord.ts'
import { agentsAt, appsAt, tasksAt } from '#facts/trace/seriesIndex.ts'
import type { Cursor } from '#facts/settings/view.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { LessonText } from '#model/lesson/text.ts'
import { closestName } from '#model/scenario/closest.ts'
import { isTerminal } from '#model/taskState.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { findPartPositions, type PartPosition } from './lessonProgress.ts'

/** Keeps a number and its unit on one line. */
const NO_BREAK = '\u00a0'
const MB_PER_TENTH_GB = 1024 / 10

interface Context {
  readonly words: Words
  readonly trace: TraceStore
  readonly partPositions: readonly PartPosition[]
  readonly partIndex: number
  readonly stop: Cursor
}

/** A field of the trace record at `stop`, or else of the nearest record in its chain of causes that has it. */
function fieldOfStopRecord({ trace, stop }: Context, key: 'agent' | 'task'): string | undefined {
  for (let i = stop.ordinal; i >= 0; i = trace.cause[i] as number) {
    const value = (recordAt(trace, i) as unknown as Readonly<Record<string, unknown>>)[key]
    if (typeof value === 'string') return value
  }
  return undefined
}

function usedResources({ trace, stop }: Context, framework: string) {
  const usageByAgent = agentsAt(trace, stop.ordinal).map(({ point }) => new Map(Object.entries(point.used)))
  return sumAmounts(usageByAgent.map((byFramework) => parseAmounts(byFramework.get(framework) ?? '')))
}

/** The CPUs of the agents that the master considers active. */
function totalCpus({ trace, stop }: Context): number {
  const agents = agentsAt(trace, stop.ordinal).filter(({ active }) => active)
  return sumAmounts(agents.map(({ point }) => parseAmounts(point.total))).cpus
}

/** A framework's dominant share as the DRF panel shows it: before the offer that is under way, or else now. */
function shareText(
  { words, trace, stop }: Context,
  framework: string,
  { isWeighted = false } = {},
): string | undefined {
  const latest = latestDecision(trace, stop.ordinal)
  const order =
    (latest && drfOrderForGrant(trace, latest.allocation, latest.grant)) ??
    drfOrderAfter(trace, allocatorRecordAt(trace, stop.ordinal))
  const entry = order?.entries.find((ranked) => ranked.framework === framework)
  if (!entry) return undefined
  const percent = words.number((entry.share * 100) / (isWeighted ? entry.weight : 1), 0)
  return `${percent}%`
}

/** Time since the part with the number `since` (from 1), or since the previous part if `since` is empty. */
function elapsed({ words, partPositions, partIndex, stop }: Context, since: string): string | undefined {
  const from = partPositions[since === '' ? partIndex - 1 : Number(since) - 1]?.stop
  return from ? words.duration(Math.abs(stop.at - from.at)) : undefined
}

/** Computes each placeholder. `{cpus:dev}` calls the entry `cpus` with the argument `dev`. `mem` is in GB. */
const PLACEHOLDERS = new Map<string, (context: Context, argument: string) => string | number | undefined>([
  ['time', ({ words, stop }) => words.t('time.s', { s: words.number(stop.at / 1000, 1) })],
  ['elapsed', elapsed],
  ['app', ({ trace, stop }) => appsAt(trace, stop.ordinal).at(-1)?.point.id],
  ['agent', (context) => fieldOfStopRecord(context, 'agent')],
  ['task', (context) => fieldOfStopRecord(context, 'task')],
  ['running', ({ trace, stop }, id) => appsAt(trace, stop.ordinal).find(({ point }) => point.id === id)?.point.running],
  [
    'tasks',
    ({ trace, stop }, id) =>
      tasksAt(trace, stop.ordinal).filter(({ framework, state }) => framework === id && !isTerminal(state)).length,
  ],
  ['cpus', (context, id) => usedResources(context, id).cpus],
  ['totalCpus', totalCpus],
  ['mem', (context, id) => Math.round(usedResources(context, id).mem / MB_PER_TENTH_GB) / 10],
  ['share', (context, id) => shareText(context, id)],
  ['weighted', (context, id) => shareText(context, id, { isWeighted: true })],
])

const PLACEHOLDER = /\{(\w+)(?::([^{}\s]+))?\}/g

const sortedLetters = (word: string): string => word.split('').toSorted().join('')

/** The first misspelled placeholder, with its correction. Other words in braces, as in `/v2/apps/{id}`, are text. */
export function findMistypedPlaceholder(text: string): { readonly typed: string; readonly meant: string } | null {
  const names = [...PLACEHOLDERS.keys()]
  for (const [typed, name = ''] of text.matchAll(PLACEHOLDER)) {
    const meant = names.find((known) => sortedLetters(known) === sortedLetters(name)) ?? closestName(name, names)
    if (meant !== null && meant !== name) return { typed, meant: typed.replace(name, meant) }
  }
  return null
}

/** Gives a text of a part in the user's language. A value that the run lacks reads `…`. */
export type LessonTextFormatter = (text: LessonText | undefined) => string

export function partTextFormatter(words: Words, lesson: Lesson, trace: TraceStore, part: number): LessonTextFormatter {
  const partPositions = findPartPositions(lesson, trace)
  const stop = partPositions[part]?.stop
  return (text) =>
    documentText(text, words.lang).replace(PLACEHOLDER, (whole, name: string, argument?: string) => {
      const valueOf = PLACEHOLDERS.get(name)
      if (!valueOf) return whole
      const value = stop ? valueOf({ words, trace, partPositions, partIndex: part, stop }, argument ?? '') : undefined
      return String(value ?? '…').replaceAll(' ', NO_BREAK)
    })
}
