/** Commands for teaching: handout, presentation, the lesson editor. */
import type { App } from '#store/app.ts'
import { type Command, defineCommands } from '#store/commands/command.ts'
import { showsFlow } from '#store/session/flow.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch } from '#store/session/session.ts'

const loadEditor = () => import('./authoring/editorOpening.ts')

function canEdit({ store, panels }: App): boolean {
  const { branchIds, embed } = store.getState()
  return branchIds.length > 0 && !embed && !panels.getState().presenting
}

function togglePresentation({ store, panels, intents }: App): void {
  const { presenting } = panels.getState()
  if (!showsFlow(store.getState())) intents.setPlaying(false)
  panels.setState({ presenting: !presenting, dialog: null, menu: null })
  const { fullscreenElement, documentElement } = document
  // If the browser refuses full screen, the presentation stays in the window.
  if (presenting && fullscreenElement) void document.exitFullscreen().catch(() => undefined)
  else if (!presenting) void enterFullScreen(documentElement).catch(() => undefined)
}

/** With the lock, Escape reaches the page and closes only the topmost thing. Holding it still leaves full screen. */
async function enterFullScreen(element: HTMLElement): Promise<void> {
  const { keyboard } = navigator as { readonly keyboard?: { readonly lock: (keys: string[]) => Promise<void> } }
  await element.requestFullscreen()
  await keyboard?.lock(['Escape'])
}

export const LEARN_COMMANDS: readonly Command[] = defineCommands('page', {
  handout: { run: ({ panels }) => openDialog(panels, 'handout', panels.getState().lesson?.id ?? null) },
  present: { run: togglePresentation },
  // The lesson editor has replaced a "storyboard" of "moments", which old saved runs still have as `frames`. The next
  // three commands keep their old ids, because users' keyboard shortcuts are stored under them.
  presentMoments: {
    when: ({ panels, store }) =>
      panels.getState().editor === 'writing' || Boolean(currentBranch(store.getState())?.frames?.length),
    run: (app) => {
      // Browsers grant full screen only right after a click or a key.
      togglePresentation(app)
      void loadEditor().then((it) => it.presentDraft(app))
    },
  },
  storyboard: {
    when: canEdit,
    run: (app) =>
      void loadEditor().then((it) =>
        app.panels.getState().editor === 'writing' ? it.closeEditor(app) : it.openLessonEditor(app),
      ),
  },
  addMoment: {
    keys: ['A'],
    when: (app) => canEdit(app) && app.panels.getState().editor !== 'preview',
    run: (app) => void loadEditor().then((it) => it.requestNewPart(app)),
  },
  editLesson: {
    when: (app) => canEdit(app) && app.panels.getState().lesson !== null,
    run: (app) => void loadEditor().then((it) => it.editPlayingLesson(app)),
  },
})
