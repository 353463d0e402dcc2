/**
 * Opens dropped, pasted or selected files by their type. Notices report unknown files, and refused apps open in a
 * dialog to be corrected.
 */
import { IMPORT_TEXTS } from '#content/locales/features/import.ts'
import type { Words } from '#content/locales/words.ts'
import { gathered, type Named, withSubmits } from '#model/bring/gather.ts'
import { DCOS_CLUSTER } from '#model/bring/dcos.ts'
import { type ReadFile, type ReadFiles, readSources, readText } from '#store/links/brought.ts'
import type { Source } from '#store/links/sources.ts'
import type { App } from '#store/app.ts'
import { titleOf } from '#store/links/builtIn.ts'
import { fragmentOf } from '#model/link/linkText.ts'
import { openAnything, openLink, until } from '#store/links/opening.ts'
import { planned, type StrangeFile } from '#store/links/planned.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch } from '#store/session/session.ts'
import { submitAll, wishesOf, type Wish, type Wishes } from './submitting.ts'

/** `alone`: the reader has not opened anything yet, so imported apps get a cluster of their own. */
export interface Arrival {
  readonly alone: boolean
}

export async function openSources(app: App, words: Words, sources: readonly Source[], arrival: Arrival): Promise<void> {
  openRead(app, words, await readSources(sources), arrival)
}

export function openText(app: App, words: Words, text: string, arrival: Arrival): void {
  const fragment = fragmentOf(text)
  if (fragment !== null) return void openLink(app.opener, fragment, { restore: false })
  openRead(app, words, { files: [readText(words.t('import.pasted'), text)], refused: [] }, arrival)
}

function openRead(app: App, words: Words, { files, refused }: ReadFiles, arrival: Arrival): void {
  for (const notice of refused.slice(0, 3)) app.intents.notify(notice)
  if (files.length === 0) return
  const link = files.map(({ text }) => (text.length < 200_000 ? fragmentOf(text) : null)).find((one) => one !== null)
  if (link) return void openLink(app.opener, link, { restore: false })
  const scenario = files.find(({ found }) => found.kind === 'scenario')
  if (scenario) {
    openScenario(app, scenario)
    const names = files.filter((file) => file !== scenario).map(({ name }) => name)
    if (names.length > 0)
      tell(app, words.say(IMPORT_TEXTS[words.lang]['note.skipped'], { names: names.join(', ') }), 'warning')
    return
  }
  if (files.some(({ found }) => found.kind === 'cluster')) return openCluster(app, words, files)
  openApps(app, words, files, arrival)
}

function openScenario(app: App, { name, text }: ReadFile): void {
  const details = openAnything(app.opener, text)
  if (details.length > 0)
    return app.intents.notify({ key: 'notice.import.mistakes', params: { name }, tone: 'error', details })
  tellOpened(app, name)
}

function tellOpened(app: App, name: string): void {
  const { document } = currentBranch(app.store.getState())
  const title = titleOf(document, app.store.getState().lang) || name
  app.intents.notify({ key: 'notice.import.opened', params: { name: title }, tone: 'info' })
}

/** Shows a notice with a sentence that is already translated. */
function tell(app: App, text: string, tone: 'info' | 'warning' | 'error'): void {
  app.intents.notify({ key: 'notice.import.said', params: { text }, tone })
}

/** Virtual ms after which agents and frameworks have registered with the new master, with all running tasks. */
const SETTLED_MS = 5000

/** Moves the cursor to a time at which a dumped cluster is running, instead of showing how it starts. */
async function standOn({ opener, intents, store }: App, atMs: number): Promise<void> {
  const { current } = store.getState()
  const isThere = (): boolean => {
    const branch = store.getState().branches[current]
    return !branch || branch.halted !== null || branch.aheadMs >= atMs
  }
  opener.writer.reach(0)
  await until(opener.writer, isThere)
  const { current: now, cursor } = store.getState()
  if (now !== current || cursor.ordinal >= 0) return
  const ordinal = currentBranch(store.getState()).trace.ordinalAt(atMs)
  intents.seek({ ordinal, at: atMs })
}

