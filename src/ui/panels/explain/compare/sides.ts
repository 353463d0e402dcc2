/**
 * Panels always show the session's current branch (fork of the run). To show the other branch of a comparison, we give
 * them a proxy of the page's context in which that branch appears current. An edit first switches to it for real.
 */
import { combineCallbacks } from '#base/collections.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { App } from '#store/app.ts'
import { compareWith, comparisonStore } from '#store/compare/comparing.ts'
import type { OpenPanels, OpenPanelsStore } from '#store/session/openPanels.ts'
import type { Branch, Cursor, Session, SessionStore } from '#store/session/session.ts'

/** The same moment in another branch: the same record while the runs are equal, later the last one at that time. */
function equivalentCursor({ branches, current, cursor }: Session, other: string): Cursor {
  const [from, to] = [branches[current], branches[other]] as [Branch, Branch]
  if (cursor.at < identicalUntilMs(from.document, to.document)) return cursor
  return { ordinal: to.trace.ordinalAt(cursor.at), at: cursor.at }
}

/** Makes the other branch the current one, at the same moment and with its selection. */
export function swapComparedBranches({ store, intents }: App, other: string): void {
  const session = store.getState()
  const { selection } = comparisonStore.getState()
  intents.switchBranch(other)
  intents.seek(equivalentCursor(session, other))
  compareWith(session.current)
  intents.select(selection)
}

/** The session with the other branch as the current one. The same object as long as nothing has changed. */
function sideStore({ store }: App, other: string): SessionStore {
  let cached: { readonly session: Session; readonly side: Session } | null = null
  const getState = (): Session => {
    const session = store.getState()
    const { selection } = comparisonStore.getState()
    if (cached?.session === session && cached.side.selection === selection) return cached.side
    if (!session.branches[other]) return session
    const now = equivalentCursor(session, other)
    const before = cached?.side.cursor
    const cursor = before?.ordinal === now.ordinal && before.at === now.at ? before : now
    cached = { session, side: { ...session, current: other, cursor, selection } }
    return cached.side
  }
  const subscribe: SessionStore['subscribe'] = (listener) => {
    let before = getState()
    const onChange = (): void => {
      const [now, was] = [getState(), before]
      before = now
      if (now !== was) listener(now, was)
    }
    return combineCallbacks(store.subscribe(onChange), comparisonStore.subscribe(onChange))
  }
  return { ...store, getState, getInitialState: getState, subscribe }
}

/** Dialogs and menus belong to the page: the other branch becomes the current one before they open. */
function sidePanels({ panels }: App, makeCurrent: () => void): OpenPanelsStore {
  const setState = (change: Partial<OpenPanels> | ((panels: OpenPanels) => Partial<OpenPanels>)): void => {
    const wanted = typeof change === 'function' ? change(panels.getState()) : change
    if (wanted.dialog || wanted.menu) makeCurrent()
    panels.setState(wanted)
  }
  return { ...panels, setState: setState as OpenPanelsStore['setState'] }
}

/** The page's context for panels that show the other run. */
export function appForComparedBranch(app: App, other: string): App {
  const { intents } = app
  const store = sideStore(app, other)
  const makeCurrent = (): void => swapComparedBranches(app, other)
  const switchThen =
    <A extends readonly unknown[], R>(act: (...args: A) => R) =>
    (...args: A): R => {
      makeCurrent()
      return act(...args)
    }
  return {
    ...app,
    store,
    panels: sidePanels(app, makeCurrent),
    intents: {
      ...intents,
      select: (selection) => {
        intents.select(null)
        comparisonStore.setState({ selection, side: 'right' })
      },
      seek: (cursor) => intents.seek(equivalentCursor({ ...store.getState(), cursor }, app.store.getState().current)),
      act: switchThen(intents.act),
      edit: switchThen(intents.edit),
      editFrom: switchThen(intents.editFrom),
      branchHere: switchThen(intents.branchHere),
      undo: switchThen(intents.undo),
      redo: switchThen(intents.redo),
      extendRun: switchThen(intents.extendRun),
      setMarkers: switchThen(intents.setMarkers),
    },
  }
}
