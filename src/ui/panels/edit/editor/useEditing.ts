/** State of the edited text: valid text runs immediately, invalid text is kept as a draft. */
import '#model/errors/reporting.ts' // Loads the texts of the parser's errors.
import { translatedError } from '#content/locales/errorText.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { useEffect, useRef, useState } from 'react'
import { branchNameFromKey } from '../../../acting/branchName.ts'
import { useApp, useBranch, useSession, useWords } from '../../../widgets/context.ts'
import { readScenarioCached } from './readScenarioCached.ts'

/** Pause in typing, ms, after which the scenario runs again. */
const DEBOUNCE_MS = 250

export type Editing = ReturnType<typeof useEditing>

/** Runs the latest deferred work after a pause, or at once on `flush`. */
export function createDebouncer(pauseMs: number) {
  let pendingWork: (() => void) | null = null
  let timer: ReturnType<typeof setTimeout> | undefined
  const cancel = (): void => {
    clearTimeout(timer)
    pendingWork = null
  }
  const flush = (): void => {
    const work = pendingWork
    cancel()
    work?.()
  }
  const defer = (work: () => void): void => {
    cancel()
    pendingWork = work
    timer = setTimeout(flush, pauseMs)
  }
  return { defer, flush, cancel, isPending: () => pendingWork !== null }
}

export function useEditing() {
  const { intents, store } = useApp()
  const words = useWords()
  const branchDocument = useBranch((branch) => branch.document)
  const draftKey = `editor ${useSession((session) => session.current)}`
  const { drafts } = store.getState()
  // Earlier releases had a second dialog for the text, with its own draft.
  const [text, setText] = useState(() => drafts[draftKey] ?? drafts['scenario'] ?? printScenario(branchDocument, 2))
  const read = readScenarioCached(text)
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

  // Later edits may reuse the branch of the previous one.
  const editorBranch = useRef<string | null>(null)
  const run = (document: ScenarioDocument): void => {
    lastDocument.current = document
    const issues = intents.edit(document, branchNameFromKey(words, 'editor.branch'), editorBranch.current)
    if (issues.length > 0) return
    editorBranch.current = store.getState().current
    intents.setDraft(draftKey, null)
  }
  const write = (next: string): void => {
    setText(next)
    // Stored until it runs, so that an invalid text, or one interrupted by a reload, is restored when the editor opens.
    intents.setDraft(draftKey, next)
    intents.setDraft('scenario', null)
    const parsed = readScenarioCached(next)
    if (parsed.ok) debouncer.defer(() => run(parsed.value.document))
    else debouncer.cancel()
  }
  return {
    text,
    issues: read.ok ? [] : read.error,
    /** Null while the text has errors. */
    document: read.ok ? read.value.document : null,
    write,
    /** Restores the text of the current scenario. */
    discard: () => {
      debouncer.cancel()
      intents.setDraft('scenario', null)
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