function openCluster(app: App, { say, lang }: Words, files: readonly Named[]): void {
  const all = gathered(files)
  if (!all) return
  const details = openAnything(app.opener, all.document)
  if (details.length > 0) {
    const params = { name: files[0]?.name ?? '' }
    return app.intents.notify({ key: 'notice.import.mistakes', params, tone: 'error', details })
  }
  void standOn(app, SETTLED_MS)
  tellOpened(app, files[0]?.name ?? '')
  const notes = all.notes.all().map(({ key, params }) => say(IMPORT_TEXTS[lang][`note.${key}`], params))
  if (notes.length > 0) tell(app, notes.join(' '), 'warning')
}

/** Reports a file that is not an app, with its recognized type. */
function tellStrange(app: App, { say, lang }: Words, { name, found }: ReadFile): void {
  if (found.kind === 'foreign') tell(app, `${name}: ${say(IMPORT_TEXTS[lang][`foreign.${found.what}`], {})}`, 'error')
  else if (found.kind === 'run') app.intents.notify({ key: 'notice.import.trace', params: { name }, tone: 'error' })
  else app.intents.notify({ key: 'notice.import.unknown', params: { name }, tone: 'error' })
}

const APPS: ReadonlySet<string> = new Set(['apps', 'group', 'notJson'])

function strangeFile({ name, found }: ReadFile): StrangeFile {
  return { name, what: found.kind === 'foreign' ? found.what : found.kind === 'run' ? 'run' : 'unknown' }
}

function openApps(app: App, words: Words, files: readonly ReadFile[], { alone }: Arrival): void {
  const others = files.filter(({ found }) => !APPS.has(found.kind))
  const apps = files.filter(({ found }) => APPS.has(found.kind))
  if (apps.length === 0) {
    for (const file of others.slice(0, 3)) tellStrange(app, words, file)
    return
  }
  const strange = others.map(strangeFile)
  const marathon = currentBranch(app.store.getState()).scenario.frameworks.find(({ kind }) => kind === 'marathon')
  if (alone) return openInDcos(app, apps, strange)
  const act = { label: 'notice.import.dcos', run: () => openInDcos(app, apps, strange) } as const
  if (!marathon) return app.intents.notify({ key: 'notice.import.noMarathon', params: {}, tone: 'error', act })
  const wishes = wishesOf(app.store.getState(), marathon.id, apps)
  const { at } = app.store.getState().cursor
  if (!submitAll(app, words, marathon.id, wishes)) return
  show(app, wishes, { elsewhere: act.run, atMs: at, strange })
  const [only] = wishes.all
  // An app that was already running is described in the plan instead.
  if (only && !only.isChange && wishes.all.length + wishes.refused.length + strange.length === 1)
    app.intents.notify({ key: 'notice.import.submitted', params: { name: only.id }, tone: 'info', act })
}

/** Notices whose button opened the cluster. */
const OFFERS: ReadonlySet<string> = new Set(['notice.import.submitted', 'notice.import.noMarathon'])

/** Opens a standard DC/OS cluster and submits the apps one after the other. */
function openInDcos(app: App, files: readonly ReadFile[], strange: readonly StrangeFile[]): void {
  if (openAnything(app.opener, DCOS_CLUSTER).length > 0) return
  const wishes = wishesOf(app.store.getState(), 'marathon', files)
  const submits = wishes.all.map(({ submit }: Wish) => submit)
  if (submits.length > 0) openAnything(app.opener, withSubmits(DCOS_CLUSTER, submits))
  app.intents.setPlaying(submits.length > 0)
  for (const { n, key } of app.store.getState().notices) if (OFFERS.has(key)) app.intents.dismiss(n)
  show(app, wishes, { elsewhere: null, atMs: 0, strange })
}

interface Submitted {
  readonly elsewhere: (() => void) | null
  readonly atMs: number
  readonly strange: readonly StrangeFile[]
}

/**
 * Shows the outcome of an import: a single refused app opens in a dialog; several apps, and updated ones, are listed in
 * the plan.
 */
function show({ intents, panels }: App, { all, refused }: Wishes, { elsewhere, atMs, strange }: Submitted): void {
  const changed = new Set(all.flatMap(({ ids, isChange }) => (isChange ? ids : [])))
  planned.setState({ apps: all.flatMap(({ ids }) => ids), refused, strange, changed, changedAtMs: atMs, elsewhere })
  const count = planned.getState().apps.length + refused.length + strange.length
  const [first] = refused
  if (count > 1 || changed.size > 0) openDialog(panels, 'plan')
  else if (first) {
    intents.setDraft('submit', first.text)
    openDialog(panels, 'submit')
  }
}
