/** Fits a chapter's title and its remark into one line of the list. */
import type { Chapter } from '#narration/chapters/chapter.ts'
import { widthOf } from '../widgets/textWidth.ts'
import { hasLongName } from '../widgets/Unbroken.tsx'
import { NARROW_PX } from './columns.ts'

/** A line's height with one and with two lines of text. */
const HEIGHT_PX = { single: 31, wrapped: 45 }
/** The width of all but its two texts. */
const FIXED_PX = { wide: 132, narrow: 120 }

function fits(label: string, remark: string, width: number): boolean {
  const isNarrow = width < NARROW_PX
  const textPx = widthOf(label, isNarrow ? '600 13px' : '600 14px') + widthOf(remark, '400 12px')
  return textPx + FIXED_PX[isNarrow ? 'narrow' : 'wide'] <= width
}

/** The chapter's result, in its short form if the whole one would wrap. */
export function fittedRemark({ label, result, shortResult }: Chapter, width: number): string {
  return shortResult && !fits(label, result, width) ? shortResult : result
}

/** Whether the remark goes below the title. That takes as many lines as if both wrapped side by side. */
export function isStacked(label: string, remark: string, width: number): boolean {
  if (fits(label, remark, width)) return false
  return (
    (fits(label, '', width) && fits('', remark, width)) || (width <= NARROW_PX && hasLongName(`${label} ${remark}`))
  )
}

export function lineHeight(chapter: Chapter, width: number): number {
  return fits(chapter.label, fittedRemark(chapter, width), width) ? HEIGHT_PX.single : HEIGHT_PX.wrapped
}
