/** Commands that change the view: zoom, depth, lanes, panels. */
import { LANGS } from '#content/locales/languages.ts'
import { DENSITIES, DIALECTS, TIME_SCALES, type ViewOptions } from '#derive/view.ts'
import type { App } from '../app.ts'
import { type Command, inGroup, opens } from './command.ts'
import { compareWith, comparing } from '../compare/comparing.ts'
import { isSingleRun } from './compareCommands.ts'
import { modelOf } from './playCommands.ts'
import { preferredFigure } from '../links/preferredView.ts'
import { copyText } from '../session/clipboard.ts'
import { chooseLevel, type Level, levelOf } from '../session/level.ts'
import { closeDialog } from '../session/openPanels.ts'
import { togglePanel } from '../session/sidePanels.ts'

const ZOOM_STEP = 1.25
export const THEMES = ['system', 'light', 'dark'] as const

/** Changes the view, and keeps the change for later visits. */
export function keepView({ intents }: App, change: Pick<ViewOptions, 'dialect'> | Pick<ViewOptions, 'density'>): void {
  intents.setView(change)
  intents.setSettings(change)
}

/** The element after `value`; the first one after the last. */
function nextOf<T>(list: readonly T[], value: T): T {
  return list[(list.indexOf(value) + 1) % list.length] as T
}

const isDrawn = ({ playback }: App): boolean => playback.lens !== null

/** Whether a detailed diagram is shown, alone or in a comparison. */
const isDetailed = ({ store }: App): boolean =>
  store.getState().view.figure === 'sequence' || comparing.getState().with !== null

const levelNow = ({ store }: App): Level => levelOf(store.getState())

function lanesOf({ store }: App): readonly { readonly id: string; readonly hidden: boolean }[] {
  return modelOf(store.getState()).lanes.lanes
}

function toggleLane(app: App, n: number): void {
  const lane = lanesOf(app)[n]
  if (!lane) return
  const { hidden } = app.store.getState().view
  const without = hidden.filter((id) => id !== lane.id)
  app.intents.setView({ hidden: lane.hidden ? without : [...hidden, lane.id] })
}

function soloLane(app: App, n: number): void {
  const lanes = lanesOf(app)
  const lane = lanes[n]
  if (!lane) return
  const others = lanes.filter(({ id }) => id !== lane.id).map(({ id }) => id)
  const alone = !lane.hidden && lanes.every((other) => other.hidden === (other.id !== lane.id))
  app.intents.setView({ hidden: alone ? [] : others })
}

/** Selects the last message of a lane before the cursor; the diagram scrolls to the selection. */
function goToLane({ store, intents }: App, n: number): void {
  const session = store.getState()
  const { lanes, marks, trace } = modelOf(session)
  const lane = lanes.lanes[n]
  if (!lane) return
  for (let k = marks.ord.lastAtMost(session.cursor.ordinal); k > 0; k -= 1) {
    const sent = marks.message.at(k)
    const ends = sent < 0 ? [] : [trace.from[sent] as number, trace.to[sent] as number]
    if (ends.some((end) => lanes.laneOfNumber(trace, end) === lane))
      return intents.select({ kind: 'record', ordinal: sent })
  }
  intents.select({ kind: 'component', id: lane.component ?? lane.id })
}

/** Copies a link to the current moment and shows a notice. */
async function copyLink({ store, intents, panels, opener }: App): Promise<void> {
  const [{ isRedacted, linkOf }, { playingLesson }, { isLocalAddress, readPublicAddress, sharedAddress }] =
    await Promise.all([
      import('../links/writeLink.ts'),
      import('../links/playingLesson.ts'),
      import('../links/publicAddress.ts'),
    ])
  const lesson = playingLesson(panels.getState())
  const session = store.getState()
  const fragment = await linkOf(session, lesson)
  const page = sharedAddress(readPublicAddress(opener.storage), globalThis.location)
  const copied = fragment !== null && (await copyText(`${page}${fragment}`))
  const done = isRedacted(session, lesson) ? 'notice.copiedRedacted' : 'notice.copied'
  intents.notify({ key: copied ? done : 'notice.notCopied', params: {}, tone: copied ? 'info' : 'warning' })
  if (copied && isLocalAddress(page)) intents.notify({ key: 'notice.copiedLocal', params: {}, tone: 'info' })
}

