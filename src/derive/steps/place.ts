/** Says where a row stands among the twelve steps of a launch. */
import { STEP_CAPTION_TEXTS } from '#content/locales/features/stepCaption.ts'
import type { RunIndex } from '../diagram/runIndex.ts'
import type { DiagramRow } from '../diagram/types.ts'
import type { Chapter } from '../overview/chapter.ts'
import { FIRST_UPDATE_STEP, shownStepOf } from '../trace/launchStep.ts'
import type { StepContext } from './explainRow.ts'

const REQUEST_STEP = 4
const LAST_STEP = 12
/** The search for a numbered message gives up after so many records. */
const MAX_SEARCHED = 500

/** The number of the first numbered message on a way back through the chapter, or 0. */
function stepBefore(run: RunIndex, chapter: Chapter, start: number, previous: (record: number) => number): number {
  for (let record = start, n = 0; record >= chapter.firstOrdinal && n < MAX_SEARCHED; record = previous(record), n += 1)
    if (run.isSent(record) && run.trace.stepOf(record) > 0) return shownStepOf(run.trace, record)
  return 0
}

/** The step that an unnumbered record follows from, if it is on the way to the next one. Otherwise 0. */
function precedingStep(run: RunIndex, chapter: Chapter, record: number): number {
  const step = stepBefore(run, chapter, record, (effect) => run.causeOf(effect))
  // No message causes an allocation round, so the wait for the first offer goes by the order of the records.
  if (step <= REQUEST_STEP)
    return stepBefore(run, chapter, record, (later) => later - 1) === REQUEST_STEP ? REQUEST_STEP : 0
  if (step < FIRST_UPDATE_STEP) return step
  const passesUpdateOn =
    run.isSent(record) && /^(?:update|forward|statusUpdate|received)$/.test(run.trace.nameAt(record))
  return passesUpdateOn && step < LAST_STEP ? step : 0
}

/** Empty for a row that is no part of a launch. */
export function placeInLaunch({ run, words }: StepContext, chapter: Chapter, row: DiagramRow): string {
  const { t } = words.with(STEP_CAPTION_TEXTS)
  const [n, ...later] = row.hops.flatMap(({ step }) => step ?? [])
  if (n !== undefined)
    return later.length > 0 ? t('place.steps', { n, last: Math.max(...later) }) : t('place.step', { n })
  const [record] = row.records
  if (record === undefined || row.fold || row.isTrouble || chapter.kind !== 'launch' || chapter.outcome !== null)
    return ''
  const step = precedingStep(run, chapter, record)
  return step === 0 ? '' : t('place.between', { n: step, next: step + 1 })
}
