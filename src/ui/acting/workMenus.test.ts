// @module-tag long
import { existingApps } from '#narration/cluster/apps.ts'
import { historyOf } from '#facts/history/history.ts'
import { summarizeBatchTasks } from '#facts/why/batchTasks.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { expect, it } from 'vitest'
import { actionLabel } from './actionLabel.ts'
import { userOf, WEB } from './user.fixture.ts'
import { appMenuEntries, jobKillMenu, taskMenuEntries } from './workMenus.ts'

const container = { name: 'a', exec: { command: { shell: './serve' } }, resources: { cpus: 1, mem: 64 } }
const POD = { framework: 'marathon', ...podRequest({ id: '/web', containers: [container] }) }

it.each([
  ['an app', WEB],
  ['a pod', POD],
])('ships a broken version of %s from its menu, and rolls it back', async (_, submission) => {
  const { app, act, watch, moment, branch } = await userOf()
  const snapshot = () => existingApps(moment().now.trace, moment().now.ordinal)[0]
  const choose = (name) => {
    appMenuEntries(app, WORDS, snapshot())
      .find(({ label }) => label === name)
      .run()
    return watch()
  }
  await act(submission)
  await choose('Ship a broken version')
  expect(snapshot().point.deployments).toHaveLength(1)
  await choose('Roll back /web')
  const rollback = branch().document.actions.at(-1)
  expect(actionLabel(WORDS, rollback)).toBe('Roll back /web')
  expect(actionLabel(WORDS, { ...rollback, force: true })).toBe('Cancel the deployment of /web')
})

it('has the results of a crash loop that is rolled back, and of a full cluster that is freed', async () => {
  const { app, act, watch, moment } = await userOf()
  const choose = (name) => {
    const { trace, ordinal } = moment().now
    appMenuEntries(app, WORDS, existingApps(trace, ordinal)[0])
      .find(({ label }) => label === name)
      .run()
    return watch()
  }
  const expectResult = (after, headline, isTrouble) =>
    expect({ ...moment().result }).toMatchObject({
      after: expect.stringContaining(after),
      headline: expect.stringMatching(headline),
      isTrouble,
    })
  await act(WEB)
  await act({ ...WEB, do: 'updateApp', replace: true, app: { ...WEB.app, cmd: 'sleep 2; exit 1' } })
  expectResult('was updated', /^Version 2 of \/web keeps failing$/, true)
  await choose('Roll back /web')
  expectResult('was rolled back', /^\/web is running again$/, false)
  await choose('Upgrade to version 4')
  expectResult('was updated', /^Version 4 of \/web is running(?: after .+)?$/, false)
  await act({ ...WEB, app: { ...WEB.app, id: '/api', instances: 11 } })
  expectResult('was submitted', /^\/api is waiting$/, true)
  await choose('Destroy /web')
  expectResult('request to destroy', /^\/api is running; \d of 11 instances waited [\d.]+\ss$/, false)
})

const smallApp = (id, cpus) => ({ id, cmd: './serve', cpus, mem: 64 })

it('says that a rollback undoes the deployment of the whole group', async () => {
  const { app, act, watch, moment, read } = await userOf()
  const group = { id: '/shop', apps: [smallApp('db', 0.5), smallApp('api', 0.5), smallApp('big', 99)] }
  await act({ do: 'submitGroup', framework: 'marathon', group })
  const db = existingApps(moment().now.trace, moment().now.ordinal).find(({ point }) => point.id === '/shop/db')
  const entry = appMenuEntries(app, WORDS, db).find(({ label }) => label.startsWith('Roll back'))
  expect(entry.label).toBe('Roll back /shop/db and 2 other apps')
  entry.run()
  await watch()
  expect(read().slice(1, 3)).toEqual(['3 apps are gone', 'The rollback removed /shop/api, /shop/big, /shop/db.'])
})

async function jobOf(spec) {
  const user = await userOf()
  const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096' }]
  const document = { version: 1, untilMs: null, agents, frameworks: [{ id: 'batch', kind: 'batch' }] }
  user.app.intents.openDocument(document, { name: '', base: null })
  user.work()
  user.app.playback.seekTime(2000)
  await user.act({
    do: 'submitTasks',
    framework: 'batch',
    tasks: [{ id: 'report', mem: 32, runMs: null, ...spec }],
  })
  const job = () => historyOf(user.moment().now).workload('report')
  return { ...user, job, entry: jobKillMenu(user.app, WORDS, job())[0].items[0] }
}

it.each([
  [{ cpus: 1, count: 3 }, /^3 tasks were killed. The job/],
  [{ cpus: 2, count: 5 }, /^2 tasks were killed. 3 waiting tasks were withdrawn/],
  [{ cpus: 9, count: 3 }, /^3 waiting tasks were withdrawn/],
  [{ cpus: 1, count: 50, intervalMs: 3000, runMs: 1000 }, /no more tasks/],
])('stops the job %j for good, in one step', async (spec, detail) => {
  const { app, watch, work, moment, job, entry, branch, read } = await jobOf(spec)
  expect(entry.label).toBe('Stop report')
  entry.run()
  await watch()
  expect(read().slice(1, 3)).toEqual(['report has stopped', expect.stringMatching(detail)])
  const launched = job().tasks.length
  app.playback.seekTime(60_000)
  work()
  expect(job().tasks.map(({ steps }) => steps.at(-1).state)).toEqual(Array(launched).fill('ended'))
  const { now } = moment()
  expect(summarizeBatchTasks(now, now.scenario.frameworks[0]).instances.wanted).toBe(0)
  expect(jobKillMenu(app, WORDS, job())).toEqual([])
  app.intents.undo()
  expect(branch().document.actions).toHaveLength(1)
})

it.each([
  ['an app', WEB, true],
  ['a pod', POD, false],
])('offers to kill and scale only where Marathon can: %s', async (_, submission, isOffered) => {
  const { app, act, moment } = await userOf()
  await act(submission)
  const [{ id }] = historyOf(moment().now).workload('/web').tasks
  const entries = taskMenuEntries(app, WORDS, { id, framework: 'marathon', isRunning: true })
  expect(entries.some(({ label }) => label.includes('scale'))).toBe(isOffered)
})
