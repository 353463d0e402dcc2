/** The code editor: JSON with completion from the schema, and errors marked in the text. */
import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete'
import { json } from '@codemirror/lang-json'
import { defaultHighlightStyle, HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { lintGutter, setDiagnostics, type Diagnostic } from '@codemirror/lint'
import { Annotation, EditorState } from '@codemirror/state'
import { basicSetup, EditorView } from 'codemirror'
import type { ParseIssue } from '#model/scenario/types.ts'
import { parseOrUndefined } from '#base/json.ts'
import { jsonPositionAt, rangeOfJsonPointer } from './jsonPlaces.ts'
import { readScenarioCached } from './readScenarioCached.ts'
import { keyProposals, valueProposals } from './schemaAt.ts'
import { createDebouncer } from './debouncer.ts'

/** Longer texts are parsed only when the user pauses, so that typing stays fast. */
const LONG_TEXT_CHARS = 100_000
const DEBOUNCE_MS = 300
const MAX_DETAIL_CHARS = 40
const MAX_MARKED_ERRORS = 100
/** Marks the changes that `setText` makes, which are not reported back through `onText`. */
const NOT_BY_USER = Annotation.define<boolean>()

/** Replaces CodeMirror's syntax colours with the plain text colour, so that every theme keeps its contrast. */
const HIGHLIGHT_STYLE = HighlightStyle.define(
  defaultHighlightStyle.specs.map(({ tag }) => ({ tag, color: 'var(--text-1)' })),
)

const THEME = EditorView.theme({
  '&': { height: '100%', backgroundColor: 'var(--canvas)', color: 'var(--text-1)', font: 'var(--text-payload)' },
  '.cm-scroller': { font: 'var(--text-payload)', overflow: 'auto' },
  '.cm-gutters': { backgroundColor: 'var(--panel)', color: 'var(--text-3)', border: 'none' },
  '.cm-content': { caretColor: 'var(--text-1)' },
  '.cm-cursor': { borderLeftColor: 'var(--text-1)' },
  '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'transparent' },
  '.cm-tooltip': { backgroundColor: 'var(--panel)', color: 'var(--text-1)', border: '1px solid var(--line)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]': {
    backgroundColor: 'var(--text-1)',
    color: 'var(--panel)',
  },
})

/** Completions depend on other values, such as `kind`. As half-typed text does not parse, uses the last valid JSON. */
function completionSource(text: string) {
  let lastValidJson = parseOrUndefined(text)
  return ({ state, pos, explicit }: CompletionContext): CompletionResult | null => {
    const position = jsonPositionAt(state, pos)
    if (!position || (!explicit && position.from === pos)) return null
    lastValidJson = parseOrUndefined(state.doc.toString()) ?? lastValidJson
    const proposals =
      position.what === 'key'
        ? keyProposals(position.path, position.existingKeys, lastValidJson)
        : valueProposals(position.path, lastValidJson)
    if (proposals.length === 0) return null
    const isQuoted = state.sliceDoc(position.from, position.from + 1) === '"'
    const options = proposals.map(({ label, text: apply, detail, info }) => ({
      apply,
      detail: detail.slice(0, MAX_DETAIL_CHARS),
      ...(info === '' ? {} : { info }),
      ...(isQuoted ? { label: `"${label}"`, displayLabel: label } : { label }),
    }))
    return { from: position.from, to: position.to, options }
  }
}

/** Errors with their ranges in the text. A text that is not valid JSON has one error, at its start. */
function diagnosticsOf(state: EditorState, issueText: Callbacks['issueText']): Diagnostic[] {
  const parsed = readScenarioCached(state.doc.toString())
  return (parsed.ok ? [] : parsed.error.slice(0, MAX_MARKED_ERRORS)).map((issue) => ({
    ...rangeOfJsonPointer(state, issue.path),
    severity: 'error',
    message: `${issue.path}: ${issueText(issue)}`,
  }))
}

export type CodeView = ReturnType<typeof createCodeEditor>

interface Callbacks {
  /** Called when the user changes the text; for long texts after a pause, and before the editor or the page closes. */
  readonly onText: (text: string) => void
  readonly issueText: (issue: ParseIssue) => string
}

export function createCodeEditor(parent: HTMLElement, text: string, label: string, { onText, issueText }: Callbacks) {
  const debouncer = createDebouncer(DEBOUNCE_MS)
  const markErrors = (): void => view.dispatch(setDiagnostics(view.state, diagnosticsOf(view.state, issueText)))
  const reportText = (): void => {
    onText(view.state.doc.toString())
    markErrors()
  }
  const changeListener = EditorView.updateListener.of(({ docChanged, transactions, state: { doc } }) => {
    if (!docChanged) return
    const isUserEdit = !transactions.some((transaction) => transaction.annotation(NOT_BY_USER))
    if (isUserEdit && doc.length > LONG_TEXT_CHARS) return debouncer.defer(reportText)
    debouncer.cancel()
    queueMicrotask(markErrors) // After CodeMirror has finished this update.
    if (isUserEdit) onText(doc.toString())
  })
  const view: EditorView = new EditorView({
    parent,
    doc: text,
    extensions: [
      basicSetup,
      json(),
      syntaxHighlighting(HIGHLIGHT_STYLE),
      lintGutter(),
      autocompletion({ override: [completionSource(text)] }),
      EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
      EditorView.lineWrapping,
      changeListener,
      THEME,
    ],
  })

  markErrors()
  // `capture` runs this before the listener that saves the session, so that the last change is saved too.
  window.addEventListener('pagehide', debouncer.flush, { capture: true })
  const setText = (next: string): void => {
    // The user is typing: the pending text takes precedence.
    if (debouncer.isPending() || next === view.state.doc.toString()) return
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: next }, annotations: NOT_BY_USER.of(true) })
  }
  /** Reports a pending change and removes the editor. */
  const close = (): void => {
    debouncer.flush()
    window.removeEventListener('pagehide', debouncer.flush, { capture: true })
    view.destroy()
  }
  return { setText, close }
}
