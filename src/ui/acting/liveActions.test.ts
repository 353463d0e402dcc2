import { loadDictionary } from '#content/locales/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { liveStore } from '#store/live/live.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { applyLiveDocument } from '#store/session/branches.ts'
import { currentBranch } from '#store/session/session.ts'
import { expect, it, onTestFinished, vi } from 'vitest'
import { removalMenuEntry } from '../editing/removals.ts'
import { openText } from '../panels/edit/import/openFiles.ts'
import { fixChoice } from '../panels/explain/why/fixSearch.ts'
import { performGroupAction } from './groupActions.ts'
import { performUserAction } from './perform.ts'

const WORDS = makeWords('en', await loadDictionary('en'))

function openLive() {
  const { app, work } = nearApp()
  app.intents.openDocument({ ...PLAYGROUND, untilMs: 5000 }, { name: '', base: null })
  work()
  const send = vi.fn(() => true)
  const { workspace, current } = app.store.getState()
  liveStore.setState({ shownIn: { workspace, branch: current }, followsPresent: true, send })
  onTestFinished(() => liveStore.setState({ shownIn: null, followsPresent: false, send: null }))
  return { app, work, send, noticeKeys: () => app.store.getState().notices.map(({ key }) => key) }
}

it('sends an import to a live cluster, and confirms it only when the server has', async () => {
  const { app, send, noticeKeys } = openLive()
  await openText(app, WORDS, '{ "id": "/web", "cmd": "sleep 9" }')
  const [actions, onPerformed] = send.mock.calls[0]
  expect(actions).toMatchObject([{ do: 'submitApp', framework: 'marathon', app: { id: '/web' } }])
  expect([noticeKeys(), currentBranch(app.store.getState()).undo]).toEqual([[], []])
  onPerformed(5001)
  expect(noticeKeys()).toEqual(['notice.import.submitted'])
})

it('reports that a live Marathon has refused an action', async () => {
  const { app, work, send, noticeKeys } = openLive()
  const action = { do: 'submitApp', framework: 'marathon', app: { id: '/web' } }
  performUserAction(app, WORDS, action)
  send.mock.calls[0][1](5400)
  await new Promise((resolve) => setTimeout(resolve))
  // A request would show the progress card until the cluster's clock has passed the response.
  expect(app.opener.writer.lookAhead.requests.getState()).toEqual([])
  applyLiveDocument(app.opener.writer, { ...PLAYGROUND, actions: [{ ...action, atMs: 5400 }], untilMs: 8000 })
  await vi.waitFor(() => {
    work()
    expect(noticeKeys()).toEqual(['notice.actionRefused'])
  })
})

it('reports each refusal among the actions of a live fix', async () => {
  const { app, work, send } = openLive()
  const drafts = [
    { do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep 9' } },
    { do: 'submitApp', framework: 'marathon', app: { id: '/db' } },
    { do: 'restartApp', framework: 'marathon', app: '/none' },
  ]
  performGroupAction(app, WORDS, drafts, 'Fix')
  send.mock.calls[0][1](5400)
  const actions = drafts.map((draft, n) => ({ ...draft, atMs: 5400 + n }))
  applyLiveDocument(app.opener.writer, { ...PLAYGROUND, actions, untilMs: 8000 })
  await vi.waitFor(() => {
    work()
    expect(app.store.getState().notices.map(({ params }) => params.status)).toEqual([422, 404])
  })
})

it('says that a removal has left the live cluster, beside what else it has removed', async () => {
  const { app, work, noticeKeys } = openLive()
  const actions = [{ atMs: 4000, do: 'powerOff', agent: 'agent-1' }]
  applyLiveDocument(app.opener.writer, { ...PLAYGROUND, actions, untilMs: 8000 })
  work()
  removalMenuEntry(app, WORDS, 'agent-1').run()
  await vi.waitFor(() => expect(noticeKeys()).toHaveLength(2))
  expect(noticeKeys()[0]).toBe('notice.branchedFromLive')
})

function liveFix(app, change) {
  const { cursor } = app.store.getState()
  const question = { subject: { app: '/web' }, document: currentBranch(app.store.getState()).document, cursor }
  return fixChoice(
    app,
    WORDS,
    question,
    {
      does: 'force',
      facts: {},
      price: { safeguards: [], missing: 0, outageMs: 0 },
      displacesTasksOf: [],
      change,
      launchesAtMs: 1000,
    },
    null,
  )
}

it('sends a fix to the live cluster', () => {
  const { app, send } = openLive()
  const action = { do: 'addAgent', agent: { id: 'big', resources: 'cpus:16;mem:4096' } }
  liveFix(app, [{ op: 'add', path: '/actions', value: [{ ...action, atMs: 0 }] }]).run()
  expect(send.mock.calls[0][0]).toEqual([action])
  expect(app.store.getState().branchIds).toHaveLength(1)
})

it('sends a fix to the live cluster after its clock has moved on', () => {
  const { app, send } = openLive()
  app.playback.seekTime(4000)
  const action = { do: 'addAgent', agent: { id: 'big', resources: 'cpus:16;mem:4096' } }
  liveFix(app, [{ op: 'add', path: '/actions', value: [{ ...action, atMs: 1000 }] }]).run()
  expect(send).toHaveBeenCalledWith([action], expect.anything())
})

it('says beforehand that a fix of the setup does not change the live cluster', () => {
  const { app, send } = openLive()
  const choice = liveFix(app, [{ op: 'add', path: '/seed', value: 7 }])
  expect(choice.price).toMatch(/does not change the live cluster/)
  choice.run()
  expect(send).not.toHaveBeenCalled()
})
