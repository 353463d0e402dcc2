/** Classifies the arrows of a state chart by a machine's steps (its state changes so far), for highlighting. */
import type { Chart } from '#model/chart.ts'
import { type Arrow, arrowForStep, type Drawing } from './drawing.ts'
import { routeExtraArrow, withPlacedLabel, type Layout, type Line } from './layout.ts'
import type { MachineStep } from './transitions.ts'

export interface MarkedLine extends Line {
  /** `last`: the newest step took this arrow; `taken`: an earlier step did; `next`: it leaves the current state. */
  readonly role: 'last' | 'taken' | 'next' | 'other'
}

const isSame = (a: Arrow, b: Arrow | null | undefined): boolean => a.from === b?.from && a.to === b.to

/**
 * Gives each line of a layout its role. A step without a direct arrow gets a new line. The last step's line is
 * relabelled with the event that caused it, if that label fits and the step is not the start (`before` is '').
 */
export function markedLines(
  chart: Chart,
  drawing: Drawing,
  layout: Layout,
  steps: readonly MachineStep[],
  nameOf: (step: MachineStep) => string,
): readonly MarkedLine[] {
  const taken = steps.map((step) => arrowForStep(chart, drawing, step))
  const last = steps.at(-1)
  // A parent state's arrow stands for several transitions. Hide it if one is the last step, which gets its own arrow.
  const isReplaced = ({ arrow }: Line): boolean =>
    !isSame(arrow, taken.at(-1)) && arrow.moves.some(({ from, to }) => from === last?.before && to === last.state)
  const lines = layout.lines.filter((line) => !isReplaced(line))
  taken.forEach((arrow, k) => {
    if (arrow && !lines.some((line) => isSame(line.arrow, arrow)))
      lines.push(routeExtraArrow(layout, arrow, nameOf(steps[k] as MachineStep), lines))
  })
  return lines.map((line, k): MarkedLine => {
    const { arrow } = line
    if (last && isSame(arrow, taken.at(-1))) {
      const relabelled = last.before === '' ? line : withPlacedLabel(layout, line, nameOf(last), lines.toSpliced(k, 1))
      return { ...(relabelled.label ? relabelled : line), role: 'last' }
    }
    if (taken.some((one) => isSame(arrow, one))) return { ...line, role: 'taken' }
    return { ...line, role: arrow.moves.some(({ from }) => from === last?.state) ? 'next' : 'other' }
  })
}
