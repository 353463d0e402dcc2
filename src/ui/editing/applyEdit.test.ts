import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { launchChapterOf } from '#narration/chapters/launches.ts'
import { patternKeysOf } from '#facts/records/messageTarget.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { canBeLost, lossOf } from '#facts/recovery/messages.ts'
import { sampleProcess } from '#model/actions/samples.ts'
import { withAction } from '#model/scenario/edit.ts'
import { withActionAt, withEntryMoved } from '#model/scenario/timedEntries.ts'
import { nearApp } from '#store/nearApp.fixture.ts'
import { withDelivery } from '#store/session/delivery.ts'
import { currentBranch } from '#store/session/session.ts'
import { describe, expect, it } from 'vitest'
import { applyEdit } from './applyEdit.ts'

const words = makeWords('en', en)
const framework = 'marathon'
const submit = (atMs, id) => ({ atMs, do: 'submitApp', framework, app: { id, cmd: 'sleep 999', cpus: 1, mem: 64 } })
const playground = (...actions) => ({ ...PLAYGROUND, actions, untilMs: 40_000 })
const FIRST = { list: 'actions', index: 0 }

async function opened(document) {
  const { app, work } = nearApp()
  const session = () => app.store.getState()
  const branch = () => currentBranch(session())
  const rest = async () => {
    for (let turn = 0; turn < 4; turn += 1) await Promise.resolve(work())
  }
  const edit = async (change, series?) => {
    expect(applyEdit(app, words, { change, describe: () => '', series })).toBe(true)
    await rest()
  }
  const records = (type, name?) => {
    const { trace } = branch()
    return [...Array(trace.count).keys()].filter((i) => trace.typeOf(i) === type && (!name || trace.nameAt(i) === name))
  }
  expect(app.intents.openDocument(document, { name: '', base: null })).toBe(true)
  app.intents.seek({ ordinal: -1, at: 35_000 })
  await rest()
  return {
    app,
    session,
    branch,
    rest,
    edit,
    records,
    move: (atMs, entry = FIRST, series?) => edit((current) => withEntryMoved(current, entry, atMs), series),
    notices: () => session().notices.map(({ key, params }) => `${key} ${params.list}`),
    lost: () => records('lost').map((i) => branch().trace.nameAt(i)),
  }
}

async function withLoss(document, name, nth = 0) {
  const { branch, records } = await opened(document)
  const keys = patternKeysOf(branch().trace, records('sent', name).at(nth))
  return opened(withAction(document, { ...keys, do: 'loseMessage' }))
}

