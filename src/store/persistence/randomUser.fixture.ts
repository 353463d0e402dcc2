/**
 * A user that performs random actions: opens scenarios and earlier links and files, edits, branches, marks, types,
 * undoes, reloads, deletes runs and corrects old drafts, in several tabs of one browser whose storage sometimes fails.
 * Each created item contains a unique word, so that it can be found in storage.
 */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import { makeRng, nextInt } from '#base/rng.ts'
import type { App } from '../app.ts'
import { encodeLink } from '#model/link/encode.ts'
import { deflate } from '../links/deflate.ts'
import { openScenarioInput, openStoredWorkspace } from '../links/opening.ts'
import { openLink } from '../links/openLink.ts'
import { workspaceAddressOf } from '../links/workspaceQuery.ts'
import { compressInThisThread } from '../tab.fixture.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { withMarker } from '../session/markers.ts'
import { rebaseDraft } from '../session/rebaseDraft.ts'
import { currentBranch, type SavedFrame } from '../session/session.ts'
import { editInNewBranch } from '../session/userEdits.ts'
import { WorkspaceStore } from './workspaceStore.ts'
import { startAutosave, type Autosave } from './autosave.ts'
import { memoryStorage } from './memoryStorage.ts'
import type { KeyValueStorage } from './storage.ts'

const MAX_TABS = 3

