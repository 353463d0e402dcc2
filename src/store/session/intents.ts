/**
 * The operations that the user interface performs on the session, such as editing the scenario or moving the cursor.
 * Operations that take a document return its validation issues, and change nothing if there are any. Their `name` is
 * used if the edit creates a new branch (see `userEdits.ts`).
 */
import type { ViewOptions } from '#derive/view.ts'
import type { Action, ParseIssue } from '#model/scenario/types.ts'
import type { BranchName } from './branchName.ts'
import type { SessionWriter } from './sessionWriter.ts'
import { extendEndedRun, openDocument, switchBranch } from './branches.ts'
import { currentBranch, cursorAtRecord } from './session.ts'
import type { Cursor, Lang, Marker, Notice, Selection } from './session.ts'
import { closeBranch, undoOrRedoOneStep } from './undo.ts'
import { withActionAfter, branchHere, edit, editFrom } from './userEdits.ts'
import { isAtPresent, liveStore } from '../live/live.ts'
import type { Settings } from '../persistence/settings.ts'

export type Intents = ReturnType<typeof makeIntents>

export const MIN_SPEED = 1 / 16
export const MAX_SPEED = 16

function seek(writer: SessionWriter, cursor: Cursor): void {
  const { branches } = writer.session
  const branch = currentBranch(writer.session)
  // `seen` is the index of the furthest trace record that the user has viewed.
  const isUnseen = cursor.ordinal > branch.seen
  const updated = isUnseen ? { ...branches, [branch.id]: { ...branch, seen: cursor.ordinal } } : branches
  writer.set({ cursor, branches: updated })
  writer.lookAhead.update()
}

/** Gives up simulating towards the position in an opened link, and moves the cursor to the newest record instead. */
function stopReplaying(writer: SessionWriter): void {
  const { trace } = currentBranch(writer.session)
  writer.set({ awaitedLinkOrdinal: null })
  seek(writer, cursorAtRecord(trace, trace.count - 1))
}

/** Choosing a depth (level of detail) switches from the Overview to the detailed sequence diagram. */
function setView(writer: SessionWriter, change: Partial<ViewOptions>): void {
  const { view } = writer.session
  const figure = view.figure === 'overview' && change.depth !== undefined ? 'sequence' : view.figure
  writer.set({ view: { ...view, figure, ...change } })
}

/** Replaces generated branch names, given by branch id, after the language has changed. */
function translateBranches(writer: SessionWriter, names: Readonly<Record<string, string>>, lang: Lang): void {
  for (const [id, name] of Object.entries(names)) {
    const generatedName = writer.session.branches[id]?.made
    if (generatedName && name !== '') writer.setBranch(id, { name, made: { ...generatedName, lang } })
  }
}

/** Stores the unsubmitted text of a form. Null removes it. */
function setDraft(writer: SessionWriter, form: string, text: string | null): void {
  const { [form]: before, ...others } = writer.session.drafts
  if (before === (text ?? undefined)) return
  writer.set({ drafts: text === null ? others : { ...others, [form]: text } })
}

/** Adds an action 1 ms after the cursor. If the page follows a live cluster in real time, sends it there instead. */
function act(writer: SessionWriter, action: Omit<Action, 'atMs'>, name: BranchName): readonly ParseIssue[] {
  const { send } = liveStore.getState()
  if (send && isAtPresent(writer.session)) {
    send(action)
    return []
  }
  const { cursor } = writer.session
  return edit(writer, withActionAfter(currentBranch(writer.session).document, action, cursor.at), name)
}

export function makeIntents(writer: SessionWriter) {
  return {
    openDocument: openDocument.bind(null, writer),
    act: act.bind(null, writer),
    edit: edit.bind(null, writer),
    editFrom: editFrom.bind(null, writer),
    branchHere: branchHere.bind(null, writer),
    undo: () => undoOrRedoOneStep(writer, 'undo'),
    redo: () => undoOrRedoOneStep(writer, 'redo'),
    extendRun: () => extendEndedRun(writer),
    switchBranch: (id: string) => switchBranch(writer, id),
    renameBranch: (id: string, name: string) => writer.setBranch(id, { name, isNamed: true, made: undefined }),
    translateBranches: translateBranches.bind(null, writer),
    closeBranch: (id: string) => closeBranch(writer, id, /* reopened by */ 'undo'),
    setMarkers: (markers: readonly Marker[]) => writer.setBranch(writer.session.current, { markers }),
    setDraft: setDraft.bind(null, writer),

    seek: (cursor: Cursor) => seek(writer, cursor),
    stopReplaying: () => stopReplaying(writer),
    setPlaying: (playing: boolean) => writer.set({ playing, playUntil: null }),
    /** Plays up to a record and stops there. */
    playUntil: (ordinal: number) => writer.set({ playing: true, playUntil: ordinal }),
    setSpeed: (speed: number) => writer.set({ speed: Math.min(MAX_SPEED, Math.max(MIN_SPEED, speed)) }),
    setView: setView.bind(null, writer),
    select: (selection: Selection | null) => writer.set({ selection }),
    setLang: (lang: Lang) => writer.set({ lang, settings: { ...writer.session.settings, lang } }),
    setSettings: (change: Partial<Settings>) => writer.set({ settings: { ...writer.session.settings, ...change } }),
    notify: (notice: Omit<Notice, 'n'>) => writer.notify(notice),
    dismiss: (n: number) => writer.set({ notices: writer.session.notices.filter((notice) => notice.n !== n) }),
  }
}
