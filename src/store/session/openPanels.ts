/** State of the panels around the diagram: the open dialog, the side panels, the search, and a guided lesson. */
import type { Cursor } from '#facts/settings/view.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { GivenAnswers } from '#model/lesson/givenAnswers.ts'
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
  | 'qrCode'
  | 'settings'
  | 'learn'
  | 'scale'
  | 'why'
  | 'branchName'
  | 'editor'
  | 'deliver' // Changes when a message arrives.
  | 'handout'
  | 'until' // Runs until a condition holds.
  | 'markers'
  | 'find'
  | 'operate'
  | 'editAction'
  | 'runs'
  | 'timelineKey'
  | 'timelineTable'
  | 'plan'
  | 'premise'
  | 'decide'

/** The tabs below the cluster. */
export const COLUMN_TABS = ['machines', 'shares', 'timing'] as const
export type ColumnTab = (typeof COLUMN_TABS)[number]

export const SHEET_TABS = ['apps', 'cluster', ...COLUMN_TABS, 'details'] as const
export type SheetTab = (typeof SHEET_TABS)[number]

export interface OpenPanels {
  /** `about`: the dialog's argument, such as the message to deliver. An app's id comes with its `framework`. */
  readonly dialog: { readonly name: DialogName; readonly about: string | null; readonly framework?: string } | null
  /** Null until a tab is chosen in this run; `columnTabOf` gives the one that is shown. */
  readonly columnTab: ColumnTab | null
  /** The bottom sheet, which holds the side panels on narrow screens. */
  readonly sheet: { readonly tab: SheetTab; readonly size: 'closed' | 'low' | 'high' }
  readonly find: { readonly open: boolean; readonly text: string }
  /** The open context menu: for a lane of the diagram, a message, a rack or zone, or with the faults to inject. */
  readonly menu: ContextMenuState | null
  /** The lesson that is playing, and the index of its part (page) on the screen. */
  readonly lesson: Lesson | null
  readonly part: number
  /** The panels that the current part opens or closes (`order` shows the DRF order); null if it does not set them. */
  readonly lessonPanels: Readonly<Record<'order' | 'cluster' | 'timeline' | 'isTaskInCluster', boolean>> | null
  /** Whether the simulation has yet to reach the moment that the current part is about. */
  readonly isSeekingPart: boolean
  readonly answer: ChosenAnswer | null
  readonly givenAnswers: GivenAnswers
  /** Whether the lesson's closing page is shown. `part` is then the last part. */
  readonly isAtEnding: boolean
  /** Whether a lesson in Flow goes on by itself, after the time to read each part. */
  readonly isAutoplaying: boolean
  /** Whether the lesson waits for an action. An embedded page then has the controls that it otherwise leaves out. */
  readonly isTaskOpen: boolean
  /** Presentation mode: only the diagram and its caption, in large type; each key press plays one step. */
  readonly presenting: boolean
  /** The mode of the lesson editor, or null while it is closed. A preview shows the player instead of the editor. */
  readonly editor: 'writing' | 'preview' | null
  /** Whether the editor is about to add a part at the playback position (cursor). */
  readonly isNewPartRequested: boolean
  /** Whether the form for a new app is to take the focus as soon as it is shown. */
  readonly isFormFocusRequested: boolean
  /** Whether the user holds the timeline slider. */
  readonly scrubbing: boolean
}

/** The learner's answer to the question of a lesson's part. */
export interface ChosenAnswer {
  /** Index of the chosen option. */
  readonly index: number
  /** The scenario variant (branch) and playback position of the question; null if answering did not leave them. */
  readonly from: { readonly branch: string; readonly cursor: Cursor } | null
  /** The playback position that shows the answer's outcome; null until that is simulated. */
  readonly stop: Cursor | null
}

export interface ContextMenuState {
  readonly what:
    | { readonly kind: 'lane'; readonly id: string }
    | { readonly kind: 'message'; readonly ordinal: number }
    | { readonly kind: 'place'; readonly zone: string | null; readonly rack: string | null }
    | { readonly kind: 'faults' }
  /** Client coordinates, px. */
  readonly x: number
  readonly y: number
}

export type OpenPanelsStore = StoreApi<OpenPanels>

/** A small screen starts with the bottom sheet closed. */
export function makeOpenPanels(sheetSize: 'closed' | 'low'): OpenPanelsStore {
  return createStore<OpenPanels>(() => ({
    dialog: null,
    columnTab: null,
    sheet: { tab: 'apps', size: sheetSize },
    find: { open: false, text: '' },
    menu: null,
    lesson: null,
    part: 0,
    lessonPanels: null,
    isSeekingPart: false,
    answer: null,
    givenAnswers: {},
    isAtEnding: false,
    isAutoplaying: false,
    isTaskOpen: false,
    presenting: false,
    editor: null,
    isNewPartRequested: false,
    isFormFocusRequested: false,
    scrubbing: false,
  }))
}

export function openDialog(
  panels: OpenPanelsStore,
  name: DialogName,
  about: string | null = null,
  framework?: string,
): void {
  panels.setState({ dialog: { name, about, ...(framework && { framework }) }, menu: null })
}

export function closeDialog(panels: OpenPanelsStore): void {
  panels.setState({ dialog: null })
}
