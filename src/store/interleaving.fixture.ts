/** However openings, edits, playback, storage and the worker interleave, the address gives the screen. */
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { anchorsOf, withAnchors } from '#views/loss/anchors.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { canBeLost, lossOf } from '#facts/recovery/messages.ts'
import type { LossAnswer } from '#model/loss.ts'
import { findAgent, withAgent, withResource } from '#model/scenario/agentEdits.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withEntryMoved } from '#model/scenario/timedEntries.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import { randomLcg, range } from 'd3'
import { expect, onTestFinished, vi } from 'vitest'
import { branchInComparison, closeComparison, defaultComparedBranch, startComparison } from './compare/comparing.ts'
import { resumeOrOpenBuiltIn } from './links/opening.ts'
import { playLoss } from './loss/playLoss.ts'
import { memoryStorage } from './persistence/memoryStorage.ts'
import { momentOf } from './playback/moment.ts'
import { playToOutcome } from './playback/outcome.ts'
import { revise } from './session/revise.ts'
import { currentBranch } from './session/session.ts'
import { startAgain } from './session/startAgain.ts'
import { compressInThisThread, openTab } from './tab.fixture.ts'

/** The moves of a user who stays in one scenario and keeps changing it. */
export const EDITS = 'submit move resize lose select undo redo startAgain scrub back forward'.split(' ')
const SCENARIOS = ['playground', 'first-app', 'docker-app']
const words = makeWords('en', en)

type Tab = ReturnType<typeof openTab>

async function pass(ms: number): Promise<void> {
  await vi.dynamicImportSettled()
  await vi.advanceTimersByTimeAsync(ms)
}

async function comeToRest({ app, work }: Tab): Promise<void> {
  for (let turn = 0; turn < 12; turn += 1) {
    work()
    await pass(0)
    app.intents.setPlaying(false)
    await pass(400)
  }
}

function screenOf({ app }: Tab) {
  const session = app.store.getState()
  const { cursor, view, notices, selection } = session
  const compared = branchInComparison(session)
  return {
    document: minimalDocument(currentBranch(session).document),
    cursor,
    selection,
    view: [view.figure, view.depth],
    caption: momentOf(session, words).caption,
    compared: compared && minimalDocument(compared.document),
    errors: notices.filter(({ tone }) => tone === 'error'),
    waits: app.opener.writer.lookAhead.requests.getState(),
  }
}

function editsOfThePast(app: Tab['app'], below: (limit: number) => number) {
  const { store } = app
  const editPast = (change: (document: ScenarioDocument) => ScenarioDocument): void => {
    const branch = currentBranch(store.getState())
    const anchors = anchorsOf(branch, branch.trace.ordinalAt(branch.simulatedUntilMs))
    revise(app.opener.writer, withAnchors(branch.document, change(branch.document), anchors))
  }
  const lose = (): void => {
    const { trace, scenario, simulatedUntilMs } = currentBranch(store.getState())
    const run = runIndex(trace, scenario)
    const messages = range(trace.ordinalAt(Math.min(simulatedUntilMs, 20_000))).filter((i) => canBeLost(run, i))
    const sent = messages.slice(-40)[below(Math.min(40, messages.length))]
    if (sent === undefined) return
    const loss = lossOf(trace, sent)
    void playLoss(app, words, { loss, launch: null, known: { resultAtMs: loss.atMs + 1000 } as LossAnswer }, 'loss')
  }
  return {
    move: () =>
      editPast((document) =>
        withEntryMoved(document, { list: 'actions', index: below(document.actions?.length ?? 0) }, 5000 + below(9000)),
      ),
    resize: () =>
      editPast((document) => {
        const { agent } = findAgent(document, 'agent-1') ?? {}
        return agent ? withAgent(document, agent.id, withResource(agent, 'cpus', String(1 + below(4)))) : document
      }),
    lose,
  }
}

/** What a user can do. An opening returns the scenario that must be open afterwards, or null if that is unknown. */
function movesIn({ app, go, type }: Tab, below: (limit: number) => number) {
  const { intents, playback, page, store } = app
  const opening = (open: (id: string) => unknown) => (): string => {
    const id = SCENARIOS[below(SCENARIOS.length)]
    open(id)
    return id
  }
  const act = (action: object): void => {
    if (intents.act(action, 'edit')) playToOutcome(app)
  }
  const travel = (by: number) => (): null => {
    go(by)
    return null
  }
  return Object.entries({
    menu: opening((id) => resumeOrOpenBuiltIn(app.opener, id)),
    address: opening((id) => type(`#/s/${id}?v=1&at=${below(200)}`)),
    load: opening((id) => page.load(`#/s/${id}?v=1&at=${below(200)}&view=overview`)),
    back: travel(-1),
    forward: travel(1),
    submit: () => act({ do: 'submitApp', framework: 'marathon', app: { id: `/a${below(99)}`, cmd: 'sleep 600' } }),
    crash: () => act({ do: 'crashAgent', agent: 'agent-1' }),
    undo: () => intents.undo(),
    redo: () => intents.redo(),
    ...editsOfThePast(app, below),
    select: () => intents.select({ kind: 'record', ordinal: below(Math.max(0, store.getState().cursor.ordinal)) }),
    startAgain: () => startAgain(app),
    play: () => intents.setPlaying(true),
    step: () => playback.step(below(2) ? 1 : -1),
    scrub: () => playback.seekTime(below(14_000)),
    goto: () => void page.goto(below(400)),
    view: () => intents.setView(below(2) ? { depth: 2 } : { figure: 'overview' }),
    compare: () => {
      if (store.getState().comparedWith) return closeComparison(app)
      intents.branchHere('copy')
      startComparison(app, defaultComparedBranch(store.getState()))
    },
  })
}

/** In each of four rounds, makes eight random moves, and compares the session at rest with a fresh one from its address. */
export async function checkInterleaving(seed: number, only?: readonly string[]): Promise<void> {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'] })
  onTestFinished(() => void vi.useRealTimers())
  compressInThisThread()
  const random = randomLcg(seed * 7919)
  const below = (limit: number): number => Math.floor(random() * limit)
  const storage = memoryStorage()
  const list = (prefix: string) => new Promise((resolve) => setTimeout(() => resolve(storage.list(prefix)), below(200)))
  const tab = openTab('#/s/playground?v=1', { ...storage, list })
  await comeToRest(tab)
  const moves = movesIn(tab, below).filter(([name]) => only?.includes(name) ?? true)
  const log: string[] = []
  for (let round = 0; round < 4; round += 1) {
    let askedFor = tab.app.store.getState().base
    for (let n = 0; n < 8; n += 1) {
      const [name, move] = moves[below(moves.length)]
      const opened = move()
      if (opened !== undefined) askedFor = opened
      const isAnswered = random() < 0.4
      log.push(isAnswered ? `${name}, worker` : name)
      await pass(0)
      if (isAnswered) tab.workOneSlice(1 + below(9))
      await pass(Math.floor(random() ** 3 * 1500))
    }
    await comeToRest(tab)
    const story = `${log.join(', ')}: ${tab.location.hash}`
    const { base } = tab.app.store.getState()
    expect(base, story).toBe(askedFor ?? base)
    const fresh = openTab(tab.location.hash, memoryStorage(), { reducedMotion: true }) // It must not play by itself.
    await comeToRest(fresh)
    expect(screenOf(fresh), story).toEqual(screenOf(tab))
    expect(fresh.app.store.getState().notices, story).toEqual([])
    log.push('rest')
  }
}
