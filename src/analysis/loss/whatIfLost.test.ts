// @module-tag long
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { summaryLines } from '#narration/chapters/summary.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { describe, expect, it } from 'vitest'
import { launchIn } from './ask.fixture.ts'
import { APP, LAUNCHES } from './launches.fixture.ts'

function summaryOf(document: ScenarioDocument, lang: 'en' | 'zh' = 'en'): string {
  const { overview, end } = overviewOfRun(document, lang)
  return summaryLines(overview, end, ' ').join('\n')
}

const appWith = (...actions: Action[]): ScenarioDocument => ({ ...APP, actions: [...(APP.actions ?? []), ...actions] })

describe('a lost message of a launch', () => {
  const { ask } = launchIn(APP)

  it.each([
    ['POST /v2/apps', 'not at all', /nobody repeats it/],
    ['UPDATE_FRAMEWORK', '5.2 s later', /repeats its revive/],
    ['ResourceOffersMessage', 'not within an hour', /no offer timeout/],
    ['ACCEPT', '305 s later', /launch timeout.* agent-1 stays open/],
    ['DECLINE', 'on time', /agent-2 stays open/],
    ['RunTaskMessage agent', 'not within an hour', /agent-1 ignores the kill.* has not reached agent-1/],
    ['RegisterExecutorMessage', '62 s later', /60 s .* registration timeout/],
    ['ExecutorRegisteredMessage', '306 s later', /driver ignores the task.* launch timeout/],
    ['RunTaskMessage execdriver', '306 s later', /launch timeout/],
    ['StatusUpdateMessage agent TASK_STARTING', 'on time', /TASK_RUNNING follows/],
    ['StatusUpdateMessage master', '10 s later', /agent-1 .* repeats the update after 10 s/],
    ['ACKNOWLEDGE', '10 s later', /repeats the update/],
    ['StatusUpdateMessage driver TASK_RUNNING', '4 s later', /reconciliation at 15 s/],
    ['status_update_event', 'on time', /client misses this event/],
  ])('%s: %s, and the summary of its branch gives the same reason', (message, brief, reason) => {
    const answer = ask(message)
    expect(answer).toMatchObject({ brief, reason: expect.stringMatching(reason) })
    expect(summaryOf(answer.branch)).toMatch(reason)
  })

  it('says that it is the health that Marathon sees late, if the app has a check', () => {
    const healthChecks = [{ protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 1 }]
    const actions = APP.actions.map((action) => ({ ...action, app: { ...action.app, healthChecks } }))
    expect(launchIn({ ...APP, actions }).ask('ACKNOWLEDGE').headline).toMatch(/^Marathon would see \/web healthy/)
  })

  it('says if only the scheduler is late', () => {
    expect(ask('ACKNOWLEDGE').headline).toBe('Marathon would see /web running 10 s later')
    expect(ask('RegisterExecutorMessage').headline).toBe('/web would run 62 s later')
  })

  it('finds the revive that Marathon sends for further instances', () => {
    const app = { id: '/shop', cmd: 'serve', instances: 3 }
    const three = launchIn({ ...APP, actions: [{ atMs: 10_000, do: 'submitApp', framework: 'marathon', app }] })
    expect(three.ask('UPDATE_FRAMEWORK')).toMatchObject({
      brief: '0.2 s later',
      reason: expect.stringMatching(/repeats its revive after 1.2 s/),
    })
  })

  it('follows an offer timeout', () => {
    const timed = launchIn({ ...APP, master: { offerTimeoutMs: 30_000 } })
    expect(timed.ask('ResourceOffersMessage')).toMatchObject({
      verdict: 'later',
      effects: { repair: { kind: 'offerTimeout' } },
    })
    expect(timed.ask('ACCEPT').effects).toMatchObject({ onOffer: [], repair: { kind: 'launchTimeout' } })
    expect(timed.ask('DECLINE').reason).toContain('until the offer timeout of 30 s')
  })

  it('is judged without the later actions', () => {
    expect(launchIn(appWith({ atMs: 20_000, do: 'crashMaster' })).ask('ACCEPT').delayMs).toBe(ask('ACCEPT').delayMs)
  })

  it('has no answer if the launch does not complete anyway', () => {
    const tooSmall = { ...APP, agents: [{ id: 'a', resources: 'cpus:0.5;mem:64' }] }
    expect(launchIn(tooSmall).ask('DECLINE').delayMs).toBeNull()
  })

  it('is told alike after loseNext', () => {
    const document = appWith({ atMs: 10_500, do: 'loseNext', from: 'marathon', to: 'master', name: 'ACCEPT' })
    expect(summaryOf({ ...document, untilMs: 330_000 })).toContain(ask('ACCEPT').reason)
  })

  it('arrives if its id means another message, which the summary says', () => {
    expect(summaryOf(appWith({ ...ask('DECLINE').loss, name: 'ACCEPT' }))).toMatch(
      /Nothing is lost.*another message: DECLINE/s,
    )
  })
})

