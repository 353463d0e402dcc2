// @module-tag long
import { historyOf } from '#facts/history/history.ts'
import { stepAt } from '#facts/history/steps.ts'
import { currentBranch, playbackMoment } from '#store/session/session.ts'
import { expect, it } from 'vitest'
import { buildActionForm, parseActionForm } from '../panels/act/operate/actionForm.ts'
import { actionContextAt } from './actionContext.ts'
import { userOf } from './user.fixture.ts'
import { taskActions } from './workMenus.ts'

const batch = (id: string, task = {}) => ({ id, kind: 'batch', tasks: [{ id: 'etl', cpus: 1, mem: 64, ...task }] })

async function open(frameworks, actions = []) {
  const user = await userOf()
  const agents = [{ id: 'agent', resources: 'cpus:4;mem:4096', imagePullMs: [60_000, 60_000] }]
  user.app.intents.openDocument({ version: 1, agents, frameworks, actions }, { name: '', base: null })
  user.work()
  user.app.playback.seekTime(20_000)
  user.work()
  const now = () => playbackMoment(user.app.store.getState())
  const tasks = () => historyOf(now()).tasksWithId('etl', now().ordinal)
  return {
    ...user,
    now,
    tasks,
    ended: () =>
      tasks().flatMap(({ framework, steps }) => (stepAt(steps, now().ordinal).state === 'ended' ? framework : [])),
  }
}

it.each(['killTask', 'failTask', 'exceedMemory', 'finishTask'].flatMap((name) => ['a', 'b'].map((id) => [name, id])))(
  '%s in the menu of a task of %s spares the other framework’s task with that id',
  async (name, framework) => {
    const user = await open([batch('a'), batch('b')])
    expect([user.tasks().length, user.ended()]).toEqual([2, []])
    await user.act(taskActions(user.app, { id: 'etl', framework, isRunning: true }).find((one) => one.do === name))
    expect(user.ended()).toEqual([framework])
    expect(user.moment().chapter.subject).toBe(framework)
  },
)

it.each(['a', 'b'])('failTask fails only the launch of %s', async (framework) => {
  const slow = { image: 'etl' }
  const user = await open([batch('a', slow), batch('b', slow)])
  await user.act({ do: 'failTask', framework, task: 'etl' })
  expect(user.ended()).toEqual([framework])
})

it('the form of all actions lets the user choose the framework', async () => {
  const user = await open([batch('a'), batch('b')])
  const { document } = currentBranch(user.app.store.getState())
  const { fields, texts } = buildActionForm(document, 'failTask', actionContextAt(user.now()), { framework: 'b' })
  expect(fields.find(({ key }) => key === 'framework').choices.toSorted()).toEqual(['a', 'b'])
  await user.act(parseActionForm('failTask', fields, texts).act)
  expect(user.ended()).toEqual(['b'])
})

it('reaches the task of an external scheduler that subscribed under another name', async () => {
  const call = (atMs: number, body) => ({ atMs, do: 'call', framework: 'mine', call: body })
  const subscribe = call(2000, { type: 'SUBSCRIBE', subscribe: { framework_info: { user: 'root', name: 'My jobs' } } })
  const external = [
    { ...batch('a'), suppressWhenIdle: true },
    { id: 'mine', kind: 'external' },
  ]
  const { trace } = (await open(external, [subscribe])).now()
  const sent = Array.from({ length: trace.count }, (_, i) => i).find(
    (i) => trace.typeOf(i) === 'sent' && trace.nameAt(i) === 'OFFERS',
  )
  const [{ id, agentId }] = trace.body(sent).offers
  const resources = [{ name: 'cpus', type: 'SCALAR', scalar: { value: 1 } }]
  const task = {
    name: 'etl',
    task_id: { value: 'etl' },
    agent_id: { value: agentId },
    resources,
    command: { value: 'sleep 600' },
  }
  const accept = { offer_ids: [{ value: id }], operations: [{ type: 'LAUNCH', launch: { task_infos: [task] } }] }
  const framework_id = { value: trace.body(sent).offers[0].frameworkId }
  const user = await open(external, [subscribe, call(15_000, { type: 'ACCEPT', framework_id, accept })])
  const { framework } = user.tasks().at(-1).workload
  expect(framework).toBe('My jobs')
  await user.act(taskActions(user.app, { id: 'etl', framework, isRunning: true }).find((one) => one.do === 'failTask'))
  // The scheduler acknowledges nothing, so the master learns of the failure when the agent repeats its first update.
  user.app.playback.seekTime(30_000)
  user.work()
  expect(user.ended()).toEqual(['mine'])
})

it('says that a task is not launched yet only if its job will launch it', async () => {
  const kills = ['etl-1', 'etl-2'].map((task) => ({ atMs: 5000, do: 'killTask', framework: 'a', task }))
  const { now } = await open([batch('a', { count: 2, cpus: 4 })], kills)
  const refusals = historyOf(now()).actions.map(({ action }) => action.impossible)
  expect(refusals).toEqual(['etl-1 is not launched yet', 'task etl-2 does not run'])
})
