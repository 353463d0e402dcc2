/** Presses Next through a run, below the browser. */
import type { Words } from '#content/locales/words.ts'
import type { runOf } from '../diagram/diagram.fixture.ts'
import { momentAt } from '../moment/moment.ts'
import { DEFAULT_VIEW, type ViewOptions } from '#facts/settings/view.ts'
import { stepAt } from './step.ts'

export const DEPTHS = {
  overview: { figure: 'overview' },
  messages: { depth: 1 },
  inside: { depth: 2 },
  wire: { depth: 3 },
} as const

/** Each stop with its row and the caption that it has while it arrives. */
export function stepThrough(run: ReturnType<typeof runOf>, depth: Partial<ViewOptions>, words: Words) {
  const { trace, scenario } = run
  const view = { ...DEFAULT_VIEW, ...depth }
  const model = run.diagram(depth)
  const stops = []
  for (let stop = model.nextStop(-1); stop; stop = model.nextStop(stop.ordinal)) {
    const { ordinal } = stop
    const now = { trace, scenario, ordinal, at: trace.at[ordinal] as number }
    const moment = momentAt(now, view, words, { isArriving: true })
    const isResult = (): boolean => momentAt(now, view, words).isResult
    if (moment.row) stops.push({ ordinal, isResult, row: moment.row, step: stepAt(moment, view.figure, words) })
  }
  return stops
}
