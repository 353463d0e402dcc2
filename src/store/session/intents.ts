/**
 * Intents are the operations by which the user interface changes the session, the page's central state.
 *
 * A session has branches. Each is a variant of the scenario: its JSON (the document) and the trace that a web worker
 * simulates from it. The cursor is the user's position in that trace, and an ordinal is the index of a trace record.
 */
import type { ViewOptions } from '#facts/settings/view.ts'
import type { Action } from '#model/scenario/types.ts'
import type { BranchName } from './branchName.ts'
import { type LeaveOutLater, makeLeaveOutLater } from './laterActions.ts'
import type { OpenPanelsStore } from './openPanels.ts'
import type { OnRefused } from './refusal.ts'
import type { SessionWriter } from './sessionWriter.ts'
import { extendEndedRun, openDocument, switchBranch } from './branches.ts'
import { currentBranch, cursorAtRecord } from './session.ts'
import type { Cursor, Lang, Marker, Notice, OpenBox, Selection } from './session.ts'
import { closeBranch, undoOrRedoOneStep } from './undo.ts'
import { withActionAfter, applyAction, branchHere, edit, editFrom } from './userEdits.ts'
import { isAtPresent, liveStore } from '../live/live.ts'
import { startingFromCursor, type Target, targetAhead, targetOf } from '../playback/target.ts'
import type { Settings } from '../persistence/settings.ts'
import { compareWith } from '../compare/comparing.ts'

export type Intents = ReturnType<typeof makeIntents>

export const MIN_SPEED = 1 / 16
export const MAX_SPEED = 16

export function makeIntents(writer: SessionWriter, panels: OpenPanelsStore) {
  const leaveOutLater = makeLeaveOutLater(panels)
  return {
    openDocument: openDocument.bind(null, writer),

    // These four edit the scenario, and return false if it refuses (`refusal.ts`). An edit that would overwrite what
    // the user has watched goes into a new branch. `edit` takes effect at the cursor, `editFrom` at a given time.
    // After `act` and `applyAction`, that branch lacks the user's later actions.
    act: act.bind(null, writer, leaveOutLater),
    applyAction: applyAction.bind(null, writer, leaveOutLater),
    edit: edit.bind(null, writer),
    editFrom: editFrom.bind(null, writer),
    leaveOutLater,

    /** Copies the current branch at the cursor into a new one. */
    branchHere: branchHere.bind(null, writer),
    undo: () => undoOrRedoOneStep(writer, 'undo'),
    redo: () => undoOrRedoOneStep(writer, 'redo'),
    extendRun: () => extendEndedRun(writer),
    switchBranch: (id: string) => switchBranch(writer, id),
    /** Shows another branch beside the current one, or with null no longer. */
    compareWith: (id: string | null) => compareWith(writer, id),
    /** Sets a name that the user typed (`isNamed`), and forgets how the previous name was generated (`made`). */
    renameBranch: (id: string, name: string) => writer.setBranch(id, { name, isNamed: true, made: undefined }),
    translateBranches: translateBranches.bind(null, writer),
    /** Closes a branch so that Undo reopens it. */
    closeBranch: (id: string) => closeBranch(writer, id, 'undo'),
    setMarkers: (markers: readonly Marker[]) => writer.setBranch(writer.session.current, { markers }),
    setDraft: setDraft.bind(null, writer),

    seek: (cursor: Cursor) => seek(writer, cursor),
    stopReplaying: () => stopWaiting(writer),
    setPlaying: (playing: boolean) => setPlaying(writer, playing),
    /** Gives the branch a new target, and plays. */
    playTo: (target: Omit<Target, 'from'> | null) => playTo(writer, target),
    /** A step of several rows, up to a record. A pause forgets it. */
    playUntil: (ordinal: number) => writer.set({ playing: true, playUntil: ordinal }),
    setSpeed: (speed: number) => writer.set({ speed: Math.min(MAX_SPEED, Math.max(MIN_SPEED, speed)) }),
    setView: setView.bind(null, writer),
    select: (selection: Selection | null) => writer.set({ selection }),
    openBox: (openBox: OpenBox | null) => writer.set({ openBox }),
    setLang: (lang: Lang) => writer.set({ lang, settings: { ...writer.session.settings, lang } }),
    setSettings: (change: Partial<Settings>) => writer.set({ settings: { ...writer.session.settings, ...change } }),
    /** Shows a short message. It gets a serial number `n`, by which `dismiss` removes it. */
    notify: (notice: Omit<Notice, 'n'>) => writer.notify(notice),
    dismiss: (n: number) => writer.set({ notices: writer.session.notices.filter((notice) => notice.n !== n) }),
  }
}

