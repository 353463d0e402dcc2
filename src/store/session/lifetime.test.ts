import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { withAgent } from '#model/scenario/agentEdits.ts'
import { withAction } from '#model/scenario/edit.ts'
import { withoutOrphans } from '#model/scenario/orphans.ts'
import { withEntryMoved } from '#model/scenario/timedEntries.ts'
import { describe, expect, it, vi } from 'vitest'
import { closeComparison, startComparison } from '../compare/comparing.ts'
import { openBuiltIn, openScenarioInput, resumeOrOpenBuiltIn } from '../links/opening.ts'
import { openLink } from '../links/openLink.ts'
import { linkOf } from '../links/writeLink.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { restoreWorkspace } from '../persistence/restore.ts'
import { memoryStorage } from '../persistence/memoryStorage.ts'
import { parseWorkspace, savedWork } from '../persistence/workspace.ts'
import { openDialog } from './openPanels.ts'
import { revise } from './revise.ts'
import { currentBranch } from './session.ts'
import { startAgain } from './startAgain.ts'
import { timelineView } from './timelineView.ts'
import { editInNewBranch } from './userEdits.ts'
import { waitForRecords } from './waitForRecords.ts'

const SUBMIT = { do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep 600' } }

async function opened(id = 'playground', browser?) {
  const near = nearApp(browser)
  const { app } = near
  const work = (): void => {
    near.work()
    near.work()
  }
  await openBuiltIn(app.opener, id)
  work()
  const session = () => app.store.getState()
  return { app, work, session, branch: () => currentBranch(session()), writer: app.opener.writer }
}

describe('opening another run', () => {
  it('settles a link, `goto` and `lines` of the old one, which do not touch the new one', async () => {
    const { app, work, session } = await opened()
    const going = app.page.goto(300_000)
    await openLink(app.opener, '#/s/playground?v=1&at=400000', { restore: false })
    const lines = app.page.lines(0, 500_000)
    await openBuiltIn(app.opener, 'first-app')
    work()
    await going
    expect(await lines).toContain('agent-3')
    expect(session()).toMatchObject({ cursor: { ordinal: -1 }, notices: [], awaitedLinkOrdinal: null })
  })

  it('closes the form of an earlier action, and the notice about an edit', async () => {
    const { app, session } = await opened()
    openDialog(app.panels, 'editAction', 'actions/0')
    app.intents.notify({ key: 'notice.edit.removed', params: { list: 'a' }, tone: 'warning' })
    await openBuiltIn(app.opener, 'first-app')
    expect([app.panels.getState().dialog, session().notices]).toEqual([null, []])
  })

  it('supersedes an opening that is still loading', async () => {
    const { app, session } = await opened()
    const slow = openLink(app.opener, '#/s/docker-app?v=1&depth=3', { restore: false })
    await openBuiltIn(app.opener, 'first-app')
    await vi.dynamicImportSettled()
    expect([await slow, session().base, session().view.depth]).toEqual(['superseded', 'first-app', 1])
  })

  it('resets the comparison, the highlight and the zoom, which a new workspace id keeps', async () => {
    const { app, session, writer } = await opened()
    const state = () => [session().comparedWith, app.highlight.getState().agent, timelineView.getState().zoom]
    const zoom = { fromMs: 0, toMs: 5 }
    app.intents.branchHere('copy')
    startComparison(app, 'b0')
    app.highlight.toggleAgent('agent-1')
    timelineView.setState({ zoom })
    writer.set({ workspace: 'forked' })
    expect(state()).toEqual(['b0', 'agent-1', zoom])
    await openBuiltIn(app.opener, 'first-app')
    app.intents.branchHere('copy')
    expect(state()).toEqual([null, null, null])
  })
})

it('waits for a time across seeks and a silence without a master, unless its signal aborts', async () => {
  const { app, work, writer } = await opened()
  const stopping = new AbortController()
  const stopped = waitForRecords(writer, { ordinal: 900_000 }, { signal: stopping.signal })
  stopping.abort()
  expect(await stopped).toBeNull()
  app.intents.act({ do: 'crashMaster' }, 'crash')
  app.intents.edit({ ...currentBranch(writer.session).document, untilMs: 900_000 }, 'longer')
  const waiting = waitForRecords(writer, { atMs: 200_000 })
  app.playback.toStart()
  work()
  expect((await waiting).simulatedUntilMs).toBeGreaterThan(200_000)
})

it('returns from a comparison to its first moment, where the next action makes no branch', async () => {
  const { app, work, session } = await opened()
  const { cursor } = session()
  app.intents.branchHere('copy')
  work()
  startComparison(app, 'b0')
  app.playback.seekTime(66_000)
  closeComparison(app)
  app.intents.act(SUBMIT, 'submit')
  expect(session()).toMatchObject({ cursor, comparedWith: null, branchIds: ['b0', 'b1'] })
})

it('opens a link before the records of its millisecond, if its sender stood there', async () => {
  const [sender, receiver] = [await opened(), await opened('first-app')]
  const { trace } = sender.branch()
  const ordinal = trace.ordinalAt(4999)
  const cursor = { ordinal, at: trace.at[ordinal + 1] }
  sender.app.intents.seek(cursor)
  await openLink(receiver.app.opener, await linkOf(sender.session()), { restore: false })
  await vi.waitFor(() => {
    receiver.work()
    expect(receiver.session().awaitedLinkOrdinal).toBeNull()
  }, 60_000)
  expect(receiver.session().cursor).toEqual(cursor)
})

describe('Start again', () => {
  it('keeps edited and added agents, and restores the frameworks and actions', async () => {
    const { app, branch } = await opened('idea-3-hoarding')
    const original = branch().document
    const agents = [{ id: 'agent-1', resources: 'cpus:16;mem:1024' }]
    app.intents.edit({ ...original, agents, frameworks: original.frameworks.slice(1) }, 'edit')
    app.intents.act({ do: 'addAgent', agent: { id: 'mine' } }, 'add')
    app.intents.act({ do: 'crashMaster' }, 'crash')
    startAgain(app)
    expect(branch().document).toEqual({ ...original, agents: [...agents, { id: 'mine' }] })
  })

  const reload = ({ writer, session }) =>
    restoreWorkspace(writer, parseWorkspace(JSON.parse(JSON.stringify({ version: 1, ...savedWork(session()) })), 'w'))

  it('returns to the example of a received link, but empties the sender’s own playground, also after a reload', async () => {
    const [sender, receiver] = [await opened(), await opened('first-app')]
    const empty = sender.branch().document
    sender.app.intents.edit({ ...empty, seed: 7 }, 'edit')
    sender.app.intents.act(SUBMIT, 'submit')
    const example = sender.branch().document
    await openLink(receiver.app.opener, await linkOf(sender.session()), { restore: true })
    receiver.app.intents.act({ do: 'crashMaster' }, 'crash')
    for (const page of [sender, receiver]) {
      reload(page)
      startAgain(page.app)
    }
    expect([sender.branch().document, receiver.branch().document]).toEqual([empty, example])
    expect(receiver.session().cursor.at).toBe(10_000)
  })

  it('leaves the empty playground to the menu, even if the receiver has emptied the example', async () => {
    const { app, branch, session } = await opened('first-app', {
      storage: { getItem: () => '1', setItem() {}, removeItem() {} },
      entryStorage: memoryStorage(),
    })
    app.intents.openDocument({ ...PLAYGROUND, seed: 7 }, { name: '', base: 'playground' })
    app.intents.edit(PLAYGROUND, 'edit')
    const stored = await app.opener.persistence.workspaceStore()
    await stored.save(session())
    const { workspace } = session()
    expect((await stored.open(workspace)).opened.seed).toBe(7)
    await resumeOrOpenBuiltIn(app.opener, 'playground')
    startAgain(app)
    expect([branch().document, session().workspace === workspace]).toEqual([PLAYGROUND, false])
  })

  it('removes the action of a fork whose first branch is closed', async () => {
    const { app, branch } = await opened()
    const own = { version: 1, agents: [{ id: 'a' }], frameworks: [{ id: 'marathon', kind: 'marathon' }] }
    openScenarioInput(app.opener, own)
    editInNewBranch(app.opener.writer, withAction(own, { ...SUBMIT, atMs: 5000 }), 'fork')
    app.intents.closeBranch('b0')
    startAgain(app)
    expect(branch().document).toEqual(own)
  })

  it('keeps the time of an added group of which one agent was resized, and which was moved', async () => {
    const { app, branch, writer } = await opened()
    const own = {
      version: 1,
      agents: [],
      frameworks: [],
      actions: [{ atMs: 5000, do: 'addAgent', agent: { id: 'n', count: 3 } }],
    }
    openScenarioInput(app.opener, own)
    const resized = withAgent(own, 'n-2', { id: 'n-2', resources: 'cpus:9' })
    revise(writer, withEntryMoved(resized, { list: 'actions', index: 0 }, 9000))
    startAgain(app)
    expect(branch().document).toEqual(resized)
  })

  it('restores a removed framework with its tasks and executors, where they still fit', async () => {
    const { app, branch } = await opened()
    const agentOf = (id: string) => ({
      id,
      resources: 'cpus:4;mem:1024',
      tasks: [
        { id: `a-${id}`, framework: 'kept', resources: 'cpus:1' },
        { id: `b-${id}`, framework: 'etl', resources: 'cpus:1', executor: 'e' },
      ],
      executors: [{ id: 'e', framework: 'etl' }],
    })
    const [same, shrunk] = [agentOf('same'), agentOf('shrunk')]
    const frameworks = ['kept', 'etl'].map((id) => ({ id, kind: 'batch' }))
    expect(openScenarioInput(app.opener, { version: 1, agents: [same, shrunk], frameworks })).toBe(true)
    const original = branch().document
    const agents = [same, { ...shrunk, resources: 'cpus:1;mem:1024' }]
    const edited = withoutOrphans({ ...original, agents, frameworks: original.frameworks.slice(0, 1) }).document
    expect(app.intents.edit(edited, 'edit')).toBe(true)
    startAgain(app)
    expect(branch().document).toEqual({ ...original, agents: [same, edited.agents[1]] })
  })

  it('once undone, does not come back with the Undo of a revision', async () => {
    const { app, work, session, branch, writer } = await opened()
    app.intents.branchHere('A fix')
    app.intents.act(SUBMIT, 'submit')
    work()
    app.playback.seekTime(15_000)
    startAgain(app)
    app.intents.undo()
    revise(writer, { ...branch().document, agents: [{ id: 'only' }] })
    app.intents.undo()
    expect([branch().name, branch().parent, session().cursor.at]).toEqual(['A fix', 'b0', 15_000])
  })

  it('drops the name and parent of a branch; Undo brings them back with the moment, also after a reload', async () => {
    const { app, work, session, branch, writer } = await opened()
    const place = () => [branch().name, branch().parent, session().cursor.at]
    app.intents.branchHere('A fix')
    app.intents.act(SUBMIT, 'submit')
    work()
    app.playback.seekTime(15_000)
    startAgain(app)
    work()
    expect(place()).toEqual(['New start', null, 10_000])
    reload({ writer, session })
    app.intents.undo()
    work()
    expect(place()).toEqual(['A fix', 'b0', 15_000])
    app.intents.redo()
    expect(place()).toEqual(['New start', null, 10_000])
  })
})
