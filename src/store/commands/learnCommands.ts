/** Commands for learning and teaching: tour, questions, presentation. */
import type { App } from '../app.ts'
import type { Command } from './command.ts'
import { learningOf } from '../learning/learning.ts'
import { openDialog } from '../session/openPanels.ts'
import { currentBranch, type SavedFrame } from '../session/session.ts'

/** Storyboard frames of the current branch. */
function framesOf({ store }: App): readonly SavedFrame[] {
  const session = store.getState()
  return session.order.length === 0 ? [] : (currentBranch(session).frames ?? [])
}

/** Toggles presentation mode, in full screen if the browser supports it. */
function present({ panels, intents }: App, showsMoments: boolean): void {
  const { presenting } = panels.getState()
  intents.setPlaying(false)
  panels.setState({ presenting: !presenting, showsMoments, dialog: null, menu: null, tour: null })
  const { fullscreenElement, documentElement } = document
  // If the browser refuses full screen, the presentation stays in the window.
  if (presenting && fullscreenElement) void document.exitFullscreen().catch(() => undefined)
  else if (!presenting) void documentElement.requestFullscreen?.().catch(() => undefined)
}

export const LEARN_COMMANDS: readonly Command[] = [
  {
    id: 'tour',
    name: 'command.tour',
    group: 'page',
    keys: [],
    run: ({ panels, intents }) => {
      intents.setPlaying(false)
      intents.setSettings({ invited: true })
      // The tour explains the detailed diagram; the Overview has its caption and its key.
      intents.setView({ figure: 'sequence' })
      panels.setState({ tour: 0, dialog: null })
    },
  },
  {
    id: 'predict',
    name: 'command.predict',
    group: 'page',
    keys: [],
    run: (app) => learningOf(app).setState(({ predicting }) => ({ predicting: !predicting })),
  },
  {
    id: 'handout',
    name: 'command.handout',
    group: 'page',
    keys: [],
    run: ({ panels }) => openDialog(panels, 'handout', panels.getState().lesson?.id ?? null),
  },
  {
    id: 'present',
    name: 'command.present',
    group: 'page',
    keys: [],
    run: (app) => present(app, false),
  },
  {
    id: 'presentMoments',
    name: 'command.presentMoments',
    group: 'page',
    keys: [],
    when: (app) => framesOf(app).length > 0,
    run: (app) => present(app, true),
  },
  {
    id: 'storyboard',
    name: 'command.storyboard',
    group: 'page',
    keys: [],
    run: ({ panels }) =>
      panels.setState(({ storyboard }) => ({ storyboard: { open: !storyboard.open, adds: false }, dialog: null })),
  },
  {
    id: 'addMoment',
    name: 'command.addMoment',
    group: 'page',
    keys: ['A'],
    when: ({ store }) => store.getState().order.length > 0,
    run: ({ panels }) => panels.setState({ storyboard: { open: true, adds: true }, dialog: null }),
  },
]
