/**
 * The page's copy of the scenario document of `mesoscope serve`. It is downloaded once, and then kept up to date with
 * the server's edits: actions such as a submitted app.
 */
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'

/** Number of edits after which the document is loaded again, because the server merges repeated calls. */
const RELOAD_EDITS = 500

function withActions(document: ScenarioDocument, added: readonly Action[]): ScenarioDocument {
  return added.length === 0 ? document : { ...document, actions: [...(document.actions ?? []), ...added] }
}

/** Whether an action comes from a scheduler that has subscribed since the document was loaded. */
function isOfNewFramework(action: Action, { frameworks }: ScenarioDocument): boolean {
  return action.do === 'call' && !frameworks.some(({ id }) => id === action.framework)
}

export class DocumentMirror {
  /** Null if there is no copy, or if it may have missed an edit. */
  document: ScenarioDocument | null = null
  private editsSinceLoad = 0
  /** Edits that arrived during the newest download; null if none is under way. */
  private editsInLoad: Action[] | null = null

  addEdit(action: Action): void {
    if (this.editsInLoad) return void this.editsInLoad.push(action)
    if (!this.document) return
    this.editsSinceLoad += 1
    const isAppendable = this.editsSinceLoad < RELOAD_EDITS && !isOfNewFramework(action, this.document)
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
    if (!this.document && !this.editsInLoad) this.loadInBackground()
  }

  async load(): Promise<ScenarioDocument> {
    const edits: Action[] = []
    this.editsInLoad = edits
    const isNewestLoad = (): boolean => this.editsInLoad === edits
    try {
      const loaded: ScenarioDocument = await (await fetch('live')).json()
      if (!isNewestLoad()) return loaded
      // The document ends at the server's present. Each edit advances that by 1 ms, even while the clock is paused.
      const laterEdits = edits.filter(({ atMs }) => atMs > (loaded.untilMs ?? 0))
      if (laterEdits.some((action) => isOfNewFramework(action, loaded))) return await this.load()
      this.editsSinceLoad = 0
      this.document = withActions(loaded, laterEdits)
      return this.document
    } finally {
      if (isNewestLoad()) this.editsInLoad = null
    }
  }
}
