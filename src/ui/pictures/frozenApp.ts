/** A copy of the app that stands still at one moment of any run, so that the page's panels can draw it off the screen. */
import type { App } from '#store/app.ts'
import { makeHighlight } from '#store/session/highlight.ts'
import type { OpenPanels } from '#store/session/openPanels.ts'
import { currentBranch, makeSession } from '#store/session/session.ts'
import { createStore } from 'zustand/vanilla'
import type { Shot } from './shot.ts'

export function appFrozenAt(app: App, { trace, scenario, ordinal, of }: Shot): App {
  const cursor = { ordinal, at: trace.at[ordinal] ?? 0 }
  const session = app.store.getState()
  const branch = { ...currentBranch(session), trace, scenario, markers: [] }
  const store = makeSession({ ...session, branches: { [branch.id]: branch }, cursor, playing: false, selection: null })
  const panels = of ? createStore((): OpenPanels => ({ ...app.panels.getState(), ...of, answer: null })) : app.panels
  return { ...app, store, panels, highlight: makeHighlight(store), reducedMotion: () => true }
}
