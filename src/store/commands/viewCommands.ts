/**
 * Commands that change how a run is shown, or open the page's dialogs. The user runs a command by one of its `keys` or
 * from the command palette, while its `when` is true. `intents` has the operations that change the page's `store`.
 * The commands' ids cannot change, because users' key bindings are stored under them.
 */
import { documentText } from '#content/locales/documentText.ts'
import { LANGS } from '#content/locales/languages.ts'
import { type Dialect, DIALECTS } from '#facts/settings/view.ts'
import type { App } from '../app.ts'
import { type Command, defineCommands, dialogOpener } from './command.ts'
import { closeComparison, comparisonStore } from '../compare/comparing.ts'
import { isSingleRun } from './compareCommands.ts'
import { LANE_COMMANDS, showsSequenceDiagram } from './laneCommands.ts'
import { isLocalAddress, readPublicAddress, sharedAddress } from '../links/publicAddress.ts'
import { introOf, sharedLinkOf } from '../links/sharedLink.ts'
import { isPlayingToResult, pauseAtComingResult } from '../playback/resultForSharing.ts'
import { markShared } from '../session/title.ts'
import { isRedacted } from '../links/writeLink.ts'
import { copyPending } from '../session/clipboard.ts'
import { showsFlow } from '../session/flow.ts'
import { shownBox } from '../session/openBox.ts'
import { chooseTab, type Level, levelOf } from '../session/level.ts'
import { closeDialog, openDialog } from '../session/openPanels.ts'
import { openWhatIf, closeWhatIf } from '../session/openWhatIf.ts'
import { openDockTab } from '../session/dock.ts'
import { showColumnTab, togglePanel } from '../session/sidePanels.ts'
import { waitForRecords } from '../session/waitForRecords.ts'
import { lessonForSharedLink } from '../links/playingLesson.ts'

export const THEMES = ['system', 'light', 'dark'] as const

/** The diagram's level of detail ranges from a summary of the run to every message. */
const OVERVIEW_LEVEL = 0
const MOST_DETAILED_LEVEL = 3
const currentLevel = ({ store }: App): Level => levelOf(store.getState())

export const VIEW_COMMANDS: readonly Command[] = [
  ...defineCommands('view', {
    deeper: {
      keys: ['P'],
      when: (app) => currentLevel(app) < MOST_DETAILED_LEVEL,
      run: (app) => chooseTab(app, (currentLevel(app) + 1) as Level),
    },
    shallower: {
      keys: ['p'],
      when: (app) => currentLevel(app) > OVERVIEW_LEVEL,
      run: (app) => chooseTab(app, (currentLevel(app) - 1) as Level),
    },
    nextView: {
      keys: ['v'],
      when: isSingleRun,
      run: (app) => chooseTab(app, showsFlow(app.store.getState()) ? OVERVIEW_LEVEL : 'flow'),
    },
    dialect: {
      when: (app) => currentLevel(app) > OVERVIEW_LEVEL,
      run: (app) => chooseDialect(app, nextOf(DIALECTS, app.store.getState().view.dialect)),
    },
  }),
  ...LANE_COMMANDS,
  ...defineCommands('view', {
    showLanes: {
      when: (app) => showsSequenceDiagram(app) && app.store.getState().view.hidden.length > 0,
      run: ({ intents }) => intents.setView({ hidden: [] }),
    },
    inspector: { keys: ['i'], run: (app) => togglePanel(app, 'inspector') },
    capacity: { when: isSingleRun, run: (app) => togglePanel(app, 'capacity') },
    shares: { when: isSingleRun, run: (app) => showColumnTab(app, 'shares', 'high') },
    whatIf: { when: isSingleRun, run: (app) => openWhatIf(app) },
    search: { keys: ['/'], run: openMessageSearch },
  }),
  ...defineCommands('page', {
    theme: {
      run: ({ intents, store }) => intents.setSettings({ theme: nextOf(THEMES, store.getState().settings.theme) }),
    },
    language: { run: ({ intents, store }) => intents.setLang(nextOf(LANGS, store.getState().lang)) },
    palette: { keys: ['Mod+k', 'F1'], run: dialogOpener('palette') },
    help: { keys: ['?'], run: dialogOpener('help') },
    learn: { run: dialogOpener('learn') },
    settings: { run: dialogOpener('settings') },
    share: { keys: ['y'], run: dialogOpener('share') },
    copyLink: { keys: ['Y'], run: (app) => void copyLink(app) },
    qrCode: { run: dialogOpener('qrCode') },
    editor: { run: dialogOpener('editor') },
    gallery: { run: ({ panels }) => openDialog(panels, 'learn', 'challenges') },
    logs: { run: dialogOpener('logs') },
    runs: { run: dialogOpener('runs') },
    find: { keys: ['R'], run: dialogOpener('find') }, // Searches many seeds for a run that meets a condition.
    escape: { keys: ['Escape'], run: closeTopmost },
  }),
]

