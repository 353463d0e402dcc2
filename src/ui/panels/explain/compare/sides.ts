/**
 * Adapter that presents the compared branch as the current one, so that existing panels work on it. An edit first makes
 * that branch the current one.
 */
import type { SideName } from '#derive/compare/whyDiffers.ts'
import { compareWith } from '#store/compare/comparing.ts'
import type { App } from '#store/app.ts'
import type { Selection, Session, SessionStore } from '#store/session/session.ts'
import type { OpenPanels, OpenPanelsStore } from '#store/session/openPanels.ts'
import { createStore, type StoreApi } from 'zustand/vanilla'
import type { Laid } from './pairing.ts'
import { besideCursor, leftCursor } from './usePair.ts'

export interface Sides {
  /** Own selection in the other run; null while it follows the selection of the current run. */
  readonly right: Selection | null
  /**
   * Left selection at the time the right run got the focus. While it is unchanged, the inspector shows the right run.
   */
  readonly turned: { readonly selection: Selection | null } | null
  readonly laid: Laid | null
}

export type SidesStore = StoreApi<Sides>

export function makeSides(): SidesStore {
  return createStore<Sides>(() => ({ right: null, turned: null, laid: null }))
}

/** The run whose details are shown. */
export function activeSide({ turned }: Sides, session: Session): SideName {
  return turned !== null && turned.selection === session.selection ? 'right' : 'left'
}

/**
 * Counterpart of a selection in the other run: the paired message, or the component of the same id; null if there is
 * none.
 */
export function mateOf(laid: Laid | null, from: SideName, selection: Selection | null): Selection | null {
  if (selection?.kind !== 'record') return selection
  const mate = laid?.alignment[from].mate[selection.ordinal] ?? -1
  return mate < 0 ? null : { kind: 'record', ordinal: mate }
}

/** Selection in the other run. */
export function rightSelection(sides: Sides, session: Session): Selection | null {
  return activeSide(sides, session) === 'right' ? sides.right : mateOf(sides.laid, 'left', session.selection)
}

/** Moves the focus to the other run with a selection there, and selects its counterpart here. */
export function focusRight({ store, intents }: App, sides: SidesStore, right: Selection | null): void {
  intents.select(mateOf(sides.getState().laid, 'right', right))
  sides.setState({ right, turned: { selection: store.getState().selection } })
}

export function focusLeft(sides: SidesStore): void {
  sides.setState({ right: null, turned: null })
}

/** Makes the other branch the current one, at the same virtual time and with its selection. */
export function workIn({ store, intents }: App, other: string, sides: SidesStore): void {
  const { current, cursor } = store.getState()
  const chosen = rightSelection(sides.getState(), store.getState())
  intents.switchBranch(other)
  const { trace } = store.getState().branches[other] ?? {}
  if (trace) intents.seek({ ordinal: trace.ordinalAt(cursor.at), at: cursor.at })
  compareWith(current)
  intents.select(chosen)
}

/** The session with the other branch as the current one. The same object as long as neither has changed. */
function sideStore({ store }: App, other: string, sides: SidesStore): SessionStore {
  let known: { readonly session: Session; readonly sides: Sides; readonly side: Session } | null = null
  const getState = (): Session => {
    const session = store.getState()
    const now = sides.getState()
    if (known?.session === session && known.sides === now) return known.side
    const cursor = now.laid ? besideCursor(now.laid, session.cursor) : session.cursor
    const side = { ...session, current: other, cursor, selection: rightSelection(now, session) }
    known = { session, sides: now, side }
    return side
  }
  const subscribe: SessionStore['subscribe'] = (listener) => {
    let before = getState()
    const heard = (): void => {
      const now = getState()
      if (now === before) return
      const was = before
      before = now
      listener(now, was)
    }
    const stops = [store.subscribe(heard), sides.subscribe(heard)]
    return () => {
      for (const stop of stops) stop()
    }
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
export function sideApp(app: App, other: string, sides: SidesStore): App {
  const { intents } = app
  const makeCurrent = (): void => workIn(app, other, sides)
  const switchThen =
    <A extends readonly unknown[], R>(act: (...args: A) => R) =>
    (...args: A): R => {
      makeCurrent()
      return act(...args)
    }
  return {
    ...app,
    store: sideStore(app, other, sides),
    panels: sidePanels(app, makeCurrent),
    intents: {
      ...intents,
      select: (selection) => focusRight(app, sides, selection),
      seek: (cursor, glides) => {
        const { laid } = sides.getState()
        intents.seek(laid ? leftCursor(laid, cursor) : cursor, glides)
      },
      act: switchThen(intents.act),
      edit: switchThen(intents.edit),
      editFrom: switchThen(intents.editFrom),
      branchHere: switchThen(intents.branchHere),
      undo: switchThen(intents.undo),
      redo: switchThen(intents.redo),
      goOn: switchThen(intents.goOn),
      setMarkers: switchThen(intents.setMarkers),
    },
  }
}
