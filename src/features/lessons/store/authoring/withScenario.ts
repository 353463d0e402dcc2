import type { Lesson, Part } from '#model/lesson/document.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { stopOfPart } from './editorRun.ts'
import { withChangedKeys } from './lessonEdits.ts'

/**
 * The lesson with an edited scenario. A title that was copied from a result is dropped if the edit comes before that
 * result, which then shows its present headline. `trace` is the run from before the edit.
 */
export function withScenario(lesson: Lesson, scenario: ScenarioDocument, trace: TraceStore): Lesson {
  const editedAtMs = identicalUntilMs(lesson.scenario, scenario)
  const isOutdated = ({ title, generated, showsResult }: Part, index: number): boolean => {
    if (!title || !showsResult || !generated?.includes('title')) return false
    return editedAtMs < (stopOfPart(lesson, trace, index)?.at ?? Infinity)
  }
  const parts = lesson.parts.map((part, index) =>
    isOutdated(part, index) ? withChangedKeys(part, { title: undefined }) : part,
  )
  return { ...lesson, scenario, parts }
}
