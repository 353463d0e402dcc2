/**
 * `mesoscope serve` runs a simulated cluster that real clients talk to, and records each of their requests (an edit) as
 * an action in its scenario document. This is the page's copy of that document. It is downloaded once, and then kept up
 * to date by appending the edits that the server announces.
 */
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'

/**
 * The document is downloaded again after this many edits. Our copy grows by one action per edit, while the server's
 * stays small: it stores a scheduler's repeated calls, such as DECLINE, as a single action.
 */
const EDITS_PER_DOWNLOAD = 500

function withActions(document: ScenarioDocument, added: readonly Action[]): ScenarioDocument {
  return added.length === 0 ? document : { ...document, actions: [...(document.actions ?? []), ...added] }
}

/** Whether an action is the call of a framework that the document lacks. Only a download brings new frameworks. */
function isOfNewFramework(action: Action, { frameworks }: ScenarioDocument): boolean {
  return action.do === 'call' && !frameworks.some(({ id }) => id === action.framework)
}

export class DocumentMirror {
  /** Null if there is no copy, or if it may have missed an edit. */
  document: ScenarioDocument | null = null
  private editsSinceDownload = 0
  /** The download in progress, or the newest of several. It collects the edits that arrive in the meantime. */
  private pendingDownload: { readonly edits: Action[] } | null = null

  addEdit(action: Action): void {
    if (this.pendingDownload) return void this.pendingDownload.edits.push(action)
    if (!this.document) return
    this.editsSinceDownload += 1
    const isAppendable = this.editsSinceDownload < EDITS_PER_DOWNLOAD && !isOfNewFramework(action, this.document)
    if (isAppendable) this.document = withActions(this.document, [action])
    else this.loadInBackground()
  }

  invalidate(): void {
    this.document = null
  }

  /** After a failure the copy is dropped, so that `loadIfMissing` tries again. */
  loadInBackground(): void {
    this.load().catch(() => this.invalidate())
  }

  loadIfMissing(): void {
    if (!this.document && !this.pendingDownload) this.loadInBackground()
  }

  /** Downloads the document and returns it. Of overlapping downloads, only the newest updates the copy. */
  async load(): Promise<ScenarioDocument> {
    const download = { edits: [] as Action[] }
    this.pendingDownload = download
    try {
      const loaded: ScenarioDocument = await (await fetch('live')).json()
      if (this.pendingDownload !== download) return loaded
      // `untilMs` is the server's time when it answered. The document has all edits up to then. A later edit always has
      // a later time, because the server advances even a paused clock by 1 ms for each edit.
      const laterEdits = download.edits.filter(({ atMs }) => atMs > (loaded.untilMs ?? 0))
      if (laterEdits.some((action) => isOfNewFramework(action, loaded))) return await this.load()
      this.editsSinceDownload = 0
      this.document = withActions(loaded, laterEdits)
      return this.document
    } finally {
      if (this.pendingDownload === download) this.pendingDownload = null
    }
  }
}
