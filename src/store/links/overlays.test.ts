// @module-tag long
import { makeRng, nextInt } from '#base/rng.ts'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { runCommand } from '../commands/commands.ts'
import { memoryStorage } from '../persistence/memoryStorage.ts'
import { momentOf } from '../playback/moment.ts'
import { offersReturn } from '../playback/past.ts'
import { closeDialog, openDialog } from '../session/openPanels.ts'
import { closeWhatIf, openWhatIf } from '../session/openWhatIf.ts'
import { currentBranch } from '../session/session.ts'
import { compressInThisThread, openTab } from '../tab.fixture.ts'
import { registeredOverlays, registerOverlay } from './overlays.ts'

const LINK = '#/s/playground?v=1'

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'] })
  compressInThisThread()
})
afterEach(() => {
  registeredOverlays.setState([], true)
  vi.useRealTimers()
})

async function userAt(address = LINK, entryStorage = memoryStorage(), storage?) {
  const tab = openTab(address, entryStorage, { reducedMotion: true, storage })
  const { app } = tab
  const rest = async (...moves) => {
    for (const move of moves) move()
    for (let turn = 0; turn < 4; turn += 1) {
      tab.work()
      await vi.dynamicImportSettled()
      await vi.advanceTimersByTimeAsync(400)
    }
  }
  await rest()
  let closePanel = null
  const openPanel = () => {
    const unregister = registerOverlay(() => closePanel())
    closePanel = () => ((closePanel = null), unregister())
  }
  const actions = () => currentBranch(app.store.getState()).document.actions ?? []
  return {
    ...tab,
    rest,
    back: () => rest(() => tab.go(-1)),
    reload: () => userAt(tab.visited(), entryStorage, tab.storage),
    newTab: () => userAt(tab.location.hash, entryStorage, tab.storage),
    actions,
    submit: () =>
      app.intents.act(
        { do: 'submitApp', framework: 'marathon', app: { id: `/app${actions().length}`, cmd: 'sleep 600' } },
        'submit',
      ),
    open: {
      dialog: () => openDialog(app.panels, 'share'),
      panel: openPanel,
      whatIf: () => openWhatIf(app),
      losses: () => app.intents.select({ kind: 'losses', chapter: 'action-1', instance: 0 }),
    },
    close: {
      dialog: () => closeDialog(app.panels),
      panel: () => closePanel(),
      whatIf: () => closeWhatIf(app),
      losses: () => app.intents.select(null),
    },
    /** The number of actions, and the open overlays. */
    screen: () =>
      [
        actions().length,
        closePanel && 'panel',
        app.store.getState().selection?.kind,
        app.panels.getState().dialog && 'dialog',
      ]
        .filter((part) => part === 0 || part)
        .join(' '),
    index: () => tab.visited().index,
  }
}

describe.each(['dialog', 'panel', 'whatIf', 'losses'])('%s', (name) => {
  it('closes at Back on a link that was just opened', async () => {
    const user = await userAt()
    await user.rest(user.open[name])
    expect([user.screen(), user.index()]).toEqual([`0 ${name}`, 1])
    await user.back()
    expect([user.screen(), user.index()]).toEqual(['0', 0])
    expect(user.location.hash).not.toContain('sel=')
  })

  it('leaves no entry behind when it is closed', async () => {
    const user = await userAt()
    await user.rest(user.submit)
    for (const move of [user.open, user.close, user.open, user.close]) await user.rest(move[name])
    await user.back()
    expect([user.screen(), user.index()]).toEqual(['0', 0])
  })

  it('gives its entry to an action', async () => {
    const user = await userAt()
    await user.rest(user.open[name])
    await user.rest(user.close[name], user.submit)
    expect([user.screen(), user.index()]).toEqual(['1', 1])
    await user.back()
    expect([user.screen(), offersReturn(user.app)]).toEqual(['0', false])
  })
})

it('closes overlays one by one, and one that outlasts an action before that action', async () => {
  const user = await userAt()
  const { open, close } = user
  for (const moves of [[open.panel], [open.dialog], [user.submit, close.dialog], [open.whatIf], [open.dialog]])
    await user.rest(...moves)
  for (const screen of ['1 panel whatIf', '1 panel', '1', '0']) {
    await user.back()
    expect(user.screen()).toBe(screen)
  }
  expect(user.index()).toBe(0)
})

