/**
 * The hooks that all components use. `App` is the page's context: its stores, and `intents`, which change them. The
 * session holds the branches (forks of the simulated run) and the playback cursor. `Words` are the translations.
 */
import { must } from '#base/assert.ts'
import type { Feature, FeatureWords, Words } from '#content/locales/words.ts'
import type { App } from '#store/app.ts'
import { currentBranch, type Branch, type Session, type SessionStore } from '#store/session/session.ts'
import type { OpenPanels } from '#store/session/openPanels.ts'
import { isPanelOpen, type SidePanel } from '#store/session/sidePanels.ts'
import { createContext, useContext } from 'react'
import { useStore } from 'zustand'
import { useShallow } from 'zustand/react/shallow'

export const AppContext = createContext<App | null>(null)
/** The store that a part of the page listens to, if it is not the app's own. */
export const SessionContext = createContext<SessionStore | null>(null)
export const WordsContext = createContext<Words | null>(null)

export function useApp(): App {
  return must(useContext(AppContext), 'the component stands inside the page')
}

/** The shared texts and the formats of the page's language; with a feature, its texts too. */
export function useWords(): Words
export function useWords<F extends Feature>(feature: F): FeatureWords<F>
export function useWords(feature?: Feature): Words {
  const words = must(useContext(WordsContext), 'the component stands inside the page')
  return feature ? words.with(feature) : words
}

export function useSessionStore(): SessionStore {
  const { store } = useApp()
  return useContext(SessionContext) ?? store
}

export function useSession<T>(select: (session: Session) => T): T {
  return useStore(useSessionStore(), select)
}

export function useSessionShallow<T extends object>(select: (session: Session) => T): T {
  return useStore(useSessionStore(), useShallow(select))
}

export function useOpenPanels<T>(select: (panels: OpenPanels) => T): T {
  return useStore(useApp().panels, select)
}

/** Selects a part of the current branch. There is always a branch when the page is rendered. */
export function useBranch<T>(select: (branch: Branch) => T): T {
  return useStore(useSessionStore(), (session) => select(currentBranch(session)))
}

/** Returns the current branch, and renders again when the worker adds records to its trace, which grows in place. */
export function useGrowingBranch(): Branch {
  useBranch((branch) => branch.id)
  useBranch((branch) => branch.revision)
  return currentBranch(useApp().store.getState())
}

/** Whether a side panel is open, by the user's choice or automatically. */
export function usePanel(name: SidePanel): boolean {
  return useSession((session) => isPanelOpen(name, session))
}
