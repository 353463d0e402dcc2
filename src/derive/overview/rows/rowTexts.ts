/** The input and the output of the functions that write the texts for one row of the Overview's sequence diagram. */
import type { Task } from '../../history/types.ts'
import type { Caption, OverviewRow } from '../chapter.ts'
import type { OverviewContext } from '../context.ts'
import type { EventKind } from '../scan/eventKinds.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'
import type { RowPlan } from './plan.ts'

export interface RowContext<Kind extends EventKind = EventKind> extends OverviewContext {
  readonly kind: Kind
  readonly chapter: ChapterLog
  readonly plan: RowPlan
  readonly firstEvent: ChapterEvent
  /** The tasks of the row's events, without those of repetitions that are only counted. */
  readonly tasks: readonly Task[]
}

export interface RowTexts extends Partial<Pick<OverviewRow, 'shortLabel' | 'lane' | 'isTrouble' | 'agents'>> {
  readonly label: string
  readonly caption: Caption
  /** Only for an offer among competing frameworks. */
  readonly allocatorOrder?: Pick<OverviewRow, 'stage' | 'order'>
  /** Must be set if events outside the row can still change these texts, which are otherwise cached. */
  readonly dependsOnLaterEvents?: boolean
}

/** For each of some kinds, the function that words its rows. */
export type RowDescribers<Kinds extends EventKind> = {
  readonly [Kind in Kinds]: (context: RowContext<Kind>) => RowTexts
}
