/**
 * Highlights the path that a state machine has taken through its state chart. The `chart` defines the machine, its
 * `drawing` reduces that to boxes and arrows, and the `layout` turns each arrow into a line with a route and a label.
 * An arrow stands for one or more transitions (`moves`). A step is a change that has happened, `before` → `state`.
 */
import type { Chart } from '#model/chart.ts'
import { type Arrow, arrowForStep, type Drawing } from './drawing.ts'
import { routeLabelledArrow, withPlacedLabel, type Layout, type Line } from './layout.ts'
import type { MachineStep } from './transitions.ts'

export interface MarkedLine extends Line {
  /** `last`: the newest step took this arrow; `taken`: an earlier step did; `next`: it leaves the current state. */
  readonly role: 'last' | 'taken' | 'next' | 'other'
}

const sameEnds = (a: Arrow, b: Arrow | null): boolean => a.from === b?.from && a.to === b.to

/** Gives each line of a layout its role. `eventNameOf` names the event that caused a step. */
export function markedLines(
  chart: Chart,
  drawing: Drawing,
  layout: Layout,
  steps: readonly MachineStep[],
  eventNameOf: (step: MachineStep) => string,
): readonly MarkedLine[] {
  const taken = steps.map((step) => ({ step, arrow: arrowForStep(chart, drawing, step) }))
  const last = taken.at(-1)
  if (!last) return layout.lines.map((line) => ({ ...line, role: 'other' }))

  // Every step is shown from box to box. If the layout only has an arrow for a whole group of boxes, we add a line.
  // For the last step we also hide the group's arrow, so that the step is not drawn twice.
  const duplicatesLastStep = (arrow: Arrow): boolean =>
    !sameEnds(arrow, last.arrow) &&
    arrow.moves.some(({ from, to }) => from === last.step.before && to === last.step.state)
  const lines = layout.lines.filter(({ arrow }) => !duplicatesLastStep(arrow))
  for (const { step, arrow } of taken) {
    const needsLine = arrow !== null && !lines.some((line) => sameEnds(line.arrow, arrow))
    if (needsLine) lines.push(routeLabelledArrow(layout, arrow, eventNameOf(step), lines))
  }

  const roleOf = (arrow: Arrow): MarkedLine['role'] => {
    if (sameEnds(arrow, last.arrow)) return 'last'
    if (taken.some((earlier) => sameEnds(arrow, earlier.arrow))) return 'taken'
    return arrow.moves.some(({ from }) => from === last.step.state) ? 'next' : 'other'
  }
  const hasJustStarted = last.step.before === ''
  return lines.map((line, index) => {
    const role = roleOf(line.arrow)
    if (role !== 'last' || hasJustStarted) return { ...line, role }
    // The last step's line is labelled with the event that really caused it, if there is space for that label.
    const relabelled = withPlacedLabel(layout, line, eventNameOf(last.step), lines.toSpliced(index, 1))
    return { ...(relabelled.label ? relabelled : line), role }
  })
}
