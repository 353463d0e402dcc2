/** Commands for the view and the page. A lane is a component's column in the sequence diagram; a hop is an arrow. */
import { LANGS } from '#content/locales/languages.ts'
import type { Lane } from '#derive/diagram/types.ts'
import { type Dialect, DIALECTS } from '#derive/view.ts'
import type { App } from '../app.ts'
import { type Command, defineCommands, dialogOpener } from './command.ts'
import { compareWith, comparisonStore } from '../compare/comparing.ts'
import { isSingleRun } from './compareCommands.ts'
import { preferredFigure } from '../links/preferredView.ts'
import { copyText } from '../session/clipboard.ts'
import { chooseLevel, type Level, levelOf } from '../session/level.ts'
import { closeDialog } from '../session/openPanels.ts'
import { diagramModuleIfLoaded } from '../session/diagramCode.ts'
import { togglePanel } from '../session/sidePanels.ts'

/** Number of the newest rows in which the commands for a lane look for its messages. */
const RECENT_ROWS = 300
export const THEMES = ['system', 'light', 'dark'] as const

/** Sets and saves how messages are named: as in the DC/OS figure, the driver API or the HTTP API. */
export function chooseDialect({ intents }: App, dialect: Dialect): void {
  intents.setView({ dialect })
  intents.setSettings({ dialect })
}

/** The element after `value`; the first one after the last. */
function nextOf<T>(list: readonly T[], value: T): T {
  return list[(list.indexOf(value) + 1) % list.length] as T
}

const isDetailed = ({ store }: App): boolean => store.getState().view.figure === 'sequence'

/** The levels of the diagram with the least and the most detail. */
const OVERVIEW_LEVEL = 0
const WIRE_LEVEL = 3
const currentLevel = ({ store }: App): Level => levelOf(store.getState())

/** The lanes of the open chapter (episode of the run), except those in `hidden`. */
function lanesOf({ store }: App, hidden: readonly string[] = []): readonly Lane[] {
  return diagramModuleIfLoaded()?.rowsOfOpenChapter(store.getState(), { hidden })?.lanes ?? []
}

function toggleLane(app: App, laneIndex: number): void {
  const id = lanesOf(app)[laneIndex]?.id
  const { hidden } = app.store.getState().view
  if (id !== undefined)
    app.intents.setView({ hidden: hidden.includes(id) ? hidden.filter((other) => other !== id) : [...hidden, id] })
}

/** Hides the lanes that exchange no message with a lane, or shows all again. */
function soloLane(app: App, laneIndex: number): void {
  const session = app.store.getState()
  const chapter = diagramModuleIfLoaded()?.rowsOfOpenChapter(session, { hidden: [] })
  const id = chapter?.lanes[laneIndex]?.id
  if (!chapter || id === undefined) return
  const hops = chapter.slice(Math.max(0, chapter.count - RECENT_ROWS), chapter.count).flatMap((row) => row.hops)
  const partners = new Set(hops.flatMap(({ from, to }) => (from === id || to === id ? [from, to] : [])))
  const others = chapter.lanes.map((lane) => lane.id).filter((other) => other !== id && !partners.has(other))
  const isSoloAlready = others.join() === session.view.hidden.join()
  app.intents.setView({ hidden: isSoloAlready ? [] : others })
}

/** Selects the newest row of a lane; the diagram scrolls to the selection. */
function goToLane({ store, intents }: App, laneIndex: number): void {
  const chapter = diagramModuleIfLoaded()?.rowsOfOpenChapter(store.getState())
  const lane = chapter?.lanes[laneIndex]
  if (!chapter || !lane) return
  const rows = chapter.slice(Math.max(0, chapter.count - RECENT_ROWS), chapter.count)
  const row = rows.findLast(({ hops }) => hops.some(({ from, to }) => from === lane.id || to === lane.id))
  const ordinal = row?.records[0]
  intents.select(
    ordinal === undefined ? { kind: 'component', id: lane.component ?? lane.id } : { kind: 'record', ordinal },
  )
}

