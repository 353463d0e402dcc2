/** State of the panels around the diagram: the open dialog, the side panels, the search, the lesson. */
import type { Cursor } from '#derive/view.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { createStore, type StoreApi } from 'zustand/vanilla'

/** Dialogs that commands, buttons and tests can open. */
export type DialogName =
  | 'submit'
  | 'newApp'
  | 'logs'
  | 'palette'
  | 'help'
  | 'share'
  | 'shareLesson'
  | 'settings'
  | 'learn'
  | 'scale'
  | 'why'
  | 'branchName'
  | 'editor'
  | 'gallery'
  | 'deliver'
  | 'handout'
  | 'until'
  | 'markers'
  | 'find'
  | 'operate'
  | 'runs'
  | 'timelineKey'
  | 'timelineTable'
  | 'plan'
  | 'decide'

export const SHEET_TABS = ['apps', 'cluster', 'details'] as const
export type SheetTab = (typeof SHEET_TABS)[number]

export interface OpenPanels {
  /** `about`: the dialog's argument, such as the message to deliver. */
  readonly dialog: { readonly name: DialogName; readonly about: string | null } | null
  /** The bottom sheet, which holds the side panels on narrow screens. */
  readonly sheet: { readonly tab: SheetTab; readonly size: 'closed' | 'low' | 'high' }
  readonly find: { readonly open: boolean; readonly text: string }
  /** Position of the open context menu (of a lane, a message or the faults), or null. */
  readonly menu: ContextMenuState | null
  /** The lesson that is playing, and the index of its part (page) on the screen. */
  readonly lesson: Lesson | null
  readonly part: number
  /** The panels that the lesson's current part opens or closes; null if it does not set them. */
  readonly lessonPanels: Readonly<Record<'order' | 'apps' | 'cluster' | 'timeline', boolean>> | null
  /** Whether the run is being simulated up to the current part. */
  readonly isSeekingPart: boolean
  readonly answer: ChosenAnswer | null
  /** Presentation mode: only the diagram and its caption, in large type; each key press plays one step. */
  readonly presenting: boolean
  /** The mode of the lesson editor, or null while it is closed. A preview shows the player instead of the editor. */
  readonly editor: 'writing' | 'preview' | null
  /** Whether the editor is about to add a part at the cursor. */
  readonly isNewPartRequested: boolean
  /** Whether the form for a new app is to take the focus as soon as it is shown. */
  readonly isFormFocusRequested: boolean
  /** Whether the user holds the timeline slider. */
  readonly scrubbing: boolean
}

/** The learner's answer to the question of a lesson's part. */
export interface ChosenAnswer {
  readonly index: number
  /** Where the question was asked, if the answer has moved the run on. */
  readonly from: { readonly branch: string; readonly cursor: Cursor } | null
  /** Where the run shows the answer's outcome; null until that is simulated. */
  readonly stop: Cursor | null
}

export interface ContextMenuState {
  readonly what:
    | { readonly kind: 'lane'; readonly id: string }
    | { readonly kind: 'message'; readonly ordinal: number }
    | { readonly kind: 'faults' }
  /** Client coordinates, px. */
  readonly x: number
  readonly y: number
}

export type OpenPanelsStore = StoreApi<OpenPanels>

/** `sheet`: initial size of the bottom sheet; a small screen starts with it closed. */
export function makeOpenPanels(sheet: 'closed' | 'low'): OpenPanelsStore {
  return createStore<OpenPanels>(() => ({
    dialog: null,
    sheet: { tab: 'apps', size: sheet },
    find: { open: false, text: '' },
    menu: null,
    lesson: null,
    part: 0,
    lessonPanels: null,
    isSeekingPart: false,
    answer: null,
    presenting: false,
    editor: null,
    isNewPartRequested: false,
    isFormFocusRequested: false,
    scrubbing: false,
  }))
}

export function openDialog(panels: OpenPanelsStore, name: DialogName, about: string | null = null): void {
  panels.setState({ dialog: { name, about }, menu: null })
}

export function closeDialog(panels: OpenPanelsStore): void {
  panels.setState({ dialog: null })
}
