/**
 * Overlays cover the run, and the browser's Back closes them first: dialogs, a presentation, the panels of a small screen,
 * and the full-page views (What if and the lost messages). Only full-page views are part of the address.
 */
import { createStore } from 'zustand/vanilla'
import type { App } from '../app.ts'
import { closeDialog } from '../session/openPanels.ts'
import { closeWhatIf } from '../session/openWhatIf.ts'
import type { Session } from '../session/session.ts'

type Close = () => void

/** The overlays that only a component knows about, such as a panel that covers the diagram in a narrow window. */
export const registeredOverlays = createStore<readonly Close[]>(() => [])

/** Lets the browser's Back close an overlay, until the returned function is called. */
export function registerOverlay(close: Close): () => void {
  registeredOverlays.setState((open) => [...open, close], true)
  return () => registeredOverlays.setState((open) => open.filter((other) => other !== close), true)
}

export function hasFullPageView({ selection, comparedWith }: Session): boolean {
  return (selection?.kind === 'whatIf' || selection?.kind === 'losses') && comparedWith === null
}

/** “Now you decide” is a dialog too, but has its own run and address. */
type Overlay = 'dialog' | 'decide' | 'fullPage' | Close

/** The open overlays, in the order in which they opened. */
export class OverlayStack {
  /** The value says whether the overlay has a history entry of its own, or is about to get one. */
  private readonly open = new Map<Overlay, boolean>()
  private readonly app: App

  constructor(app: App) {
    this.app = app
  }

  get entryCount(): number {
    return [...this.open.values()].filter(Boolean).length
  }

  /** Whether the top overlay is a full-page view that came from an address, so that the previous address closes it. */
  get isLinkedViewOnTop(): boolean {
    return this.top === 'fullPage' && !this.open.get('fullPage')
  }

  private get top(): Overlay | undefined {
    return [...this.open.keys()].at(-1)
  }

  /** Reads which overlays are open now. Those that are new get an entry if `addsEntries`. */
  update(addsEntries: boolean): void {
    const { dialog } = this.app.panels.getState()
    const now: Overlay[] = [...registeredOverlays.getState()]
    if (hasFullPageView(this.app.store.getState())) now.push('fullPage')
    if (dialog) now.push(dialog.name === 'decide' ? 'decide' : 'dialog')
    for (const overlay of this.open.keys()) if (!now.includes(overlay)) this.open.delete(overlay)
    for (const overlay of now) if (!this.open.has(overlay)) this.open.set(overlay, addsEntries && overlay !== 'decide')
  }

  /** Closes the `count` top overlays. Returns false if none was open. */
  closeTop(count: number): boolean {
    const closing = [...this.open.keys()].slice(-count).reverse()
    for (const overlay of closing) this.close(overlay)
    return closing.length > 0
  }

  /** Before another address is opened, which decides whether there is a full-page view. */
  leaveToAddress({ closesOthers }: { readonly closesOthers: boolean }): void {
    for (const overlay of [...this.open.keys()].reverse()) {
      if (overlay === 'fullPage') this.open.set(overlay, false)
      else if (closesOthers) this.close(overlay)
    }
  }

  private close(overlay: Overlay): void {
    const { app } = this
    if (!this.open.has(overlay)) return
    this.open.set(overlay, false) // A component unregisters its overlay only when it renders.
    if (typeof overlay === 'function') overlay()
    else if (overlay !== 'fullPage') closeDialog(app.panels)
    else if (app.store.getState().selection?.kind === 'whatIf') closeWhatIf(app)
    else app.intents.select(null)
  }
}
