/** State of the edited text: valid text runs immediately, invalid text is kept as a draft. */
import { sameJson } from '#base/json.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { isLive } from '#store/live/live.ts'
import { currentBranch } from '#store/session/session.ts'
import { useEffect, useRef, useState } from 'react'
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

export function useEditing() {
  const { intents, store } = useApp()
  const words = useWords()
  const branchDocument = useBranch((branch) => branch.document)
  const draftKey = `editor ${useSession((session) => session.current)}`
  const { drafts } = store.getState()
  const [text, setText] = useState(() => drafts[draftKey] ?? drafts[LEGACY_DRAFT] ?? printScenario(branchDocument, 2))
  const parsedText = readScenarioCached(text)
  const [debouncer] = useState(() => createDebouncer(DEBOUNCE_MS))
  useEffect(() => () => debouncer.flush(), [debouncer])

  // A change from outside (an action, undo, another branch) replaces a valid text and cancels its pending run.
  const lastDocument = useRef(branchDocument)
  useEffect(() => {
    if (branchDocument === lastDocument.current) return
    // A live cluster's document grows every second, which must not interrupt typing.
    const hasGrown = () => debouncer.isPending() || differsOnlyInEnd(branchDocument, lastDocument.current)
    if (isLive(store.getState()) && hasGrown()) return
    lastDocument.current = branchDocument
    debouncer.cancel()
    setText((before) => (readScenarioCached(before).ok ? printScenario(branchDocument, 2) : before))
  }, [branchDocument, debouncer, store])

  // The branch (variant of the scenario) that the last edit ran in. Passing it avoids a new branch for each edit.
  const editorBranch = useRef<string | null>(null)
  const simulate = (written: ScenarioDocument): void => {
    const session = store.getState()
    const hasOutdatedEnd = isLive(session) && written.untilMs === lastDocument.current.untilMs
    const document = hasOutdatedEnd ? { ...written, untilMs: currentBranch(session).scenario.untilMs } : written
    if (hasOutdatedEnd) setText(printScenario(document, 2))
    lastDocument.current = document
    if (!intents.edit(document, branchNameFromKey(words, 'editor.branch'), editorBranch.current)) return
    editorBranch.current = store.getState().current
    intents.setDraft(draftKey, null)
  }
  const write = (next: string): void => {
    setText(next)
    // Stored until it runs, so that an invalid text, or one interrupted by a reload, is restored when the editor opens.
    intents.setDraft(draftKey, next)
    intents.setDraft(LEGACY_DRAFT, null)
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
      intents.setDraft(LEGACY_DRAFT, null)
      intents.setDraft(draftKey, null)
      lastDocument.current = branchDocument
      setText(printScenario(branchDocument, 2))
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
