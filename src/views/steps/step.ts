/** The caption of the marked row, at any depth. */
import type { Words } from '#content/locales/words.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { frameworkName, shortTaskId } from '#narration/text/names.ts'
import type { Relay } from '../diagram/relay.ts'
import { isQueued } from '../diagram/statusUpdates.ts'
import { toInstanceId } from '#facts/records/participants.ts'
import type { DiagramRow } from '../diagram/types.ts'
import type { Moment } from '../moment/moment.ts'
import type { OverviewRow } from '#narration/chapters/chapter.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import type { RecordExplanation } from './explainRecord.ts'
import { explainEvent, explainRow, type StepContext } from './explainRow.ts'
import type { Field } from './fields.ts'
import { withFilterNotes } from './filterNotes.ts'
import { placeInLaunch } from './place.ts'
import type { Explanation } from './texts.ts'

export interface Step extends Explanation {
  /** The chapter's cause, such as "Submit /web". */
  readonly chapter: string
  /** "between steps 7 and 8"; may be empty. */
  readonly place: string
  readonly fields: readonly Field[]
  /** The message or timer that the inspector can say more about. */
  readonly record: number | null
}

function explainHop({ run, words }: StepContext, relay: Relay, hopIndex: number): RecordExplanation {
  const { t } = words.with('stepCaption')
  const { task, instanceCount: count, earlyReport, hasClient, hops } = relay
  const hop = (['agent', 'master', 'scheduler', 'client'] as const)[hopIndex] ?? 'client'
  const params = {
    agent: task.agent,
    scheduler: frameworkName(task.framework),
    task: shortTaskId(toInstanceId(task.id)),
    count,
  }
  const hasWaited = hops[0] && isQueued(run, run.arrivalOrLossOf(hops[0].record))
  const sentences = [
    t(`hop.${hop}.why`, params),
    hop === 'agent' && count > 1 && t(task.app === '' ? 'hop.followedTask' : 'hop.followed', params),
    hop === 'master' && hasWaited && t(earlyReport === undefined ? 'hop.waited' : 'hop.toldEarly', params),
    hop === 'scheduler' && !hasClient && t('hop.noClient'),
  ]
  return { headline: t(`hop.${hop}`, params), why: sentences.filter(Boolean).join(words.gap) }
}

/**
 * A row of the Overview can sum up many messages, and has its own texts. The table fills in what they lack. It lists no
 * fields, because the diagram draws its contents.
 */
function explainOverviewRow(
  context: StepContext,
  row: DiagramRow,
  { caption, label, drawnSentences }: OverviewRow,
): RecordExplanation {
  const { run, words } = context
  if (row.relay && row.hopIndex !== undefined) return explainHop(context, row.relay, row.hopIndex)
  const first = row.records.find((record) => run.isSent(record)) ?? row.records[0]
  const isOneMessage = row.hops.length > 0 && row.records.filter((i) => run.isSent(i)).length <= row.hops.length
  const own = (drawnSentences ?? caption.sentences).join(words.gap)
  const fromTable = first !== undefined && (isOneMessage || own === '') ? explainEvent(context, first, label) : null
  return { headline: caption.headline, why: own || (fromTable?.why ?? '') }
}

/** Null if no row is marked. */
export function stepAt(moment: Moment, figure: ViewOptions['figure'], words: Words): Step | null {
  const { now, row, chapter } = moment
  if (!row || !chapter) return null
  const run = runIndex(now.trace, now.scenario)
  const context = { run, words, cursor: now.ordinal }
  const overviewRow = figure === 'overview' ? moment.overviewRow : null
  // An action is told more fully by the chapter that it opens than by its row.
  const told = row.records[0] === chapter.firstOrdinal ? { ...row, label: chapter.label } : row
  const explanation = overviewRow ? explainOverviewRow(context, row, overviewRow) : explainRow(context, told)
  if (!explanation) return null
  const { headline } = explanation
  const why = withFilterNotes(context, row, explanation.why)
  const fields = figure === 'overview' ? [] : (explanation.fields ?? [])
  const record = row.mainRecord ?? row.records.find((i) => run.isMessage(i) || now.trace.typeOf(i) === 'timer') ?? null
  return { chapter: chapter.label, place: placeInLaunch(context, chapter, row), headline, why, fields, record }
}

/** The headline of the moment's result or caption, or else the name of its row or chapter. */
export function headlineOf(moment: Moment, words: Words): string | undefined {
  const { result, caption, row, chapter, view } = moment
  const explanation = moment.isSummary ? (result ?? caption) : stepAt(moment, view.figure, words)
  return explanation?.headline || row?.label || chapter?.label
}