it('leaves nothing for Forward after an action from a dialog over a panel', async () => {
  const user = await userAt()
  const { open, close } = user
  for (const moves of [[open.panel], [open.dialog], [user.submit, close.dialog, close.panel]]) await user.rest(...moves)
  expect([user.screen(), user.index(), user.visited().entries.length]).toEqual(['1', 1, 2])
})

describe('while the browser is going back from a closed dialog', () => {
  async function goingBack() {
    const user = await userAt()
    await user.rest(user.submit)
    await user.rest(user.open.dialog)
    user.close.dialog()
    await vi.advanceTimersByTimeAsync(1)
    expect(user.index()).toBe(2)
    return user
  }

  it.each([
    ['an action', (user) => user.submit(), '2'],
    ['another dialog', (user) => user.open.dialog(), '1 dialog'],
    ['What if', (user) => user.open.whatIf(), '1 whatIf'],
  ])('%s gets an entry', async (_, move, screen) => {
    const user = await goingBack()
    await user.rest(() => move(user))
    expect([user.screen(), user.index()]).toEqual([screen, 2])
    await user.back()
    expect(user.screen()).toBe('1')
  })

  it('a typed address opens, and Back returns to the work', async () => {
    const user = await goingBack()
    await user.rest(() => user.type('#/s/first-app?v=1'))
    expect(user.app.store.getState().base).toBe('first-app')
    for (const screen of ['1', '0']) {
      await user.back()
      expect([user.app.store.getState().base, user.screen()]).toEqual(['playground', screen])
    }
  })

  it('a reload keeps the work, and Back undoes it', async () => {
    const user = await (await goingBack()).reload()
    expect(user.screen()).toBe('1')
    await user.back()
    expect([user.screen(), user.index()]).toEqual(['0', 0])
  })
})

it('goes on writing if the browser ignores the request to go back', async () => {
  const user = await userAt()
  await user.rest(user.open.dialog)
  vi.spyOn(user.history, 'go').mockImplementationOnce(() => undefined)
  await user.rest(user.close.dialog)
  await user.rest(user.submit)
  expect([user.location.hash.includes('x='), user.index()]).toEqual([true, 1])
})

it('keeps Redo, and what has changed behind a dialog', async () => {
  const user = await userAt()
  await user.rest(user.submit)
  await user.back()
  await user.rest(user.open.dialog)
  await user.rest(() => user.app.intents.setLang('zh'))
  await user.back()
  expect(user.location.hash).toContain('lang=zh')
  await user.rest(user.app.intents.redo)
  expect(user.screen()).toBe('1')
})

it('reopens What if at Forward, and skips the entry of a closed dialog at Back', async () => {
  const user = await userAt()
  await user.rest(user.submit)
  for (const [name, screen, afterBack] of [
    ['whatIf', '1 whatIf', '1'],
    ['dialog', '1', '0'],
  ]) {
    await user.rest(user.open[name])
    await user.back()
    await user.rest(() => user.go(1))
    expect(user.screen()).toBe(screen)
    await user.back()
    expect(user.screen()).toBe(afterBack)
  }
})

it('closes What if in place if a link or a reload has opened it', async () => {
  const linked = await userAt(`${LINK}&sel=what-if`)
  await linked.rest(linked.close.whatIf)
  expect(linked.visited().entries.map(({ hash }) => hash.includes('what-if'))).toEqual([false])

  await linked.rest(linked.submit)
  await linked.rest(linked.open.whatIf)
  const user = await linked.reload()
  expect(user.screen()).toBe('1 whatIf')
  await user.rest(user.close.whatIf)
  expect([user.screen(), user.index()]).toEqual(['1', 2])
  await user.back()
  expect(user.screen()).toBe('0')
})

it('adds no entry in an embed', async () => {
  const user = await userAt()
  user.app.store.setState({ embed: true })
  await user.rest(user.open.dialog)
  await user.rest(user.close.dialog)
  await user.rest(user.submit)
  await user.rest(() => void user.app.page.load('dead-host'))
  expect(user.visited().entries).toEqual([expect.objectContaining({ hash: expect.stringContaining('dead-host') })])
})

/** A user who knows what Back and Forward should show. */
class Wanderer {
  /** The overlay that is open. */
  open: 'whatIf' | 'dialog' | null = null
  /** Whether this page has added the overlay's entry, so that closing it goes back. */
  ownsEntry = false

  /** `runs`: the number of actions in each run of the history. */
  constructor(user, runs: number[]) {
    Object.assign(this, { user, runs, index: runs.length - 1 })
  }

  get actionCount(): number {
    return this.runs[this.index]
  }

