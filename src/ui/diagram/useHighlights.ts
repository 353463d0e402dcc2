/** Collects from the page's stores what the sequence diagram highlights. Records are given by their trace index. */
import { allEffectsOf, causeChainOf } from '#views/search/causality.ts'
import { searchResultsStore } from '#store/search/searchResults.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import { diagramSubjectsStore } from '#store/session/lessonStores.ts'
import { machineChoice } from '#store/session/machineChoice.ts'
import { useStore } from 'zustand'
import { useBranch, useSession, useWords } from '../widgets/context.ts'
import { markerName } from '../widgets/names.ts'
import { useHighlight } from '../widgets/useHighlight.ts'
import type { DiagramProps } from './Diagram.tsx'

/** `isOverview`: whether the diagram shows a summary instead of single messages. */
export function useHighlights(lastShownRecord: number, isOverview: boolean) {
  const words = useWords()
  const [trace, markers] = [useBranch((branch) => branch.trace), useBranch((branch) => branch.markers)]
  const selection = useSession((session) => (session.selection?.kind === 'record' ? session.selection.ordinal : null))
  const { owner: highlighted } = useHighlight()
  const showsCausesAndEffects = !isOverview && selection !== null && selection <= lastShownRecord
  const related = showsCausesAndEffects
    ? new Set([...causeChainOf(trace, selection), ...allEffectsOf(trace, selection, lastShownRecord)])
    : undefined
  return {
    selection,
    related,
    /** What the current lesson points at. */
    subjects: useStore(diagramSubjectsStore),
    matches: useStore(searchResultsStore).hits,
    /** The state change that the state chart beside the diagram shows, or null. */
    transition: useStore(machineChoice, ({ transition }) => transition),
    /** The record to keep in view: the state change that the user clicked (`pinned`) to open that chart. */
    anchor: useStore(machineChoice, ({ pinned, transition }) => (transition === null ? null : pinned)),
    markers: markers.map((marker, index) => ({ ...marker, name: markerName(words, marker, index) })),
    /** While one app or framework (an owner of rows) is highlighted, the others are dimmed. */
    isDimmed: (owner) => owner !== null && highlighted !== null && !isHighlighted(highlighted, owner),
  } satisfies Partial<DiagramProps>
}
