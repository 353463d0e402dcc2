/**
 * The user's commands as functions. Only these functions and the worker's answers (`workerHandlers.ts`) change the session.
 */
import type { ViewOptions } from '#derive/view.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Action, ParseIssue } from '#model/scenario/types.ts'
import type { BranchName } from './branchName.ts'
import type { SessionWriter } from './sessionWriter.ts'
import {
  withActionAfter,
  branchHere,
  edit,
  editFrom,
  extendEndedRun,
  openDocument,
  switchBranch,
  type OpenDocumentOptions,
} from './edits.ts'
import { currentBranch, type Cursor, type Lang, type Marker, type Notice, type Selection } from './session.ts'
import { closeBranch, undoOrRedoOneStep } from './undo.ts'
import { isAtPresent, liveStore } from '../live/live.ts'
import type { Settings } from '../persistence/settings.ts'

export interface Intents {
  /** Closes all branches and opens a document. An invalid document changes nothing; its issues are returned. */
  readonly openDocument: (document: ScenarioDocument, opening: OpenDocumentOptions) => readonly ParseIssue[]
  /** Adds an action one millisecond after the cursor. */
  readonly act: (action: Omit<Action, 'atMs'>, name: BranchName) => readonly ParseIssue[]
  /** `own`: branch created by this editing session, which is edited in place. */
  readonly edit: (document: ScenarioDocument, name: BranchName, own?: string | null) => readonly ParseIssue[]
  /**
   * Replaces the document by one that differs from `atMs` on, which may be before the cursor. Creates a branch if the
   * user has seen records from then on.
   */
  readonly editFrom: (document: ScenarioDocument, atMs: number, name: BranchName) => readonly ParseIssue[]
  /** Copies the current branch at the cursor; edits of the copy leave the original unchanged. */
  readonly branchHere: (name: BranchName) => void
  readonly undo: () => void
  readonly redo: () => void
  /** Extends a run that ended at its `untilMs` by a minute. */
  readonly extendRun: () => void
  readonly switchBranch: (id: string) => void
  readonly renameBranch: (id: string, name: string) => void
  /** Sets the names of branches, by their ids, after the language has changed. */
  readonly translateBranches: (names: Readonly<Record<string, string>>, lang: Lang) => void
  readonly closeBranch: (id: string) => void
  readonly seek: (cursor: Cursor) => void
  /** Ends the replay up to a link's moment and stays at the last simulated record. */
  readonly stopReplaying: () => void
  readonly setPlaying: (playing: boolean) => void
  /** Plays up to a record and stops there. */
  readonly playUntil: (ordinal: number) => void
  /** 1/16 to 16. */
  readonly setSpeed: (speed: number) => void
  readonly setView: (change: Partial<ViewOptions>) => void
  readonly select: (selection: Selection | null) => void
  readonly setMarkers: (markers: readonly Marker[]) => void
  /** Stores the unsubmitted text of a form; null removes it after it was submitted or discarded. */
  readonly setDraft: (form: string, text: string | null) => void
  readonly setLang: (lang: Lang) => void
  readonly setSettings: (change: Partial<Settings>) => void
  readonly notify: (notice: Omit<Notice, 'n'>) => void
  readonly dismiss: (n: number) => void
}

function seek(writer: SessionWriter, cursor: Cursor): void {
  const { branches } = writer.session
  const branch = currentBranch(writer.session)
  const seen = cursor.ordinal > branch.seen && { ...branches, [branch.id]: { ...branch, seen: cursor.ordinal } }
  writer.set({ cursor, branches: seen || branches })
  writer.lookAhead()
}

function stopReplaying(writer: SessionWriter): void {
  const { trace } = currentBranch(writer.session)
  const ordinal = trace.count - 1
  writer.set({ replayTarget: null })
  seek(writer, { ordinal, at: ordinal < 0 ? 0 : (trace.at[ordinal] as number) })
}

/** Choosing a depth leaves the Overview. */
function setView(writer: SessionWriter, change: Partial<ViewOptions>): void {
  const { view } = writer.session
  const figure = view.figure === 'overview' && change.depth !== undefined ? 'sequence' : view.figure
  writer.set({ view: { ...view, figure, ...change } })
}

function translateBranches(writer: SessionWriter, names: Readonly<Record<string, string>>, lang: Lang): void {
  for (const [id, name] of Object.entries(names)) {
    const made = writer.session.branches[id]?.made
    if (made && name !== '') writer.setBranch(id, { name, made: { ...made, lang } })
  }
}

function setDraft(writer: SessionWriter, form: string, text: string | null): void {
  const { [form]: before, ...others } = writer.session.drafts
  if (before === (text ?? undefined)) return
  writer.set({ drafts: text === null ? others : { ...others, [form]: text } })
}

/** At the present of a live session, the action is sent to the live cluster, which returns the edited document. */
function act(writer: SessionWriter, action: Omit<Action, 'atMs'>, name: BranchName): readonly ParseIssue[] {
  const { send } = liveStore.getState()
  if (send && isAtPresent(writer.session)) {
    send(action)
    return []
  }
  const { cursor } = writer.session
  return edit(writer, withActionAfter(currentBranch(writer.session).document, action, cursor.at), name)
}

export function makeIntents(writer: SessionWriter): Intents {
  return {
    openDocument: (document, opening) => openDocument(writer, document, opening),
    act: (action, name) => act(writer, action, name),
    edit: (document, name, own) => edit(writer, document, name, own),
    editFrom: (document, atMs, name) => editFrom(writer, document, atMs, name),
    branchHere: (name) => branchHere(writer, name),
    undo: () => undoOrRedoOneStep(writer, 'undo'),
    redo: () => undoOrRedoOneStep(writer, 'redo'),
    extendRun: () => extendEndedRun(writer),
    switchBranch: (id) => switchBranch(writer, id),
    renameBranch: (id, name) => writer.setBranch(id, { name, isNamed: true, made: undefined }),
    translateBranches: (names, lang) => translateBranches(writer, names, lang),
    closeBranch: (id) => closeBranch(writer, id),
    seek: (cursor) => seek(writer, cursor),
    stopReplaying: () => stopReplaying(writer),
    setPlaying: (playing) => writer.set({ playing, playUntil: null }),
    playUntil: (ordinal) => writer.set({ playing: true, playUntil: ordinal }),
    setSpeed: (speed) => writer.set({ speed: Math.min(16, Math.max(1 / 16, speed)) }),
    setView: (change) => setView(writer, change),
    select: (selection) => writer.set({ selection }),
    setMarkers: (markers) => writer.setBranch(writer.session.current, { markers }),
    setDraft: (form, text) => setDraft(writer, form, text),
    setLang: (lang) => writer.set({ lang, settings: { ...writer.session.settings, lang } }),
    setSettings: (change) => writer.set({ settings: { ...writer.session.settings, ...change } }),
    notify: (notice) => writer.notify(notice),
    dismiss: (n) => writer.dismiss(n),
  }
}
