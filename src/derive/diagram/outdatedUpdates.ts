/**
 * Keeps the label of a status update's row in the sequence diagram consistent with the state changes marked on it.
 *
 * An agent's update may report TASK_STARTING while its `latestState` is already TASK_RUNNING. We call it outdated. The
 * master adopts the latest state, so a row labelled "starting" would get the puzzling mark "task running". If all of
 * the row's updates are outdated, we explain that in the label. If only some are, we leave out their marks.
 */
import { reportedState, textsIn } from '#model/trace/messageParts.ts'
import type { LabelContext } from './labels.ts'
import type { DiagramRow } from './types.ts'

type Context = Pick<LabelContext, 'run' | 'words'>

/** `messages` are the row's messages, and `stateRecords` the state changes they caused, both as trace indexes. */
export function reconcileStatusRow(
  context: Context,
  row: DiagramRow,
  messages: readonly number[],
  stateRecords: readonly number[],
): {
  readonly labels?: Pick<DiagramRow, 'label' | 'drawnLabel' | 'shortLabel'>
  readonly recordsToMark: readonly number[]
} {
  const { run } = context
  const stateInLabel = reportedState(run.trace, row.records[0] as number)
  if (stateInLabel === undefined) return { recordsToMark: stateRecords }
  const updates = messages.filter((message) => run.from(message).role === 'agent')
  const outdated = updates.flatMap((update) => {
    const [latestState] = textsIn(run.trace, update, 'latestState')
    return latestState === undefined || latestState === stateInLabel ? [] : [{ update, latestState }]
  })
  const [first] = outdated
  if (first && outdated.length === updates.length)
    return { labels: labelsWithLatestState(context, row, first.latestState), recordsToMark: stateRecords }

  const isCausedByOutdated = (record: number): boolean =>
    outdated.some(({ update }) => update === run.sentRecordOf(run.causeOf(record)))
  return { recordsToMark: stateRecords.filter((record) => !isCausedByOutdated(record)) }
}

/** Turns "starting" into "starting (latest state running)". The part in parentheses is the gloss. */
function labelsWithLatestState({ words }: Context, row: DiagramRow, latestState: string) {
  const gloss = words.t('latestState', { state: words.maybe(`task.${latestState}`, {}, /* fallback */ '') })
  const withGloss = (name: string): string => words.t('glossed', { name, gloss })
  const drawnLabel = row.drawnLabel && withGloss(row.drawnLabel)
  return { label: withGloss(row.label), drawnLabel, shortLabel: withGloss(row.shortLabel) }
}
