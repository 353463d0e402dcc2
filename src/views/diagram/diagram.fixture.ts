/** Runs scenarios for the tests of the diagram, and prints its rows as text. */
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { simulate } from '#sim/simulate.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { DEFAULT_VIEW, type ViewOptions } from '#facts/settings/view.ts'
import { diagramModelOf } from './diagram.ts'
import type { DiagramRow } from './types.ts'

export const WORDS = makeWords('en', en)

/** `document`: a scenario, or the id of a built-in one. */
export function runOf(document: unknown) {
  const scenario = scenarioOf(document)
  const { trace } = simulate(scenario)
  const end = trace.count - 1
  const diagram = (view: Partial<ViewOptions>) => diagramModelOf(trace, scenario, { ...DEFAULT_VIEW, ...view }, WORDS)
  /** The rows of all chapters, or of one. */
  const rows = (view: Partial<ViewOptions>, cursor = end, chapter?: string): readonly DiagramRow[] => {
    const model = diagram(view)
    const ids = chapter === undefined ? model.chaptersAt(cursor).map(({ id }) => id) : [chapter]
    return ids.flatMap((id) => model.bodyAt(id, cursor).slice(0, Infinity))
  }
  return { scenario, trace, end, diagram, rows }
}

/** `agent-1 → master TASK_RUNNING [task running]`; `×` for a lost message, `⋯` for one in flight, `↘` for a slope. */
export function rowText({ hops, lane, shape, label, remark, marks = [] }: DiagramRow): string {
  const signs = { arrived: '→', unseen: '→', lost: '×', sent: '⋯' }
  const path = hops.map(({ to, fate, sentAfter }) => `${sentAfter === undefined ? signs[fate] : '↘'} ${to}`)
  const head = hops[0] ? [hops[0].from, ...path] : [`(${[shape, lane ?? []].flat().join(' ')})`]
  return [...head, label, ...(remark ? [`!${remark}`] : []), ...marks.map(({ of, state }) => `[${of} ${state}]`)].join(
    ' ',
  )
}
