/** The input and the output of the functions that write the texts for one row of the Overview's sequence diagram. */
import type { Task } from '#facts/history/types.ts'
import type { Caption, OptionalTexts, ParamsFor, Phrases, TextKey } from '../../text/phrases.ts'
import type { OverviewRow } from '../chapter.ts'
import type { OverviewContext } from '../context.ts'
import type { EventKind } from '../scan/eventKinds.ts'
import type { ChapterEvent } from '../scan/types.ts'
import type { RowPlan } from './plan.ts'

export interface RowContext<Kind extends EventKind = EventKind> extends OverviewContext {
  readonly kind: Kind
  /** The row's events, all of this `kind`. */
  readonly plan: RowPlan
  readonly firstEvent: ChapterEvent
  /** The tasks of the row's events, without those of repetitions that are only counted. */
  readonly tasks: readonly Task[]
}

/** `lane` (the lifeline of a row without arrows) and `isTrouble` default to the `EVENT_TRAITS` of the row's kind. */
export interface RowTexts extends Partial<
  Pick<
    OverviewRow,
    | 'drawnLabel'
    | 'drawnSentences'
    | 'launchHeadline'
    | 'turnHeadline'
    | 'shortLabel'
    | 'lane'
    | 'isTrouble'
    | 'agents'
    | 'decision'
    | 'isRedundant'
    | 'downloads'
  >
> {
  readonly label: string
  readonly caption: Caption
  /** The DRF order behind an offer among competing frameworks. */
  readonly allocatorOrder?: Pick<OverviewRow, 'stage' | 'order'>
  /** Must be set if events outside the row can still change these texts, which are otherwise cached. */
  readonly dependsOnLaterEvents?: boolean
}

/** The functions that write the texts for some kinds of rows. */
export type RowDescribers = { readonly [Kind in EventKind]?: (context: RowContext<Kind>) => RowTexts }

/** The names for which a text `PREFIX.NAME` exists. `Key` is a parameter so that the type distributes over all keys. */
type NamesAfter<Prefix extends string, Key = TextKey> = Key extends `${Prefix}.${infer Name}` ? Name : never

/**
 * Looks up the texts of a row by their common name: the label `row.NAME` and the caption's headline `head.NAME`, and,
 * if they exist, the drawn label `short.NAME` and the explanation `tell.NAME`. `sentences` replace `tell.NAME`.
 */
export function rowTexts<Name extends NamesAfter<'row'> & NamesAfter<'head'>>(
  phrases: Phrases,
  name: Name,
  params: ParamsFor<`${'row' | 'short' | 'head'}.${Name}`>,
  sentences: OptionalTexts = [phrases.tOrEmpty(`tell.${name}`, params)],
): RowTexts {
  const text = (key: string): string => phrases.tOrEmpty(key, params)
  const caption = phrases.caption(text(`head.${name}`), ...sentences)
  return { label: text(`row.${name}`), drawnLabel: text(`short.${name}`) || undefined, caption }
}
