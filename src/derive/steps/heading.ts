/** A moment's caption as plain text: for exports, links and the tab's title. */
import type { Moment, MomentWords } from '../moment/moment.ts'
import { stepAt } from './step.ts'

export type Heading = Readonly<Record<'above' | 'headline' | 'text', string>>

export function headingOf(moment: Moment, words: MomentWords): Heading {
  const { result, caption, chapter, isSummary, view } = moment
  const join = (texts: readonly unknown[], gap: string = words.gap) => texts.filter(Boolean).join(gap)
  if (words.hidesCauses) return { above: '', headline: chapter?.label ?? '', text: '' }
  if (result) return { above: result.after, headline: result.headline, text: join([result.detail, ...result.notes]) }
  const step = isSummary ? null : stepAt(moment, view.figure, words)
  if (!step)
    return { above: '', headline: caption?.headline ?? '', text: join([...(caption?.sentences ?? []), caption?.rule]) }
  const above = join([step.chapter !== step.headline && step.chapter, step.place], ' · ')
  return { above, headline: step.headline, text: step.why }
}