/** Sets and saves how messages are named: as in DC/OS' diagram of a task launch, the driver API or the HTTP API. */
export function chooseDialect({ intents }: App, dialect: Dialect): void {
  intents.setView({ dialect })
  intents.setSettings({ dialect })
}

/** The element after `value`; the first one after the last. */
function nextOf<T>(list: readonly T[], value: T): T {
  return list[(list.indexOf(value) + 1) % list.length] as T
}

/** The link to the current moment of the run; null if it is too large. */
async function currentLink(app: App, pageUrl: string) {
  const { store, panels, opener } = app
  if (isPlayingToResult(app)) await pauseAtComingResult(app)
  // Just after an edit or a new branch, the link would lack its moment.
  await waitForRecords(opener.writer, { ordinal: store.getState().cursor.ordinal })
  const [session, openPanels] = [store.getState(), panels.getState()]
  const lesson = lessonForSharedLink(openPanels)
  const fragment = await sharedLinkOf(session, openPanels)
  if (fragment === null) return null
  const intro = introOf(session, openPanels)
  const title = intro.title ?? documentText(openPanels.lesson?.title, session.lang)
  const url = `${pageUrl}${fragment}`
  return { url, title, intro, session, isRedacted: isRedacted(session, lesson) }
}

async function copyLink(app: App): Promise<void> {
  const { intents } = app
  const pageUrl = sharedAddress(readPublicAddress(app.opener.storage), globalThis.location)
  if (pageUrl === null) return dialogOpener('share')(app)
  const pending = currentLink(app, pageUrl)
  const [link, isCopied] = await Promise.all([pending, copyPending(pending, { isLink: true })])
  if (!link) return intents.notify({ key: 'notice.noRoom', params: {}, tone: 'warning' })
  if (!isCopied) return intents.notify({ key: 'notice.notCopied', params: {}, tone: 'warning' })
  markShared(app.opener.writer, link.intro, link.session)
  // The notices say if secrets were left out of the link, and if its address is a local one.
  const key = link.isRedacted ? 'notice.copiedRedacted' : 'notice.copied'
  intents.notify({ key, params: {}, tone: 'info' })
  if (isLocalAddress(pageUrl)) intents.notify({ key: 'notice.copiedLocal', params: {}, tone: 'info' })
}

function openMessageSearch({ panels }: App): void {
  panels.setState(({ find }) => ({ find: { ...find, open: true } }))
}

/** Closes the topmost dialog, menu, search or popover; else clears a selection; else ends a comparison or closes a chart. */
function closeTopmost(app: App): void {
  const { panels, intents, store } = app
  const { dialog, menu, find: messageSearch } = panels.getState()
  const { selection: comparisonSelection } = comparisonStore.getState()
  const { agent, task } = app.highlight.getState()
  if (dialog) closeDialog(panels)
  else if (menu) panels.setState({ menu: null })
  else if (messageSearch.open) panels.setState({ find: { open: false, text: '' } })
  else if (comparisonSelection) comparisonStore.setState({ selection: null })
  else if (shownBox(store.getState())) intents.openBox(null)
  else if (store.getState().selection?.kind === 'whatIf') closeWhatIf(app)
  else if (store.getState().selection) intents.select(null)
  else if (agent !== null || task !== null) app.highlight.clear()
  else if (store.getState().comparedWith !== null) closeComparison(app)
  else openDockTab(null)
}
