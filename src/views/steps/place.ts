/** Says where a row stands among the twelve steps of a launch. */
import { reportedState } from '#model/trace/messageParts.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import type { DiagramRow } from '../diagram/types.ts'
import type { Chapter } from '#narration/chapters/chapter.ts'
import { FIRST_UPDATE_STEP, shownStepOf } from '#facts/trace/launchStep.ts'
import type { StepContext } from './explainRow.ts'

const REQUEST_STEP = 4
/** The search for a numbered message gives up after so many records. */
const MAX_SEARCHED = 500

/** The first numbered message to have arrived on a way back through the chapter, or null. */
function numberedBefore(run: RunIndex, chapter: Chapter, start: number, previous: (record: number) => number) {
  for (let record = start, n = 0; record >= chapter.firstOrdinal && n < MAX_SEARCHED; record = previous(record), n += 1)
    if (run.trace.typeOf(record) === 'delivered' && run.trace.stepOf(record) > 0) return run.sentRecordOf(record)
  return null
}

/** The step that an unnumbered record follows, if it is on the way to the next one. Otherwise 0. */
function precedingStep(run: RunIndex, chapter: Chapter, record: number): number {
  const { trace } = run
  const event = run.isSent(record) ? run.arrivalOrLossOf(record) : record
  const cause = numberedBefore(run, chapter, event, (effect) => run.causeOf(effect))
  // A reconciliation during a pull has numbered updates, but does not advance the launch.
  const isStaging = (i: number) =>
    trace.stepOf(i) >= FIRST_UPDATE_STEP && reportedState(trace, run.sentRecordOf(i)) === 'TASK_STAGING'
  const before = (later: number): number => {
    let i = later - 1
    while (run.isMessage(i) && isStaging(i)) i -= 1
    return i
  }
  const latest = numberedBefore(run, chapter, event, before)
  if (latest === null) return 0
  const step = cause === null ? 0 : shownStepOf(trace, cause)
  // No message causes an allocation round, so Marathon's wait for an offer goes by the order of the records.
  if (step <= REQUEST_STEP) return trace.nameAt(latest) === 'POST /v2/apps' ? REQUEST_STEP : 0
  // The diagram may show a later step above this row already.
  if (trace.stepOf(latest) > step) return 0
  const passesUpdateOn = ['update', 'statusUpdate'].includes(trace.nameAt(record))
  return step < FIRST_UPDATE_STEP || passesUpdateOn ? step : 0
}

/** The numbers that a row's arrows have among the twelve steps. */
export function launchStepsOf({ hops }: DiagramRow): readonly number[] {
  return hops.flatMap(({ step, isMuted }) => (isMuted ? [] : (step ?? [])))
}

/** Empty for a row that is no part of a launch. */
export function placeInLaunch({ run, words }: StepContext, chapter: Chapter, row: DiagramRow): string {
  const { t } = words.with('stepCaption')
  if (row.hidesSteps && row.mainRecord !== undefined) return ''
  const [n, ...later] = launchStepsOf(row)
  if (n !== undefined)
    return later.length > 0 ? t('place.steps', { n, last: Math.max(...later) }) : t('place.step', { n })
  // A row for several messages or a wait has no single cause.
  const record =
    row.records.length === 1 && row.shape !== 'pause' && row.shape !== 'decline' ? row.records[0] : undefined
  if (record === undefined || row.fold || row.isTrouble || chapter.kind !== 'launch' || chapter.outcome !== null)
    return ''
  const step = precedingStep(run, chapter, record)
  return step === 0 ? '' : t('place.between', { n: step, next: step + 1 })
}
