import { expect, it } from 'vitest'
import { runToCompletion } from '#base/steps.ts'
import { submitApp } from '#content/appActions.ts'
import { SMALL } from '#live/cluster.fixture.ts'
import { repliesAt } from './replies.ts'

const app = { id: '/web', cmd: './serve', cpus: 1, mem: 64, instances: 2 }
const destroy = { atMs: 20_001, do: 'destroyApp', framework: 'marathon', app: '/web' }
const scenario = { ...SMALL, actions: [submitApp(2000, app), destroy] }
const replies = (atMs: number, ...requests) => runToCompletion(repliesAt(scenario, atMs, requests))

it('keeps the named fields, also within lists, and leaves out those that the reply lacks', () => {
  const fields = ['app.tasks.state', 'app.id', 'app.lastTaskFailure', 'app.constructor']
  const tasks = [{ state: 'TASK_RUNNING' }, { state: 'TASK_RUNNING' }]
  expect(replies(20_000, { path: '/v2/apps/web', fields })).toEqual([
    { status: 200, json: { app: { tasks, id: '/web' } }, isExcerpt: true },
  ])
})

it('shows an error whole', () => {
  expect(replies(1500, { path: '/v2/apps/web', fields: ['app.id'] })).toEqual([
    { status: 404, json: { message: "App '/web' does not exist" }, isExcerpt: false },
  ])
})

it('answers a change without affecting the next request, and without the scenario’s later actions', () => {
  const scale = { method: 'PUT', path: '/v2/apps/web', body: { instances: 3 } }
  const [changed, read] = replies(20_000, scale, { path: '/v2/apps/web', fields: ['app.instances'] })
  expect([changed.status, read.json]).toEqual([200, { app: { instances: 2 } }])
})
