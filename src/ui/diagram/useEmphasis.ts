import { subjectMessage } from '#store/learning/subjectMessage.ts'
import { useStore } from 'zustand'
import { useHits } from '../shell/useMatches.ts'
import { useSession } from '../widgets/context.ts'
import { useHighlight } from '../widgets/useHighlight.ts'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import type { DiagramProps } from './types.ts'

/** The props that make messages of the lab's diagram stand out. */
export function useEmphasis(): Pick<DiagramProps, 'selection' | 'matches' | 'highlight' | 'ownerColor' | 'subject'> {
  return {
    selection: useSession((session) => (session.selection?.kind === 'record' ? session.selection.ordinal : null)),
    matches: useHits(),
    highlight: useHighlight().owner,
    ownerColor: useOwnerColor(),
    subject: useStore(subjectMessage).sent,
  }
}
