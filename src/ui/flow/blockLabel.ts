/** Chooses the text on a block of tasks. */
import type { Block } from '#views/flow/blocks.ts'
import { range } from 'd3'
import { widthOf } from '../widgets/textWidth.ts'

export const LINE_PX = 13
const MARGIN_PX = 1
/** A name is turned upright rather than cut to fewer letters. */
const ENOUGH_LETTERS = 6
/** Fewer letters would not identify an app. Its colour, tooltip and popover then do. */
const MIN_LETTERS = 3

export const blockName = ({ name, version }: Pick<Block, 'name' | 'version'>): string =>
  version ? `${name} ${version}` : name

/** The version and the count are kept before the name, which the block's colour also gives. */
export function blockLabel({ name, version, count }: Block, width: number, height: number) {
  const fits = (lines: readonly string[], along: number, across: number): boolean =>
    lines.length * LINE_PX - 2 <= across && lines.every((line) => widthOf(line, '600 12px') + MARGIN_PX <= along)
  const times = count > 1 ? `× ${count}` : ''
  const detail = [version, times].filter(Boolean).join(' ')
  const lastSegment = name.slice(name.lastIndexOf('/') + 1)
  const abbreviations = (longest: number, shortest: number): string[] =>
    range(longest, shortest - 1, -1).map((letters) => `${lastSegment.slice(0, letters)}…`)
  const longest = lastSegment.length - 2
  const clear = [name, lastSegment, ...abbreviations(longest, ENOUGH_LETTERS)]
  for (const forms of [clear, abbreviations(Math.min(longest, ENOUGH_LETTERS - 1), MIN_LETTERS)]) {
    const level = forms.map((form) => [form, detail].filter(Boolean)).find((lines) => fits(lines, width, height))
    if (level) return { lines: level, isUpright: false }
    const upright = detail ? undefined : forms.find((form) => fits([form], height, width))
    if (upright) return { lines: [upright], isUpright: true }
  }
  const lines = [version, times.replace(' ', '')].filter(Boolean)
  if (fits(lines, width, height)) return { lines, isUpright: false }
  return { lines: fits([detail], height, width) ? [detail] : [], isUpright: true }
}