const CLUSTER: ScenarioDocument = {
  version: 1,
  agents: [{ id: 'a' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
}

/** Fake window without events; the test calls `flush` itself. */
const WINDOW = {
  addEventListener: () => undefined,
  removeEventListener: () => undefined,
  document: { addEventListener: () => undefined, removeEventListener: () => undefined, visibilityState: 'visible' },
} as unknown as Window

interface Tab {
  readonly app: App
  readonly workspaceStore: WorkspaceStore
  readonly persistence: Autosave
}

/** Words by the object that holds them. Sessions and storage replace objects instead of changing them. */
const WORDS = new WeakMap<object, readonly string[]>()

function wordsIn(value: unknown): readonly string[] {
  const read = (): readonly string[] => [...new Set(JSON.stringify(value ?? null).match(/w\d+w/g))]
  if (typeof value !== 'object' || value === null) return read()
  if (!WORDS.has(value)) WORDS.set(value, Array.isArray(value) ? [...new Set(value.flatMap(wordsIn))] : read())
  return WORDS.get(value) ?? []
}

function frameWith(caption: string): SavedFrame {
  return { caption, ordinal: 1, at: 1, width: 10, height: 10, z: 'AA' }
}

/** Words of all items in a tab: documents including undo and redo, names, markers, storyboards, drafts. */
function madeIn({ app }: Tab): ReadonlySet<string> {
  const { branches, branchIds, drafts } = app.store.getState()
  const parts = branchIds.flatMap((id) => {
    const { document, name, markers, frames, undo, redo } = branches[id] as (typeof branches)[string]
    return [document, name, markers, frames, undo, redo]
  })
  return new Set([...parts, drafts].flatMap(wordsIn))
}

export class RandomUser {
  /** Words of all items that were confirmed as stored. */
  readonly confirmed = new Set<string>()
  /** Words of items that the user deleted in one tab; other tabs may still show them. */
  private readonly thrownAway = new Set<string>()
  /** Words of actions that the user undid. The next edit may discard these, and no others. */
  private readonly undone = new Set<string>()
  private readonly deletedIds = new Set<string>()
  /** Earlier states, as the user has copied or saved them. */
  private readonly copies: { readonly document: ScenarioDocument; readonly keptAddress: string }[] = []
  private readonly entries = new Map<string, unknown>()
  /** Words that a stored entry gave when it was opened; it is opened again after each write. */
  private readonly opened = new Map<unknown, readonly string[]>()
  private readonly quick = new Map<string, string>()
  private isFailing = false
  private words = 0
  private tabs: Tab[] = []
  private readonly rng
  private readonly storage = {
    getItem: (key: string) => this.quick.get(key) ?? null,
    setItem: (key: string, text: string) => void this.quick.set(key, text),
    removeItem: (key: string) => void this.quick.delete(key),
  }

  constructor(seed: number) {
    this.rng = makeRng(seed, 'reader')
  }

  private any(below: number): number {
    return nextInt(this.rng, 0, below - 1)
  }

  private word(): string {
    this.words += 1
    return `w${this.words}w`
  }

  /** Storage that fails randomly, before reading or after `change` was called, like a full disk. */
  private entryStorage(): KeyValueStorage {
    const memory = memoryStorage(this.entries)
    const fail = (): void => {
      if (this.isFailing && this.any(2) === 0) throw new DOMException('no room', 'QuotaExceededError')
    }
    return {
      get: async (key) => (fail(), structuredClone(await memory.get(key))),
      list: async (prefix) => (fail(), structuredClone(await memory.list(prefix))),
      change: async (keys, change) => {
        fail()
        await memory.change(keys, (entries) => {
          const puts = change(entries)
          fail()
          return structuredClone(puts)
        })
      },
    }
  }

  private async open(workspace: string | null): Promise<Tab> {
    const { app } = nearApp({ storage: this.storage, entryStorage: this.entryStorage() })
    app.client.stop()
    const workspaceStore = await app.opener.persistence.workspaceStore()
    const isThere = workspace !== null && (await openStoredWorkspace(app.opener, workspace)) === 'opened'
    if (!isThere) this.fresh(app)
    return { app, workspaceStore, persistence: startAutosave(app.store, workspaceStore, WINDOW) }
  }

  private fresh({ intents }: App): void {
    intents.openDocument({ ...CLUSTER, title: this.word() }, { name: 'main', base: null })
  }

  private async confirm(tab: Tab): Promise<void> {
    const made = this.showsDeletedRun(tab) ? [] : madeIn(tab)
    await tab.persistence.flush()
    if (!tab.workspaceStore.hasSavedAll) return
    for (const word of made) this.confirmed.add(word)
    if (this.showsDeletedRun(tab)) throw new Error('A tab still shows a deleted run after saving it')
  }

  private showsDeletedRun({ app, workspaceStore }: Tab): boolean {
    return this.deletedIds.has(workspaceStore.currentIdOf(app.store.getState().workspace))
  }

  /** Deletes the run of any tab, without telling that tab. */
  private async deleteRun({ workspaceStore }: Tab): Promise<void> {
    if (this.isFailing) return
    const id = (this.tabs[this.any(this.tabs.length)] as Tab).app.store.getState().workspace
    await workspaceStore.list() // Recovers the backups, as the list of runs does.
    for (const word of wordsIn(this.entries.get(`workspace/${id}`))) this.thrownAway.add(word)
    await workspaceStore.forget(id)
    this.deletedIds.add(id)
  }

  /** Leaves a draft of the scenario with one more agent, or applies the draft that was left. */
  private draft(tab: Tab): void {
    const { store, intents, opener } = tab.app
    const { document } = currentBranch(store.getState())
    const base = store.getState().drafts['base']
    if (base === undefined) return void this.within(tab, () => intents.setDraft('base', printScenario(document, 2)))
    const begun = JSON.parse(base) as ScenarioDocument
    const written = { ...begun, agents: [...begun.agents, { id: this.word() }] }
    const merged = rebaseDraft(base, written, document)
    const lost = wordsIn(document).filter((word) => !wordsIn(merged ?? document).includes(word))
    if (lost.length > 0) throw new Error(`A draft has overwritten ${lost.join(' ')}`)
    const apply = () =>
      merged ? intents.edit(merged, 'draft', null) : editInNewBranch(opener.writer, written, 'draft')
    this.within(tab, apply, (word) => this.undone.has(word))
    this.within(tab, () => intents.setDraft('base', null))
  }

  /** Items that disappear through the user's own action count as deleted on purpose. */
  private within(tab: Tab, act: (app: App) => void, mayDelete = (_word: string) => true): void {
    const before = madeIn(tab)
    act(tab.app)
    const after = madeIn(tab)
    for (const word of before) if (!after.has(word) && mayDelete(word)) this.thrownAway.add(word)
  }

  private edit(tab: Tab): void {
    const word = this.word()
    const app = { id: `/${word}`, cmd: 'sleep 9' }
    const submit = ({ intents }: App) => void intents.act({ do: 'submitApp', framework: 'marathon', app }, word)
    this.within(tab, submit, (lost) => this.undone.has(lost))
    const session = tab.app.store.getState()
    this.copies.push({ document: currentBranch(session).document, keptAddress: workspaceAddressOf(session) })
  }

  private undo({ app }: Tab): void {
    const shownWords = () => wordsIn(currentBranch(app.store.getState()).document)
    const before = shownWords()
    app.intents.undo()
    for (const word of before) if (!shownWords().includes(word)) this.undone.add(word)
  }

  /** Opens one of the last copies: as a link in the address bar, a dropped link, a `#/kept/` address or a file. */
  private async openEarlier({ app }: Tab): Promise<void> {
    const copy = this.copies.at(-1 - this.any(6))
    if (!copy) return
    const link = await encodeLink({ document: copy.document }, deflate)
    if (!link.ok) throw new Error(link.error.message)
    const ways = [
      () => openLink(app.opener, link.value, { restore: true }),
      () => openLink(app.opener, link.value, { restore: false, isPasted: true }),
      () => openLink(app.opener, copy.keptAddress, { restore: true }),
      () => openScenarioInput(app.opener, JSON.stringify(copy.document)),
    ]
    await ways[this.any(ways.length)]?.()
  }

  private seek({ app }: Tab): void {
    const ordinal = this.any(200)
    app.intents.seek({ ordinal, at: ordinal * 10 })
  }

  private small(tab: Tab): void {
    const word = this.word()
    const { store, intents, opener } = tab.app
    const { current, cursor } = store.getState()
    const acts = [
      () => intents.setMarkers(withMarker(currentBranch(store.getState()), cursor, word)),
      () =>
        opener.writer.setBranch(store.getState().current, {
          frames: [...(currentBranch(store.getState()).frames ?? []).slice(-5), frameWith(word)],
        }),
      () => intents.renameBranch(current, word),
      () => intents.setDraft(`form${this.any(3)}`, word),
      () => intents.branchHere(word),
      () => this.undo(tab),
      () => intents.redo(),
      () => intents.closeBranch(current),
    ]
    this.within(tab, acts[this.any(acts.length)] as () => void)
  }

  /**
   * Reloads a tab with the workspace of its history entry; the last changes must be restored without waiting for
   * writes.
   */
  private async reload(n: number): Promise<void> {
    const tab = this.tabs[n] as Tab
    const made = this.showsDeletedRun(tab) ? [] : madeIn(tab)
    tab.workspaceStore.backUpOnUnload(tab.app.store.getState())
    tab.persistence.stop()
    if (!this.isFailing && tab.workspaceStore.hasSavedAll) for (const word of made) this.confirmed.add(word)
    this.tabs[n] = await this.open(tab.app.store.getState().workspace)
  }

  private async another(tab: Tab): Promise<void> {
    const runs = await tab.workspaceStore.list()
    const run = runs[this.any(Math.min(runs.length, 5) || 1)]
    if (run) await openStoredWorkspace(tab.app.opener, run.id)
  }

  private async duplicate({ app }: Tab): Promise<void> {
    if (this.tabs.length === MAX_TABS) (this.tabs.shift() as Tab).persistence.stop()
    this.tabs.push(await this.open(app.store.getState().workspace))
  }

  async act(): Promise<void> {
    if (this.tabs.length === 0) this.tabs.push(await this.open(null))
    const n = this.any(this.tabs.length)
    const tab = this.tabs[n] as Tab
    const dice = this.any(100)
    if (dice < 28) this.edit(tab)
    else if (dice < 32) this.draft(tab)
    else if (dice < 33) await this.deleteRun(tab)
    else if (dice < 40) this.seek(tab)
    else if (dice < 45) await this.openEarlier(tab)
    else if (dice < 70) this.small(tab)
    else if (dice < 85) await this.confirm(tab)
    else if (dice < 88) this.fresh(tab.app)
    else if (dice < 92) await this.another(tab)
    else if (dice < 95) await this.reload(n)
    else if (dice < 97) await this.duplicate(tab)
    else this.isFailing = !this.isFailing
  }

  /** Confirmed words that a new tab finds in none of the stored workspaces. */
  async missing(): Promise<readonly string[]> {
    const workspaceStore = new WorkspaceStore({
      entryStorage: memoryStorage(this.entries),
      storage: this.storage,
      nowMs: () => 0,
      freshId: () => this.word(),
      reportProblem: () => undefined,
    })
    const found = new Set<string>()
    for (const { id } of await workspaceStore.list()) {
      if (this.deletedIds.has(id)) throw new Error('A deleted run has come back')
      const entry = this.entries.get(`workspace/${id}`)
      const words = this.opened.get(entry) ?? wordsIn(await workspaceStore.open(id))
      this.opened.set(entry, words)
      for (const word of words) found.add(word)
    }
    return [...this.confirmed].filter((word) => !found.has(word) && !this.thrownAway.has(word))
  }

  stop(): void {
    for (const { persistence } of this.tabs) persistence.stop()
  }
}

/** Runs random users, each in its own browser. Returns a sentence about the first lost item, or null. */
export async function firstLoss(acts: number, seed: number): Promise<string | null> {
  compressInThisThread()
  const each = 500
  for (let done = 0; done < acts; done += each) {
    const user = new RandomUser(seed + done)
    for (let n = 0; n < each; n += 1) {
      await user.act()
      if (n % 50 < 49) continue
      const missing = await user.missing()
      if (missing.length > 0) return `seed ${seed + done}, act ${n}: ${missing.join(' ')} is gone`
    }
    user.stop()
  }
  return null
}
