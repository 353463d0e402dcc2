/**
 * Panels always show the session's current branch (fork of the run). To show the other branch of a comparison, we give
 * them a proxy of the page's context in which that branch appears current. An edit first switches to it for real.
 */
import { combineCallbacks } from '#base/collections.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { App } from '#store/app.ts'
import { comparisonStore } from '#store/compare/comparing.ts'
import type { OpenPanels, OpenPanelsStore } from '#store/session/openPanels.ts'
import type { Branch, Cursor, Session, SessionStore } from '#store/session/session.ts'
import { shallow } from 'zustand/shallow'

/** The same moment in another branch: the same record while the runs are equal, later the last one at that time. */
export function equivalentCursor({ branches, current, cursor }: Session, otherId: string): Cursor {
  const [from, to] = [branches[current], branches[otherId]] as [Branch, Branch]
  if (cursor.at < identicalUntilMs(from.document, to.document)) return cursor
  return { ordinal: to.trace.ordinalAt(cursor.at), at: cursor.at }
}

/** Makes the other branch the current one, at the same moment and with its selection. */
export function swapComparedBranches({ store, intents }: App, otherId: string): void {
  const session = store.getState()
  const { selection } = comparisonStore.getState()
  intents.switchBranch(otherId)
  intents.seek(equivalentCursor(session, otherId))
  intents.compareWith(session.current)
  intents.select(selection)
}

/** The session with the other branch as the current one. `getState` is memoized, as React requires. */
function proxyStore({ store }: App, otherId: string): SessionStore {
  let cached: { readonly real: Session; readonly proxy: Session } | null = null
  const getState = (): Session => {
    const real = store.getState()
    const { selection } = comparisonStore.getState()
    if (cached?.real === real && cached.proxy.selection === selection) return cached.proxy
    if (!real.branches[otherId]) return real
    let cursor = equivalentCursor(real, otherId)
    if (cached && shallow(cached.proxy.cursor, cursor)) cursor = cached.proxy.cursor // Avoids needless renders.
    cached = { real, proxy: { ...real, current: otherId, comparedWith: real.current, cursor, selection } }
    return cached.proxy
  }
  const subscribe: SessionStore['subscribe'] = (listener) => {
    let latest = getState()
    const onChange = (): void => {
      const previous = latest
      latest = getState()
      if (latest !== previous) listener(latest, previous)
    }
    return combineCallbacks(store.subscribe(onChange), comparisonStore.subscribe(onChange))
  }
  return { ...store, getState, getInitialState: getState, subscribe }
}

/** Dialogs and menus belong to the page: the other branch becomes the current one before they open. */
function proxyPanels({ panels }: App, makeCurrent: () => void): OpenPanelsStore {
  const setState = (change: Partial<OpenPanels> | ((panels: OpenPanels) => Partial<OpenPanels>)): void => {
    const update = typeof change === 'function' ? change(panels.getState()) : change
    if (update.dialog || update.menu) makeCurrent()
    panels.setState(update)
  }
  return { ...panels, setState: setState as OpenPanelsStore['setState'] }
}

/** The page's context for panels that show the other run. */
export function appForComparedBranch(app: App, otherId: string): App {
  const { intents } = app
  const store = proxyStore(app, otherId)
  const makeCurrent = (): void => swapComparedBranches(app, otherId)
  const afterSwitching =
    <A extends readonly unknown[], R>(act: (...args: A) => R) =>
    (...args: A): R => {
      makeCurrent()
      return act(...args)
    }
  return {
    ...app,
    store,
    panels: proxyPanels(app, makeCurrent),
    intents: {
      ...intents,
      select: (selection) => {
        intents.select(null)
        comparisonStore.setState({ selection, side: 'right' })
      },
      // The real cursor belongs to the real current branch, so convert the position back.
      seek: (cursor) => intents.seek(equivalentCursor({ ...store.getState(), cursor }, app.store.getState().current)),
      act: afterSwitching(intents.act),
      applyAction: afterSwitching(intents.applyAction),
      edit: afterSwitching(intents.edit),
      editFrom: afterSwitching(intents.editFrom),
      branchHere: afterSwitching(intents.branchHere),
      undo: afterSwitching(intents.undo),
      redo: afterSwitching(intents.redo),
      extendRun: afterSwitching(intents.extendRun),
      setMarkers: afterSwitching(intents.setMarkers),
    },
  }
}
