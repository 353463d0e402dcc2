/**
 * `window.mesoscope`: the page's API for programs (docs/embed.md). A run is a list of trace records, indexed by
 * ordinal; the cursor is the record on screen. A branch is one variant of the scenario with its run. The `Opener`
 * gives access to the page's state (`writer.session`) and to the operations that change it (`intents`).
 */
import type { ViewName } from '#facts/settings/view.ts'
import { showsFlow } from '../session/flow.ts'
import { findLinkFragment } from '#model/link/linkText.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import type { Depth } from '#model/trace/records.ts'
import { traceAsJsonLines } from './jsonLines.ts'
import { builtIn } from '../links/builtIn.ts'
import { openBuiltIn, sameDocument, type Opener } from '../links/opening.ts'
import { openDefaultIfEmpty, openLink } from '../links/openLink.ts'
import { branchInComparison } from '../compare/comparing.ts'
import { currentBranch, type Lang, type Session } from '../session/session.ts'
import type { Playback } from '../playback/playback.ts'
import { waitForRecords, waitUntilOpen } from '../session/waitForRecords.ts'

export interface PageState {
  /** Argument with which `load` opens the same scenario: the id of a built-in one, or its document without defaults. */
  readonly scenario: string | ScenarioDocument
  /** Ordinal of the record at the cursor; -1 before the first record. */
  readonly record: number
  /** Number of simulated records. */
  readonly records: number
  /** Virtual ms. */
  readonly at: number
  /** The kind of diagram. `depth` is the level of detail of the `sequence` diagram. */
  readonly view: ViewName
  readonly depth: Depth
  readonly playing: boolean
  readonly lang: Lang
  /** The branch that is compared with the current one, or null. */
  readonly compared: { readonly name: string; readonly scenario: string | ScenarioDocument } | null
}

export interface PageApi {
  /** Resolves when the first scenario is open and has its first records. */
  readonly ready: Promise<void>
  readonly getState: () => PageState
  /** Moves the cursor to a record, or to the run's last; resolves once it is there, or another jump or run has taken over. */
  readonly goto: (record: number) => Promise<void>
  readonly play: () => void
  readonly pause: () => void
  /** Opens a link, the id of a built-in scenario, a document or its JSON text. On errors, rejects and changes nothing. */
  readonly load: (scenario: unknown) => Promise<void>
  /** JSON lines of the records `from` to `to`, inclusive; waits until they are simulated or the run ends or is left. */
  readonly lines: (from: number, to: number) => Promise<string>
}

declare global {
  interface Window {
    mesoscope: PageApi
  }
}

const STARTS_LIKE_JSON = /^\s*[[{]/

/** The id of the built-in scenario if the document is unchanged, else the document without default values. */
function scenarioOf({ base: builtInId }: Session, document: ScenarioDocument): string | ScenarioDocument {
  const original = builtIn(builtInId)
  return builtInId && original && sameDocument(original, document) ? builtInId : minimalDocument(document)
}

function pageStateOf({ writer }: Opener): PageState {
  const { session } = writer
  if (session.branchIds.length === 0) throw new Error('No scenario is open yet: await mesoscope.ready first.')
  const { document, trace } = currentBranch(session)
  const { cursor, view, playing, lang } = session
  const compared = branchInComparison(session)
  return {
    scenario: scenarioOf(session, document),
    record: cursor.ordinal,
    records: trace.count,
    at: cursor.at,
    view: showsFlow(session) ? 'flow' : view.figure,
    depth: view.depth,
    playing,
    lang,
    compared: compared ? { name: compared.name, scenario: scenarioOf(session, compared.document) } : null,
  }
}

/** Converts a caller's argument to an ordinal: fractions are cut off, and non-numeric values count as 0. */
function ordinalOf(given: number): number {
  return Math.trunc(Number(given)) || 0
}

/** Downloads a built-in lesson, and returns the function that opens it; null if no lesson has the id. */
type FetchLesson = (id: string) => Promise<(() => void) | null>

async function load(opener: Opener, scenario: unknown, fetchLesson: FetchLesson): Promise<void> {
  try {
    await (typeof scenario === 'string' ? loadText(opener, scenario, fetchLesson) : loadDocument(opener, scenario))
  } catch (error) {
    await openDefaultIfEmpty(opener) // This call may have superseded the page's first opening.
    throw error
  }
  await waitUntilOpen(opener.writer)
}

async function loadText(opener: Opener, text: string, fetchLesson: FetchLesson): Promise<void> {
  const fragment = findLinkFragment(text)
  if (fragment !== null) return loadLink(opener, fragment)
  if (openBuiltIn(opener, text) !== 'missing') return
  if (STARTS_LIKE_JSON.test(text)) return loadDocument(opener, text)
  const lessonId = /[?&]lesson=([\w-]+)/.exec(text)?.[1]
  if (lessonId) return loadLesson(opener, lessonId, fetchLesson)
  throw new Error('/: neither a link, nor the id of a built-in scenario, nor JSON') // `/`: the root's JSON pointer.
}

async function loadLink(opener: Opener, fragment: string): Promise<void> {
  // Ignores the user's saved work on this scenario.
  await openLink(opener, fragment, { restore: false, throwsOnProblems: true })
}

async function loadLesson({ writer }: Opener, id: string, fetchLesson: FetchLesson): Promise<void> {
  const open = await writer.lifetimes.loadForOpening(fetchLesson(id))
  if (open === null) throw new Error(writer.session.words.t('notice.link.unknownLesson', { about: id }))
  if (open !== 'superseded') open()
}

async function loadDocument(opener: Opener, documentOrJson: unknown): Promise<void> {
  const code = await opener.writer.lifetimes.loadForOpening(import('./documentOf.ts'))
  if (code === 'superseded') return
  code.openApiInput(opener, documentOrJson, (issues) => {
    throw new Error(issues.map(({ path, message }) => `${path}: ${message}`).join('\n'))
  })
}

export function makePageApi(opener: Opener, playback: Playback, play: () => void, fetchLesson: FetchLesson): PageApi {
  const { intents, writer } = opener
  return {
    ready: waitUntilOpen(writer),
    getState: () => pageStateOf(opener),
    goto: async (record) => {
      const ordinal = ordinalOf(record)
      intents.setPlaying(false)
      const signal = writer.lifetimes.beginJump()
      if (await waitForRecords(writer, { ordinal }, { signal })) playback.jumpToRecord(ordinal)
    },
    play,
    pause: () => intents.setPlaying(false),
    load: (scenario) => load(opener, scenario, fetchLesson),
    lines: async (from, to) => {
      const [first, last] = [ordinalOf(from), ordinalOf(to)]
      const { trace } = currentBranch(writer.session) // It grows in place.
      await waitForRecords(writer, { ordinal: last })
      return traceAsJsonLines(trace, first, last)
    },
  }
}
