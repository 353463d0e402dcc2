/** State of the edited text: valid text runs immediately, invalid text is kept as a draft. */
import '#model/errors/reporting.ts' // Loads the texts of the parser's errors.
import { translatedError } from '#content/locales/errorText.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import { useEffect, useRef, useState } from 'react'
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

/** Runs the latest deferred work after a pause, or at once on `flush`. */
function createDebouncer() {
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
    timer = setTimeout(flush, DEBOUNCE_MS)
  }
  return { defer, flush, cancel }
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
  const [debouncer] = useState(createDebouncer)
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
    document: read.ok ? read.value.document : null,
    write,
    discard: () => {
      debouncer.cancel()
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