/** Closes the topmost dialog, menu or search; else clears the selection; else ends the comparison. */
function escape({ panels, intents, store }: App): void {
  const { dialog, menu, find } = panels.getState()
  if (dialog) closeDialog(panels)
  else if (menu) panels.setState({ menu: null })
  else if (find.open) panels.setState({ find: { open: false, text: '' } })
  else if (comparing.getState().selection) comparing.setState({ selection: null })
  else if (store.getState().selection) intents.select(null)
  else if (comparing.getState().with !== null) compareWith(null)
}

/** Commands for each of the lanes 1 to 9; `prefix` stands before the digit in their keys. */
const PER_LANE = [
  { id: 'lane', group: 'view', prefix: '', run: toggleLane },
  { id: 'solo', group: 'view', prefix: 'Shift+', run: soloLane },
  { id: 'goLane', group: 'select', prefix: 'g ', run: goToLane },
] as const

const LANES: readonly Command[] = Array.from({ length: 9 }, (_, n) =>
  PER_LANE.map(({ id, group, prefix, run }): Command => ({
    id: `${id}${n + 1}`,
    name: `command.${id}`,
    lane: n + 1,
    group,
    keys: [`${prefix}code:Digit${n + 1}`],
    when: (app) => isDetailed(app) && n < lanesOf(app).filter(({ hidden }) => !hidden || id !== 'goLane').length,
    run: (app) => run(app, n),
  })),
).flat()

export const VIEW_COMMANDS: readonly Command[] = [
  ...inGroup('view', {
    deeper: {
      keys: ['P'],
      when: (app) => levelNow(app) < 3,
      run: (app) => chooseLevel(app, (levelNow(app) + 1) as Level),
    },
    shallower: {
      keys: ['p'],
      when: (app) => levelNow(app) > 0,
      run: (app) => chooseLevel(app, (levelNow(app) - 1) as Level),
    },
    timeScale: {
      keys: ['t'],
      when: isDetailed,
      run: ({ intents, store }) => intents.setView({ scale: nextOf(TIME_SCALES, store.getState().view.scale) }),
    },
    nextView: {
      keys: ['v'],
      when: isSingleRun,
      run: ({ intents, store, opener }) => {
        const { view, embed } = store.getState()
        intents.setView({ figure: view.figure === 'concept' ? preferredFigure(opener.storage, embed) : 'concept' })
      },
    },
    zoomIn: { keys: ['code:KeyW', '+'], when: isDrawn, run: ({ playback }) => playback.lens?.zoom(ZOOM_STEP) },
    zoomOut: { keys: ['code:KeyS', '-'], when: isDrawn, run: ({ playback }) => playback.lens?.zoom(1 / ZOOM_STEP) },
    zoomReset: { keys: ['0'], when: isDrawn, run: ({ playback }) => playback.lens?.fit() },
    dialect: {
      when: (app) => levelNow(app) > 0,
      run: (app) => keepView(app, { dialect: nextOf(DIALECTS, app.store.getState().view.dialect) }),
    },
    density: {
      when: isDetailed,
      run: (app) => keepView(app, { density: nextOf(DENSITIES, app.store.getState().view.density) }),
    },
  }),
  ...LANES,
  ...inGroup('view', {
    showLanes: {
      when: (app) => isDetailed(app) && app.store.getState().view.hidden.length > 0,
      run: ({ intents }) => intents.setView({ hidden: [] }),
    },
    inspector: { keys: ['i'], run: (app) => togglePanel(app, 'inspector') },
    capacity: { when: isSingleRun, run: (app) => togglePanel(app, 'capacity') },
    shares: { when: isSingleRun, run: (app) => togglePanel(app, 'shares') },
    search: { keys: ['/'], run: ({ panels }) => panels.setState((s) => ({ find: { ...s.find, open: true } })) },
  }),
  ...inGroup('page', {
    theme: {
      run: ({ intents, store }) => intents.setSettings({ theme: nextOf(THEMES, store.getState().settings.theme) }),
    },
    language: { run: ({ intents, store }) => intents.setLang(LANGS[LANGS.indexOf(store.getState().lang) + 1] ?? 'en') },
    palette: { keys: ['Mod+k', 'F1'], run: opens('palette') },
    help: { keys: ['?'], run: opens('help') },
    learn: { run: opens('learn') },
    settings: { run: opens('settings') },
    share: { keys: ['y'], run: opens('share') },
    copyLink: { keys: ['Y'], run: (app) => void copyLink(app) },
    editor: { run: opens('editor') },
    gallery: { run: opens('gallery') },
    logs: { run: opens('logs') },
    runs: { run: opens('runs') },
    find: { keys: ['R'], run: opens('find') },
    escape: { keys: ['Escape'], run: escape },
  }),
]