  /** The moves that are possible now, by name. */
  moves() {
    const { actionCount } = this
    return Object.entries({
      reload: () => this.reload(),
      ...(this.open
        ? { close: () => this.close(), back: () => this.closeByBack(), backAndForward: () => this.backAndForward() }
        : {
            chapter: () => this.selectChapter(),
            ruler: () => this.useRuler(),
            share: () => this.openOverlay('dialog'),
            ...(this.index > 0 && { back: () => this.back() }),
            ...(this.index < this.runs.length - 1 && { forward: () => this.forward() }),
            ...(actionCount > 0 && { whatIf: () => this.openOverlay('whatIf'), undo: () => this.change('undo', -1) }),
            ...(actionCount < 2 && { redo: () => this.change('redo', 1) }),
          }),
    })
  }

  async change(command: 'undo' | 'redo', by: number) {
    await this.user.rest(() => runCommand(this.user.app, command))
    this.runs = [...this.runs.slice(0, this.index + 1), this.actionCount + by]
    this.index += 1
  }

  async selectChapter() {
    const { app, rest } = this.user
    const session = app.store.getState()
    await rest(() => app.playback.selectChapter(momentOf(session, session.words).chapter.id))
  }

  async useRuler() {
    const { app, rest } = this.user
    for (const atMs of [30_000, 2000]) await rest(() => app.playback.seekTime(atMs))
    expect(offersReturn(app)).toBe(true)
  }

  async reload() {
    this.user = await this.user.reload()
    if (this.open === 'dialog') this.open = null
    this.ownsEntry = false
  }

  async openOverlay(name: 'whatIf' | 'dialog') {
    const { rest, open, index } = this.user
    const before = index()
    await rest(open[name])
    expect(index()).toBe(before + 1)
    this.runs = this.runs.slice(0, this.index + 1)
    this.open = name
    this.ownsEntry = true
  }

  async close() {
    const { rest, close, index, location } = this.user
    const before = index()
    await rest(close[this.open])
    expect([index(), location.hash.includes('what-if')]).toEqual([before - Number(this.ownsEntry), false])
    this.open = null
  }

  async closeByBack() {
    await this.user.back()
    expect(this.user.screen()).not.toMatch(/whatIf|dialog/)
    this.open = null
  }

  /** Only What if has an address, from which it can open again. */
  async backAndForward() {
    const { open, user } = this
    await this.closeByBack()
    await user.rest(() => user.go(1))
    if (open === 'whatIf') this.open = open
    this.ownsEntry = false
  }

  async back() {
    const { user, actionCount } = this
    await user.back()
    this.index -= 1
    const notices = user.app.store.getState().notices.map(({ key }) => key)
    if (this.actionCount < actionCount) expect(notices).toContain('notice.undone')
  }

  /** Passes the entries of closed overlays. */
  async forward() {
    const { rest, go, history } = this.user
    do await rest(() => go(1))
    while (history.state.depth > 0)
    this.index += 1
  }
}

it.each([
  ['two actions', 1],
  ['a direct link', 2],
  ['two actions', 3],
  ['a direct link', 4],
])('after %s, each Back has an effect and no action is lost: seed %i', async (start, seed) => {
  const first = await userAt()
  const { intents, playback } = first.app
  await first.rest(first.submit)
  await first.rest(() => playback.seekTime(20_000))
  await first.rest(() => intents.act({ do: 'powerOff', agent: 'agent-1' }, 'power off'))
  await first.rest(() => playback.seekTime(25_000))
  const actions = first.actions()
  const wanderer = start === 'a direct link' ? new Wanderer(await first.newTab(), [2]) : new Wanderer(first, [0, 1, 2])
  const log = []
  const perform = async ([name, move]) => {
    log.push(name)
    await move()
    const { user, actionCount, open } = wanderer
    const overlays = user.screen().match(/whatIf|dialog/g) ?? []
    expect([user.actions(), overlays.join()], log.join()).toEqual([actions.slice(0, actionCount), open ?? ''])
  }
  const rng = makeRng(seed, 'history')
  for (let n = 0; n < 24; n += 1) {
    const moves = wanderer.moves()
    await perform(moves[nextInt(rng, 0, moves.length - 1)])
  }
  const nextRepair = () => wanderer.moves().find(([name]) => name === 'close' || name === 'redo')
  for (let move = nextRepair(); move; move = nextRepair()) await perform(move)
  expect(wanderer.user.actions()).toEqual(actions)
})