/** Each step pauses first, so a pause that changes nothing must not notify the panels. */
function setPlaying(writer: SessionWriter, playing: boolean): void {
  const { session } = writer
  if (session.playing === playing && session.playUntil === null) return
  if (playing && targetOf(session)) playTo(writer, targetAhead(session))
  else writer.set({ playing, playUntil: null })
}

function playTo(writer: SessionWriter, target: Omit<Target, 'from'> | null): void {
  const { session } = writer
  const branch = { ...currentBranch(session), target: target && startingFromCursor(session, target) }
  writer.set({ playing: true, playUntil: null, branches: { ...session.branches, [branch.id]: branch } })
}

function seek(writer: SessionWriter, cursor: Cursor): void {
  const { branches } = writer.session
  const branch = currentBranch(writer.session)
  const isFurthestSeen = cursor.ordinal > branch.seen
  const updated = isFurthestSeen ? { ...branches, [branch.id]: { ...branch, seen: cursor.ordinal } } : branches
  writer.set({ cursor, branches: updated })
  writer.lookAhead.update() // Keeps the worker simulating ahead of the cursor.
}

/** Gives up waiting for the moment of a link or a jump, and shows the newest record. */
function stopWaiting(writer: SessionWriter): void {
  writer.releaseReplay()
  const { trace, simulatedUntilMs } = currentBranch(writer.session)
  writer.lifetimes.beginJump()
  seek(writer, cursorAtRecord(trace, trace.ordinalAt(simulatedUntilMs)))
}

/**
 * Choosing a depth (level of detail) switches the kind of diagram (`figure`) from the Overview to the detailed one.
 * Choosing either leaves Flow.
 */
function setView(writer: SessionWriter, change: Partial<ViewOptions>): void {
  const { view } = writer.session
  const figure = view.figure === 'overview' && change.depth !== undefined ? 'sequence' : view.figure
  const leavesFlow = view.isFlow && (change.figure ?? change.depth) !== undefined
  writer.set({ view: { ...view, figure, ...(leavesFlow && { isFlow: false }), ...change } })
}

/**
 * Stores the branches' names, given by id, in a new language. A name that the user typed stays. Only a generated name
 * has `made`, which tells from what and in which language it was generated.
 */
function translateBranches(writer: SessionWriter, names: Readonly<Record<string, string>>, lang: Lang): void {
  for (const [id, name] of Object.entries(names)) {
    const made = writer.session.branches[id]?.made
    if (made && name !== '') writer.setBranch(id, { name, made: { ...made, lang } })
  }
}

/** Stores the unsubmitted text of a form. Null removes it. */
function setDraft(writer: SessionWriter, form: string, text: string | null): void {
  const { [form]: before = null, ...others } = writer.session.drafts
  if (before === text) return
  writer.set({ drafts: text === null ? others : { ...others, [form]: text } })
}

export interface ActOptions {
  /** How long the action's consequences may take to begin. */
  readonly delayMs?: number
  readonly onRefused?: OnRefused | undefined
  /** Gets the time at which a live cluster has performed the action. */
  readonly onPerformed?: (atMs: number) => void
}

/**
 * Adds an action, such as crashing an agent, to the scenario 1 ms after the cursor. If the page follows a live cluster
 * in real time, sends the action to that cluster instead.
 */
function act(
  writer: SessionWriter,
  leaveOutLater: LeaveOutLater,
  action: Omit<Action, 'atMs'>,
  newBranchName: BranchName,
  { delayMs, onRefused, onPerformed }: ActOptions = {},
): boolean {
  const { send } = liveStore.getState()
  if (send && isAtPresent(writer.session)) return send([action], onPerformed)
  const { cursor } = writer.session
  const document = withActionAfter(currentBranch(writer.session).document, action, cursor.at, delayMs)
  return applyAction(writer, leaveOutLater, document, newBranchName, { onRefused })
}
