/** Keyboard shortcuts of the page: runs the command of a key, unless the focused element uses the key itself. */
import type { App } from '#store/app.ts'
import type { Command } from '#store/commands/command.ts'
import { commandForChords, sequencePrefixOf } from '#store/commands/commands.ts'
import { comparisonStore } from '#store/compare/comparing.ts'
import { chordsOf, isSingleKey } from '#store/commands/keys.ts'
import { isReading } from '#store/links/arrival.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { useState } from 'react'
import { useApp } from '../widgets/context.ts'
import { useListener } from '../widgets/useListener.ts'

const TEXT_FIELDS = 'input:not([type=radio], [type=checkbox]), textarea, select, [contenteditable=true], .cm-editor'
/** Elements that use all keys, for example letters to find an entry. */
const USES_ALL_KEYS = '[role=menu], [role=menuitem], [role=menuitemradio], [role=dialog], [popover][data-wide]'
/** Elements that use arrows, Home and End. Flow's list of rows leaves them to the page's commands. */
const USES_ARROWS = '[role=tab], [type=radio], [role=listbox]:not([data-picture])'
const PRESSABLE = 'button, a[href], summary, input, [role=button]'
const SELECTION_COMMANDS = new Set(['selectNext', 'selectPrevious', 'effect', 'cause', 'deliver', 'faults'])
/** On the reader's page the other keys scroll, and the other commands need the lab. */
const READER_COMMANDS = new Set(['step', 'back'])
const ROW_COMMANDS = new Set(['selectNext', 'selectPrevious', 'escape'])
const MOVE_KEYS = new Set(['ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight', 'Home', 'End', 'PageUp', 'PageDown'])

/** Whether the focused element uses the key itself. */
function isHandledByElement(target: Element, event: KeyboardEvent): boolean {
  const hasCtrlOrMeta = event.ctrlKey || event.metaKey
  // A text field keeps plain typing, and Ctrl+Z for its own undo.
  if (target.matches(TEXT_FIELDS)) return !hasCtrlOrMeta || event.key.toLowerCase() === 'z'
  if (target.closest(USES_ALL_KEYS)) return event.key !== 'F1' && !hasCtrlOrMeta
  if ((event.key === ' ' || event.key === 'Enter') && target.closest(PRESSABLE)) return true
  return MOVE_KEYS.has(event.key) && target.closest(USES_ARROWS) !== null
}

function worksOnReaderPage({ id }: Command, target: Element): boolean {
  return READER_COMMANDS.has(id) || (ROW_COMMANDS.has(id) && target.closest('[data-drawing]') !== null)
}

/** Represents the Enter key in the buffered text. */
const ENTER = '\n'

/** While the palette or the search is loading, appends the key to its initial text. Returns whether it did. */
function bufferTypeAhead({ panels }: App, event: KeyboardEvent): boolean {
  const { dialog, find } = panels.getState()
  const isPalette = dialog?.name === 'palette'
  const key = event.key === 'Enter' && isPalette ? ENTER : event.key
  if (key.length !== 1 || event.ctrlKey || event.metaKey || event.altKey) return false
  const isSearchLoading = find.open && !document.querySelector('search')
  // A loaded palette takes its keys itself, so they never get here. `about` is its initial query.
  if (isPalette) panels.setState({ dialog: { ...dialog, about: (dialog.about ?? '') + key } })
  else if (isSearchLoading) panels.setState({ find: { open: true, text: find.text + key } })
  return isPalette || isSearchLoading
}

/** In comparison mode, commands for the selection act on the focused side. */
function targetApp(app: App, { id }: Command): App {
  return SELECTION_COMMANDS.has(id) ? (comparisonStore.getState().appWithSelection?.() ?? app) : app
}

/** Maximum time between the two keys of a sequence. */
const SEQUENCE_TIMEOUT_MS = 1500
/** The chords (key combinations) that a modifier key produces when it is pressed alone. */
const LONE_MODIFIERS = new Set(['Shift+Shift', 'Mod+Control', 'Mod+Meta'])

/** Recognizes sequences of two keys such as `g 1`; a second key that completes no sequence counts as a single key. */
class KeySequence {
  private firstPress: { readonly key: string; readonly timeMs: number } | null = null

  commandFor(app: App, chords: readonly string[], timeMs: number): Command | 'awaitsSecondKey' | null {
    if (chords.some((chord) => LONE_MODIFIERS.has(chord))) return null
    const { firstPress } = this
    this.firstPress = null
    const isSecondKey = firstPress !== null && timeMs - firstPress.timeMs < SEQUENCE_TIMEOUT_MS
    const sequences = isSecondKey ? chords.map((chord) => `${firstPress.key} ${chord}`) : []
    const completed = commandForChords(app, sequences)
    if (completed) return completed
    const key = sequencePrefixOf(app, chords)
    if (key === null) return commandForChords(app, chords)
    this.firstPress = { key, timeMs }
    return 'awaitsSecondKey'
  }
}

export function useKeys(): void {
  const app = useApp()
  const [sequence] = useState(() => new KeySequence())
  useListener(document, 'keydown', (event) => {
    if (event.defaultPrevented || event.isComposing) return
    const target = event.target instanceof Element ? event.target : document.body
    if (isHandledByElement(target, event)) return
    if (bufferTypeAhead(app, event)) return event.preventDefault()
    const chords = chordsOf(event)
    const command = sequence.commandFor(app, chords, event.timeStamp)
    if (!command) return
    const hasDialog = app.panels.getState().dialog !== null
    if (command === 'awaitsSecondKey') return hasDialog ? undefined : event.preventDefault()
    if (isReading(app.store.getState()) && !worksOnReaderPage(command, target)) return
    if (hasDialog) {
      // An open dialog handles Esc itself; a dialog that is still loading is cancelled here.
      if (command.id === 'escape' && !document.querySelector('[role=dialog]')) closeDialog(app.panels)
      if (command.id === 'escape' || chords.some(isSingleKey)) return // Plain keys are off behind a dialog.
    }
    // Esc keeps its default action, because the browser uses it to close its own layers.
    if (command.id !== 'escape') event.preventDefault()
    const commandApp = targetApp(app, command)
    if (command.when?.(commandApp) ?? true) command.run(commandApp)
  })
}
