/** The sequence diagram of a run, at the depth of a view. */
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { overviewOf } from '../overview/overview.ts'
import type { Formats } from '../text/whyText.ts'
import type { ViewOptions } from '../view.ts'
import type { DiagramModel } from './types.ts'

export function diagramOf(trace: TraceStore, scenario: Scenario, _view: ViewOptions, words: Formats): DiagramModel {
  const overview = overviewOf(trace, scenario, words)
  return {
    ...overview,
    chapterOf: (record) => overview.openAt(record),
    bodyAt: (chapter, cursor) => {
      const { rows } = overview.bodyAt(chapter, cursor)
      return {
        count: rows.length,
        slice: (from, to) => rows.slice(from, to),
        indexOf: (record) => rows.findIndex(({ records }) => records.includes(record)),
        newest: rows.findLastIndex(({ stop }) => stop <= cursor),
        hidden: 0,
        lanes: [],
        follow: null,
      }
    },
  }
}
