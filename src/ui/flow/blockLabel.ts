/** Chooses the text on a block of tasks. */
import type { Block } from '#derive/flow/blocks.ts'
import { widthOf } from '../widgets/textWidth.ts'

export const LINE_PX = 13
const MARGIN_PX = 1
/** Fewer letters would not identify an app. Its colour, tooltip and popover then do. */
const MIN_LETTERS = 6

export const blockName = ({ name, version }: Pick<Block, 'name' | 'version'>): string =>
  version ? `${name} ${version}` : name

/** The version and the count are kept before the name, which the block's colour also gives. */
export function blockLabel({ name, version, count }: Block, width: number, height: number) {
  const fits = (lines: readonly string[], along: number, across: number): boolean =>
    lines.length * LINE_PX - 2 <= across && lines.every((line) => widthOf(line, '600 12px') + MARGIN_PX <= along)
  const times = count > 1 ? `× ${count}` : ''
  const detail = [version, times].filter(Boolean).join(' ')
  const lastSegment = name.slice(name.lastIndexOf('/') + 1)
  const abbreviations = Array.from(
    { length: Math.max(0, lastSegment.length - 1 - MIN_LETTERS) },
    (_, cut) => `${lastSegment.slice(0, -2 - cut)}…`,
  )
  for (const form of [name, lastSegment, ...abbreviations]) {
    const lines = [form, detail].filter(Boolean)
    if (fits(lines, width, height)) return { lines, isUpright: false }
    if (!detail && fits(lines, height, width)) return { lines, isUpright: true }
  }
  const lines = [version, times.replace(' ', '')].filter(Boolean)
  if (fits(lines, width, height)) return { lines, isUpright: false }
  return { lines: fits([detail], height, width) ? [detail] : [], isUpright: true }
}
