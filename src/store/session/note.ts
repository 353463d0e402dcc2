/**
 * The note that Share sends with a link. It is about one moment of one run, so it is stored among the drafts of forms
 * under the hash of the scenario and the record's ordinal: `shareNote 90210 37`. Undo brings it back with its scenario.
 */
import { getOrAdd } from '#base/collections.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { documentHash } from '../persistence/documentHash.ts'
import type { Workspace } from '../persistence/workspace.ts'
import { shownCursor } from '../playback/selectedRow.ts'
import type { Intents } from './intents.ts'
import { currentBranch, type Session } from './session.ts'

const RUN_KEYS = new WeakMap<ScenarioDocument, string>()

/** The key of a note for all moments, as early releases had it. Playback may extend a run, which stays the same run. */
const runKey = (document: ScenarioDocument): string =>
  getOrAdd(RUN_KEYS, document, () => `shareNote ${documentHash({ ...document, untilMs: 0 })}`)

const noteKey = (session: Session): string =>
  `${runKey(currentBranch(session).document)} ${shownCursor(session).ordinal}`

export function noteOf(session: Session): string {
  return session.drafts[noteKey(session)] ?? session.drafts[runKey(currentBranch(session).document)] ?? ''
}

export function setNote(intents: Intents, session: Session, note: string): void {
  intents.setDraft(noteKey(session), note || null)
  intents.setDraft(runKey(currentBranch(session).document), null)
}

/** The drafts of `original` for its redacted copy, whose scenario has another hash. */
export function draftsForCopy(original: Session, copy: Session): Session['drafts'] {
  return { ...original.drafts, [noteKey(copy)]: noteOf(original) }
}

/** Earlier releases stored a note under its branch, `shareNote b0 37`, or for the whole workspace, `shareNote`. */
export function withMigratedNotes({ drafts, branches, closed = [], current }: Workspace): Session['drafts'] {
  const all = [...branches, ...closed.map(({ branch }) => branch)]
  const migrate = (key: string): string => {
    const [isLegacy, id = current, ordinal = ''] = /^shareNote(?: (b\d+)( -?\d+))?$/.exec(key) ?? []
    const branch = all.find((one) => one.id === id)
    return isLegacy && branch ? runKey(branch.document) + ordinal : key
  }
  return Object.fromEntries(Object.entries(drafts).map(([key, text]) => [migrate(key), text]))
}