it('tells both timers that follow a lost TASK_RUNNING of either container of a pod', () => {
  const { messages, nameOf, ask } = launchIn(LAUNCHES.pod)
  const answers = messages.filter((sent) => nameOf(sent) === 'UPDATE agent TASK_RUNNING').map(ask)
  const reason = /launch timeout.* old executor ignores that launch: it waits 60 s/
  expect(answers).toMatchObject(Array(2).fill({ brief: '366 s later', reason: expect.stringMatching(reason) }))
  expect(summaryOf(answers[1].branch)).toMatch(reason)
  expect(summaryOf(answers[1].branch, 'zh')).toContain('旧执行器忽略了这次启动')
})

describe('a lost message of BCS', () => {
  it.each([
    ['POST /process daemon', /reports the task as failed, and does not ask again/],
    ['200 executor', /reports the task as failed, and does not ask again/],
    ['GET /process/{id}/status', /asks the daemon again/],
    ['GET /api/storage', /^The daemon keeps waiting for the package store/],
    ['200 daemon', /^The daemon keeps waiting for the package store/],
  ])('%s has its reason', (message, reason) => {
    expect(launchIn(LAUNCHES.process).ask(message).reason).toMatch(reason)
  })

  it('is not repaired by the offer timeout, if it is the launch', () => {
    const { ask } = launchIn({ ...LAUNCHES.process, master: { offerTimeoutMs: 30_000 } })
    expect(ask('ACCEPT').reason).toMatch(
      /rescinds the offer, 20 s after the loss\. The lost ACCEPT has not been sent again\./,
    )
  })
})

describe('the map', () => {
  it.each([
    ['scaling', 'ACCEPT', /launch timeout/],
    ['upgrade', 'KILL master', /repeats the kill after 30 s/],
    ['upgrade', 'StatusUpdateMessage agent TASK_KILLED', /executor exits .* agent-1 reports the task’s end/],
    ['pod', 'LAUNCH_GROUP', /launch timeout|kills the task/],
    ['job', 'ACCEPT', /takes the task for launched/],
    ['process', 'UPDATE agent TASK_RUNNING', /reports the state again/],
  ] as const)('of a %s has %s', (kind, message, reason) => {
    const { map, nameOf, ask } = launchIn(LAUNCHES[kind])
    expect(map.messages.map(nameOf)).toContainEqual(expect.stringContaining(message))
    expect(ask(message).reason).toMatch(reason)
  })

  it.each([
    [12, 11, 0],
    [60, 50, 9],
    [500, 4, 495],
  ])('of %i agents has %i declines, and counts %i more', (count, shown, omittedCount) => {
    const { map, nameOf } = launchIn({ ...APP, agents: [{ ...APP.agents[0], count }], untilMs: 12_000 })
    const names = map.messages.map(nameOf)
    expect([names.filter((name) => name === 'DECLINE master').length, map.omittedCount]).toEqual([shown, omittedCount])
    expect(names).toContain('StatusUpdateMessage driver TASK_RUNNING')
  })

  it('has the hops of one instance, and the shared ones', () => {
    const [first, second] = [launchIn(LAUNCHES.scaling, 0), launchIn(LAUNCHES.scaling, 1)]
    const shared = first.map.messages.filter((sent) => second.map.messages.includes(sent)).map(first.nameOf)
    expect(shared).toContain('ResourceOffersMessage driver')
    expect(shared).not.toContain('RunTaskMessage agent')
    expect(second.map.messages.map(second.nameOf).filter((name) => name === 'RunTaskMessage agent')).toHaveLength(1)
  })
})
