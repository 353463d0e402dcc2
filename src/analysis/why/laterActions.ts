/** Removes the actions after a moment, so that a run shows what happens if nobody acts any more. */
import type { ScenarioDocument } from '#model/scenario/document.ts'

export function hasActionsAfter({ actions = [] }: ScenarioDocument, afterMs: number): boolean {
  return actions.some(({ atMs = 0 }) => atMs > afterMs)
}

/** In order. An action that is due after the scenario's end never happens. */
export function laterActionTimes({ actions = [], untilMs }: ScenarioDocument, afterMs: number): readonly number[] {
  return actions
    .map(({ atMs = 0 }) => atMs)
    .filter((atMs) => atMs > afterMs && atMs <= (untilMs ?? Infinity))
    .sort((a, b) => a - b)
}

/** With `edited`, returns that copy of the document instead. It keeps the actions that the edit has appended. */
export function withoutActionsAfter(document: ScenarioDocument, afterMs: number, edited = document): ScenarioDocument {
  const originalCount = document.actions?.length ?? 0
  const actions = (edited.actions ?? []).filter(({ atMs = 0 }, index) => atMs <= afterMs || index >= originalCount)
  return { ...edited, actions }
}
