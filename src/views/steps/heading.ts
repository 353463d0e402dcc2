/** A moment's caption as plain text: for exports, links and the tab's title. */
import type { Moment, MomentWords } from '../moment/moment.ts'
import type { Result } from '#narration/result/types.ts'
import { stepAt } from './step.ts'

export type Heading = Readonly<Record<'above' | 'headline' | 'text', string>>

export function resultHeading({ after, headline, detail, notes }: Result, { gap }: MomentWords): Heading {
  return { above: after, headline, text: [detail, ...notes].filter(Boolean).join(gap) }
}

export function headingOf(moment: Moment, words: MomentWords): Heading {
  const { result, caption, chapter, isSummary, view } = moment
  const join = (texts: readonly unknown[], gap: string = words.gap) => texts.filter(Boolean).join(gap)
  if (words.hidesCauses) return { above: '', headline: chapter?.label ?? '', text: '' }
  if (result) return resultHeading(result, words)
  const step = isSummary ? null : stepAt(moment, view.figure, words)
  if (!step)
    return { above: '', headline: caption?.headline ?? '', text: join([...(caption?.sentences ?? []), caption?.rule]) }
  const above = join([step.chapter !== step.headline && step.chapter, step.place], ' · ')
  return { above, headline: step.headline, text: step.why }
}