/** Copies a link to the current moment and shows a notice. */
async function copyLink({ store, intents, panels, opener }: App): Promise<void> {
  const [{ isRedacted, linkOf }, { lessonForSharedLink }, { isLocalAddress, readPublicAddress, sharedAddress }] =
    await Promise.all([
      import('../links/writeLink.ts'),
      import('../links/playingLesson.ts'),
      import('../links/publicAddress.ts'),
    ])
  const lesson = lessonForSharedLink(panels.getState())
  const session = store.getState()
  const fragment = await linkOf(session, lesson)
  const pageUrl = sharedAddress(readPublicAddress(opener.storage), globalThis.location)
  const copied = fragment !== null && (await copyText(`${pageUrl}${fragment}`))
  const copiedNotice = isRedacted(session, lesson) ? 'notice.copiedRedacted' : 'notice.copied'
  intents.notify({ key: copied ? copiedNotice : 'notice.notCopied', params: {}, tone: copied ? 'info' : 'warning' })
  if (copied && isLocalAddress(pageUrl)) intents.notify({ key: 'notice.copiedLocal', params: {}, tone: 'info' })
}

/** Closes the topmost dialog, menu or search; else clears the selection; else ends the comparison. */
function closeTopmost({ panels, intents, store }: App): void {
  const { dialog, menu, find } = panels.getState()
  if (dialog) closeDialog(panels)
  else if (menu) panels.setState({ menu: null })
  else if (find.open) panels.setState({ find: { open: false, text: '' } })
  else if (comparisonStore.getState().selection) comparisonStore.setState({ selection: null })
  else if (store.getState().selection) intents.select(null)
  else if (comparisonStore.getState().with !== null) compareWith(null)
}

/** Commands for each of the lanes 1 to 9; `prefix` stands before the digit in their keys. */
const LANE_COMMAND_TEMPLATES = [
  { id: 'lane', group: 'view', prefix: '', run: toggleLane },
  { id: 'solo', group: 'view', prefix: 'Shift+', run: soloLane },
  { id: 'goLane', group: 'select', prefix: 'g ', run: goToLane },
] as const

const LANE_COMMANDS: readonly Command[] = Array.from({ length: 9 }, (_, laneIndex) =>
  LANE_COMMAND_TEMPLATES.map(({ id, group, prefix, run }): Command => ({
    id: `${id}${laneIndex + 1}`,
    name: `command.${id}`,
    lane: laneIndex + 1,
    group,
    keys: [`${prefix}code:Digit${laneIndex + 1}`],
    // `goLane` numbers only the visible lanes; the other commands count hidden ones too.
    when: (app) =>
      isDetailed(app) && laneIndex < lanesOf(app, id === 'goLane' ? app.store.getState().view.hidden : []).length,
    run: (app) => run(app, laneIndex),
  })),
).flat()

export const VIEW_COMMANDS: readonly Command[] = [
  ...defineCommands('view', {
    deeper: {
      keys: ['P'],
      when: (app) => currentLevel(app) < WIRE_LEVEL,
      run: (app) => chooseLevel(app, (currentLevel(app) + 1) as Level),
    },
    shallower: {
      keys: ['p'],
      when: (app) => currentLevel(app) > OVERVIEW_LEVEL,
      run: (app) => chooseLevel(app, (currentLevel(app) - 1) as Level),
    },
    nextView: {
      keys: ['v'], // Switches between the architecture diagram (`concept`) and the user's usual one.
      when: isSingleRun,
      run: ({ intents, store, opener }) => {
        const { view, embed } = store.getState()
        intents.setView({ figure: view.figure === 'concept' ? preferredFigure(opener.storage, embed) : 'concept' })
      },
    },
    dialect: {
      when: (app) => currentLevel(app) > OVERVIEW_LEVEL,
      run: (app) => chooseDialect(app, nextOf(DIALECTS, app.store.getState().view.dialect)),
    },
  }),
  ...LANE_COMMANDS,
  ...defineCommands('view', {
    showLanes: {
      when: (app) => isDetailed(app) && app.store.getState().view.hidden.length > 0,
      run: ({ intents }) => intents.setView({ hidden: [] }),
    },
    inspector: { keys: ['i'], run: (app) => togglePanel(app, 'inspector') },
    capacity: { when: isSingleRun, run: (app) => togglePanel(app, 'capacity') },
    shares: { when: isSingleRun, run: (app) => togglePanel(app, 'shares') },
    search: { keys: ['/'], run: ({ panels }) => panels.setState((s) => ({ find: { ...s.find, open: true } })) },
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
    editor: { run: dialogOpener('editor') },
    gallery: { run: dialogOpener('gallery') },
    logs: { run: dialogOpener('logs') },
    runs: { run: dialogOpener('runs') },
    find: { keys: ['R'], run: dialogOpener('find') },
    escape: { keys: ['Escape'], run: closeTopmost },
  }),
]