describe('a lost message', () => {
  const container = { name: 'c', exec: { command: { shell: 'sleep 999' } }, resources: { cpus: 1, mem: 64 } }
  const pod = {
    atMs: 10_000,
    do: 'request',
    framework,
    method: 'POST',
    path: '/v2/pods',
    body: { id: '/p', containers: [container] },
  }
  const process = { atMs: 10_000, do: 'submitProcess', framework: 'bcs', process: sampleProcess('game') }
  const batch = { id: 'jobs', kind: 'batch', startAtMs: 10_000, tasks: [{ id: 'job', cpus: 1, mem: 64 }] }

  it.each([
    ['an app', playground(submit(10_000, '/web')), FIRST],
    ['a pod', playground(pod), FIRST],
    ['a BCS process', { ...playground(process), frameworks: [{ id: 'bcs', kind: 'bcs' }] }, FIRST],
    ['a late framework', { ...playground(), frameworks: [batch] }, { list: 'frameworks', index: 0 }],
  ])('moves with the launch of %s', { tags: 'long', timeout: 120_000 }, async (_, given, entry) => {
    const document = { ...given, agents: [{ id: 'agent', resources: 'cpus:4;mem:4096;disk:9999' }] }
    const { branch, records } = await opened(document)
    const { trace, scenario } = branch()
    const [run, scan] = [runIndex(trace, scenario), scanOf(trace, scenario)]
    // In some runs the BCS executor skips TASK_STARTING, so its status updates cannot be compared.
    const isComparable = (i) => scenario.frameworks[0].kind !== 'bcs' || !/update|acknowledg|202/i.test(trace.nameAt(i))
    const messages = records('sent').filter((i) => canBeLost(run, i) && launchChapterOf(scan, i) && isComparable(i))
    expect(messages.length).toBeGreaterThan(7)
    for (const [n, sent] of messages.entries()) {
      // Every other action has the form of earlier releases.
      const loss = n % 2 ? lossOf(trace, sent) : { ...patternKeysOf(trace, sent), do: 'loseMessage' }
      const page = await opened(withAction(document, loss))
      await page.move(20_000, entry)
      const [lost] = page.records('lost')
      const after = page.branch().trace
      const found = lost && [
        after.nameAt(lost),
        after.bodyString(after.sentRecordOf(lost), 'state'),
        after.at[lost] >= 20_000,
      ]
      expect(found, JSON.stringify(loss)).toEqual([trace.nameAt(sent), trace.bodyString(sent, 'state'), true])
      expect(page.notices()).toEqual([])
    }
  })

  it(
    'stays with its own launch when another one moves, and returns with a series of presses',
    { tags: 'long' },
    async () => {
      const page = await withLoss(playground(submit(10_000, '/a'), submit(15_000, '/b')), 'RunTaskMessage', -1)
      const { document } = page.branch()
      const series = {}
      for (const atMs of [25_000, 5000]) {
        await page.move(atMs, FIRST, series)
        expect(page.records('lost').map((i) => Math.floor(page.branch().trace.at[i] / 5000))).toEqual([3])
      }
      await page.move(10_000, FIRST, series)
      expect(page.branch()).toMatchObject({ document, undo: [] })
    },
  )

  it('returns with its launch at Undo', async () => {
    const page = await withLoss(playground(submit(10_000, '/web')), 'RunTaskMessage')
    const lostAfter20s = () => page.records('lost').map((i) => page.branch().trace.at[i] > 20_000)
    await page.move(20_000)
    expect(lostAfter20s()).toEqual([true])
    page.app.intents.undo()
    await page.rest()
    expect(lostAfter20s()).toEqual([false])
  })

  it('gets a notice if it is no longer sent, which Undo takes away', async () => {
    const page = await withLoss(playground(submit(10_000, '/web')), 'RunTaskMessage')
    await page.edit((document) =>
      withActionAt(document, 0, { ...document.actions[0], app: { id: '/web', cmd: 'sleep 9', cpus: 99 } }),
    )
    expect(page.notices()).toEqual(['notice.edit.noMessage “Lose RunTaskMessage” at 10 s'])
    page.app.intents.undo()
    await page.rest()
    expect([page.notices(), page.lost()]).toEqual([[], ['RunTaskMessage']])
  })
})

it('moves a changed arrival with its launch', async () => {
  const { branch, records } = await opened(playground(submit(10_000, '/web')))
  const [sent] = records('sent', 'RunTaskMessage')
  const page = await opened(withDelivery(branch().document, branch().trace, sent, 15_000))
  await page.move(20_000)
  expect(page.branch().trace.at[page.records('delivered', 'RunTaskMessage')[0]]).toBe(25_000)
})

it.each([0, 1])('blames a refusal on its own action, number %i of a millisecond', async (index) => {
  const scale = (app) => ({ atMs: 20_000, do: 'scaleApp', framework, app, instances: 2 })
  const page = await opened(playground(submit(10_000, '/a'), submit(10_000, '/b'), scale('/a'), scale('/b')))
  await page.move(19_990, { list: 'actions', index })
  expect(page.notices()).toEqual([expect.stringMatching(`^notice.edit.refused “[^“]*/${'ab'[index]}[^“]*” at 20 s$`)])
})

describe('Undo', () => {
  it('clears a selection that the replay would give to another record, and keeps an earlier one', async () => {
    const page = await opened(playground(submit(10_000, '/web')))
    await page.move(20_000)
    page.app.intents.select({ kind: 'record', ordinal: page.records('sent', 'RunTaskMessage')[0] })
    page.app.intents.undo()
    expect(page.session().selection).toBeNull()
    await page.rest()
    page.app.intents.select({ kind: 'record', ordinal: 5 })
    page.app.intents.redo()
    expect(page.session().selection).toEqual({ kind: 'record', ordinal: 5 })
  })

  it('brings the cursor back into a run that ends earlier', async () => {
    const page = await opened(playground(submit(10_000, '/web')))
    await page.move(200_000)
    page.app.playback.seekTime(220_000)
    await page.rest()
    expect(page.session().cursor.at).toBe(220_000)
    page.app.intents.undo()
    await page.rest()
    expect(page.session().cursor).toEqual({ at: 40_000, ordinal: page.branch().trace.count - 1 })
  })
})
