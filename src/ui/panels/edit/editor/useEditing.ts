/** State of the edited text: valid text runs immediately, invalid text is kept as a draft. */
import '#model/errors/reporting.ts'
import { translatedError } from '#content/locales/errorText.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import { type Dispatch, type SetStateAction, useEffect, useRef, useState } from 'react'
import { branchNameFromKey } from '../../../acting/branchName.ts'
import { useApp, useBranch, useSession, useWords } from '../../../widgets/context.ts'
import { readScenarioCached } from './readScenarioCached.ts'

/** Pause in typing, ms, after which the scenario runs again. */
const DEBOUNCE_MS = 250

export interface Editing {
  readonly text: string
  readonly issues: readonly ParseIssue[]
  /** The parsed document, or null while the text has errors. */
  readonly document: ScenarioDocument | null
  readonly write: (text: string) => void
  /** Restores the text of the current scenario. */
  readonly discard: () => void
  /** Replaces the document. Returns the reason if it is invalid; then nothing changes. */
  readonly change: (document: ScenarioDocument) => string | null
}

/** Returns a function that delays its latest argument until a pause; it runs immediately if the editor closes. */
function useDeferredWork(): (work: (() => void) | null) => void {
  const pendingWork = useRef<(() => void) | null>(null)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  const flush = useRef((): void => {
    clearTimeout(timer.current)
    const work = pendingWork.current
    pendingWork.current = null
    work?.()
  })
  useEffect(() => {
    const finish = flush.current
    return () => finish()
  }, [])
  return (next) => {
    clearTimeout(timer.current)
    pendingWork.current = next
    if (next) timer.current = setTimeout(flush.current, DEBOUNCE_MS)
  }
}

/** Returns a function that simulates an edited document. Later edits may reuse the branch of the previous one. */
function useRun(
  branchDocument: ScenarioDocument,
  draftKey: string,
  setText: Dispatch<SetStateAction<string>>,
): (document: ScenarioDocument) => void {
  const { intents, store } = useApp()
  const words = useWords()
  const lastDocument = useRef(branchDocument)
  const editorBranch = useRef<string | null>(null)
  useEffect(() => {
    if (branchDocument === lastDocument.current) return
    lastDocument.current = branchDocument
    // The text follows changes from outside, such as an action, undo or another branch. An invalid text is kept.
    setText((before) => (readScenarioCached(before).ok ? printScenario(branchDocument, 2) : before))
  }, [branchDocument, setText])
  return (document) => {
    lastDocument.current = document
    if (intents.edit(document, branchNameFromKey(words, 'editor.branch'), editorBranch.current).length > 0) return
    editorBranch.current = store.getState().current
    intents.setDraft(draftKey, null)
  }
}

export function useEditing(): Editing {
  const { intents, store } = useApp()
  const words = useWords()
  const branchDocument = useBranch((branch) => branch.document)
  const draftKey = `editor ${useSession((session) => session.current)}`
  const { drafts } = store.getState()
  // Earlier releases had a second dialog for the text, with its own draft.
  const [text, setText] = useState(() => drafts[draftKey] ?? drafts['scenario'] ?? printScenario(branchDocument, 2))
  const read = readScenarioCached(text)
  const run = useRun(branchDocument, draftKey, setText)
  const defer = useDeferredWork()

  const write = (next: string): void => {
    setText(next)
    // Stored until it runs, so that an invalid text, or one interrupted by a reload, is restored when the editor opens.
    intents.setDraft(draftKey, next)
    intents.setDraft('scenario', null)
    const parsed = readScenarioCached(next)
    defer(parsed.ok ? () => run(parsed.value.document) : null)
  }
  return {
    text,
    issues: read.ok ? [] : read.error,
    document: read.ok ? read.value.document : null,
    write,
    discard: () => {
      defer(null)
      intents.setDraft('scenario', null)
      intents.setDraft(draftKey, null)
      setText(printScenario(branchDocument, 2))
    },
    change: (document) => {
      const parsed = readScenario(document)
      if (!parsed.ok) return parsed.error.map((issue) => `${issue.path}: ${translatedError(words, issue)}`).join('; ')
      write(printScenario(document, 2))
      return null
    },
  }
}
