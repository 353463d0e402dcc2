/**
 * State of the edited text: valid text runs immediately, invalid text is kept as a draft. A draft is stored with the
 * text that it began with (its base), so that it can be merged with whatever the user has done since.
 */
import { sameJson } from '#base/json.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { isLive } from '#store/live/live.ts'
import { rebaseDraft } from '#store/session/rebaseDraft.ts'
import { currentBranch } from '#store/session/session.ts'
import { editInNewBranch } from '#store/session/userEdits.ts'
import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { branchNameFromKey } from '../../../acting/branchName.ts'
import { useApp, useBranch, useSession, useWords } from '../../../widgets/context.ts'
import { createDebouncer } from './debouncer.ts'
import { readScenarioCached } from './readScenarioCached.ts'
import { refusalText } from './refusalText.ts'

/** Pause in typing, ms, after which the scenario runs again. */
const DEBOUNCE_MS = 250
/** The key under which earlier releases stored the draft. It is still read, and removed at the first edit. */
const LEGACY_DRAFT = 'scenario'

export type Editing = ReturnType<typeof useEditing>

const differsOnlyInEnd = (a: ScenarioDocument, b: ScenarioDocument): boolean =>
  sameJson({ ...a, untilMs: 0 }, { ...b, untilMs: 0 })

/** The editor's text and its base. Earlier releases stored a draft without a base. */
function useScenarioDraft(branchDocument: ScenarioDocument) {
  const { intents, store } = useApp()
  const draftKey = `editor ${useSession((session) => session.current)}`
  const baseKey = `base of ${draftKey}`
  const [initial] = useState(() => {
    const { drafts } = store.getState()
    const stored = drafts[draftKey] ?? drafts[LEGACY_DRAFT]
    const text = stored ?? printScenario(branchDocument, 2)
    return { text, base: stored === undefined ? text : drafts[baseKey] }
  })
  const [text, setText] = useState(initial.text)
  const base = useRef(initial.base)
  const save = (next: string | null): void => {
    intents.setDraft(draftKey, next)
    intents.setDraft(baseKey, next === null ? null : (base.current ?? null))
    intents.setDraft(LEGACY_DRAFT, null)
  }
  return {
    text,
    rebase: (written: ScenarioDocument) => rebaseDraft(base.current, written, currentBranch(store.getState()).document),
    /** Stored until it runs, so that an invalid text, or one interrupted by a reload, is restored when the editor opens. */
    type: (next: string): void => {
      setText(next)
      save(next)
    },
    /** False after a switch to another branch or run, whose own draft must stay. */
    isStored: (): boolean => store.getState().drafts[draftKey] === text,
    /** Ends the draft, and makes `document` the base of the next one. */
    settle: (document: ScenarioDocument, { keepsText = false, clearsDraft = true } = {}): void => {
      base.current = printScenario(document, 2)
      if (!keepsText) setText(base.current)
      if (clearsDraft) save(null)
    },
  }
}

export function useEditing() {
  const { intents, store, opener } = useApp()
  const words = useWords()
  const branchDocument = useBranch((branch) => branch.document)
  const { text, rebase, type, isStored, settle } = useScenarioDraft(branchDocument)
  const parsedText = readScenarioCached(text)
  const [debouncer] = useState(() => createDebouncer(DEBOUNCE_MS))
  useEffect(() => () => debouncer.flush(), [debouncer])

  // A change from outside (an action, undo, another branch) replaces a valid text and cancels its pending run.
  const lastDocument = useRef(branchDocument)
  const replaceValidText = useEffectEvent(() => parsedText.ok && settle(branchDocument, { clearsDraft: isStored() }))
  useEffect(() => {
    if (branchDocument === lastDocument.current) return
    // A live cluster's document grows every second, which must not interrupt typing.
    const hasGrown = () => debouncer.isPending() || differsOnlyInEnd(branchDocument, lastDocument.current)
    if (isLive(store.getState()) && hasGrown()) return
    lastDocument.current = branchDocument
    debouncer.cancel()
    replaceValidText()
  }, [branchDocument, debouncer, store])

  // The branch (variant of the scenario) that the last edit ran in. Passing it avoids a new branch for each edit.
  const editorBranch = useRef<string | null>(null)
  const simulate = (written: ScenarioDocument): void => {
    const merged = rebase(written)
    const document = merged ?? written
    const name = branchNameFromKey(words, 'editor.branch')
    lastDocument.current = document
    // A draft that conflicts with newer work gets its own branch.
    if (!(merged ? intents.edit(merged, name, editorBranch.current) : editInNewBranch(opener.writer, written, name)))
      return
    editorBranch.current = store.getState().current
    settle(document, { keepsText: document === written })
  }
  const write = (next: string): void => {
    type(next)
    const parsed = readScenarioCached(next)
    if (parsed.ok) debouncer.defer(() => simulate(parsed.value.document))
    else debouncer.cancel()
  }
  return {
    text,
    issues: parsedText.ok ? [] : parsedText.error,
    /** Null while the text has errors. */
    document: parsedText.ok ? parsedText.value.document : null,
    write,
    /** Restores the text of the current scenario. */
    discard: () => {
      debouncer.cancel()
      lastDocument.current = branchDocument
      settle(branchDocument)
    },
    /** Replaces the document. If it is invalid, changes nothing, calls `onRefused` and returns false. */
    change: (document: ScenarioDocument, onRefused: (reason: string) => void): boolean => {
      const parsed = readScenario(document)
      if (parsed.ok) write(printScenario(document, 2))
      else onRefused(refusalText(words, document, parsed.error))
      return parsed.ok
    },
  }
}
