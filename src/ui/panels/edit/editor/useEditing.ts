/** State of the edited text: valid text runs immediately, invalid text is kept as a draft. */
import { translatedError } from '#content/locales/errorText.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { useEffect, useRef, useState } from 'react'
import { branchNameFromKey } from '../../../acting/branchName.ts'
import { useApp, useBranch, useSession, useWords } from '../../../widgets/context.ts'
import { createDebouncer } from './debouncer.ts'
import { readScenarioCached } from './readScenarioCached.ts'

/** Pause in typing, ms, after which the scenario runs again. */
const DEBOUNCE_MS = 250
/** The key under which earlier releases stored the draft. It is still read, and removed at the first edit. */
const LEGACY_DRAFT = 'scenario'

export type Editing = ReturnType<typeof useEditing>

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
    lastDocument.current = branchDocument
    debouncer.cancel()
    setText((before) => (readScenarioCached(before).ok ? printScenario(branchDocument, 2) : before))
  }, [branchDocument, debouncer])

  // The branch (variant of the scenario) that the last edit ran in. Passing it avoids a new branch for each edit.
  const editorBranch = useRef<string | null>(null)
  const simulate = (document: ScenarioDocument): void => {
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
      setText(printScenario(branchDocument, 2))
    },
    /** Replaces the document. Returns the reason if it is invalid; then nothing changes. */
    change: (document: ScenarioDocument): string | null => {
      const parsed = readScenario(document)
      if (!parsed.ok) return parsed.error.map((issue) => `${issue.path}: ${translatedError(words, issue)}`).join('; ')
      write(printScenario(document, 2))
      return null
    },
  }
}
