import { makeRng } from '#base/rng.ts'
import { describe, expect, it, onTestFinished } from 'vitest'
import { runCommand } from '../commands/commands.ts'
import { liveStore } from '../live/live.ts'
import { openWhatIf } from '../session/openWhatIf.ts'
import { cursorAtRecord } from '../session/session.ts'
import { stopsIn } from '../session/shownDiagram.ts'
import { isPanelOpen } from '../session/sidePanels.ts'
import { momentOf } from './moment.ts'
import { adjacentRow, selectedCursor, sessionForAction } from './selectedRow.ts'
import { problemsOfSelecting, screenOf } from './selecting.fixture.ts'
import { afterSettling } from './settling.ts'
import { watching, WORDS } from './watching.fixture.ts'

const VIEWS = [{ figure: 'overview' }, { depth: 1 }, { depth: 2 }, { depth: 3 }]
const MAX_STEPS = 40

async function atEnd(id = 'first-app', view = VIEWS[0]) {
  const user = await watching(id)
  user.app.playback.toEnd()
  user.work()
  user.app.intents.setView(view)
  return { ...user, session: user.app.store.getState }
}

async function withAcceptSelected(view = VIEWS[0]) {
  const user = await atEnd('first-app', view)
  const { trace } = user.branch()
  const ordinal = trace.name.findIndex((name) => trace.text(name) === 'ACCEPT')
  user.app.playback.selectRow({ ordinal })
  return { ...user, ordinal, end: user.session().cursor, row: selectedCursor(user.session()) }
}

describe.each(['first-app', 'bcs-launch', 'two-frameworks', 'rolling-upgrade'])('in %s', (id) => {
  it.each(VIEWS)(
    'Next takes a selection through the same screens as the cursor: %o',
    { tags: 'long' },
    async (view) => {
      const { app, session, branch } = await atEnd(id, view)
      const unselected = session()
      const { nextStop } = stopsIn(unselected)
      app.playback.selectRow(adjacentRow(unselected, -1, 1))
      let stop = nextStop(-1)
      for (let n = 0; n < MAX_STEPS && stop?.ordinal < unselected.cursor.ordinal; n += 1) {
        const stepped = { ...unselected, cursor: cursorAtRecord(branch().trace, stop.ordinal) }
        expect(selectedCursor(session()), stop.rowId).toEqual(stepped.cursor)
        if (momentOf(session(), WORDS).precedesResult) {
          app.playback.step(1)
          // The last result is the one at the cursor.
          if (!nextStop(stop.ordinal))
            return expect(session()).toMatchObject({ selection: null, cursor: unselected.cursor })
        }
        expect(screenOf(session()), stop.rowId).toEqual(screenOf(stepped))
        app.playback.step(1)
        stop = nextStop(stop.ordinal)
      }
      expect(session().cursor).toBe(unselected.cursor)
    },
  )

  it('a random row shows the same selected as stepped to', { tags: 'long' }, async () => {
    const [user, rng] = [await atEnd(id), makeRng(1, id)]
    for (let n = 0; n < 20; n += 1) expect(problemsOfSelecting(user, rng)).toEqual([])
  })
})

it('moves the selection by the twelve steps', async () => {
  const { app, session, row, end } = await withAcceptSelected({ depth: 1 })
  runCommand(app, 'previousBeat')
  expect(selectedCursor(session()).ordinal).toBeLessThan(row.ordinal)
  runCommand(app, 'nextBeat')
  expect([selectedCursor(session()), session().cursor]).toEqual([row, end])
})

it('plays from the selected row, also at the end of a run', async () => {
  const { app, session, row } = await withAcceptSelected()
  const cursors = []
  app.store.subscribe(({ playing, cursor }) => playing && cursors.push(cursor))
  runCommand(app, 'play')
  expect([cursors[0], session().selection]).toEqual([row, null])
})

it('opens What if at the selected row, and returns to the playback position', async () => {
  const { app, session, row, end } = await withAcceptSelected()
  openWhatIf(app)
  expect(session()).toMatchObject({ cursor: row, selection: { kind: 'whatIf' } })
  runCommand(app, 'escape')
  expect([session().cursor, selectedCursor(session())]).toEqual([end, row])
})

it.each(['toStart', 'toEnd', 'escape'])('deselects at the command %s', async (command) => {
  const { app, session } = await withAcceptSelected()
  runCommand(app, command)
  expect(session().selection).toBeNull()
})

it('acts at the selected row in a new branch, and stays as it was if the action is refused', async () => {
  const { app, session, row, end, branch } = await withAcceptSelected()
  afterSettling(app, WORDS, () => false)
  expect([session().cursor, selectedCursor(session())]).toEqual([end, row])
  afterSettling(app, WORDS, () => app.intents.act({ do: 'crashMaster' }, 'crash'))
  expect(branch().scenario.actions).toContainEqual(expect.objectContaining({ do: 'crashMaster', atMs: row.at + 1 }))
  expect(session().branchIds).toHaveLength(2)
})

it('neither pauses a live session nor redirects its actions', async () => {
  const { app, session, ordinal, row, end, leave } = await withAcceptSelected()
  leave()
  liveStore.setState({ shownIn: { workspace: session().workspace, branch: session().current } })
  onTestFinished(() => liveStore.setState({ shownIn: null }))
  app.intents.setPlaying(true)
  app.playback.selectRow({ ordinal })
  expect([session().playing, selectedCursor(session()), sessionForAction(app).cursor]).toEqual([true, row, end])
})

it('opens the details only on request, and keeps them while the selection moves', async () => {
  const { app, session } = await withAcceptSelected()
  const isOpenAfter = (command: string): boolean => (runCommand(app, command), isPanelOpen('inspector', session()))
  expect(['step', 'inspector', 'back', 'escape', 'selectNext'].map(isOpenAfter)).toEqual([
    false,
    true,
    true,
    false,
    false,
  ])
})
