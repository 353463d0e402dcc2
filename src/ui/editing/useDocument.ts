import type { ScenarioDocument } from '#model/scenario/document.ts'
import { currentBranch } from '#store/session/session.ts'
import { useStore } from 'zustand'
import { useApp } from '../widgets/context.ts'

/** The current document. Other panels learn of an edit only with its records, but the next press must build on it. */
export function useDocument(): ScenarioDocument {
  return useStore(useApp().store, (session) => currentBranch(session).document)
}
