import { expect, it } from 'vitest'
import { Notes } from '../note.ts'
import { scenarioFromDump } from './document.ts'
import { parseMasterResponse } from './read.ts'

const task = (app, n, state) => ({
  id: `${app}.aaaaaaaa-bbbb-11e6-8ccc-00000000000${n}`,
  framework_id: 'F',
  slave_id: 'S',
  state,
  resources: { cpus: 0.5, mem: 64 },
})
const slaves = [{ id: 'S', hostname: 'node', resources: { cpus: 4, mem: 4096 } }]
const info = { id: 'F', name: 'marathon' }
const lists = {
  tasks: [task('ledger', 9, 'TASK_RUNNING')],
  completed_tasks: [
    ...[0, 1, 2, 3].map((n) => task('ledger', n, 'TASK_FAILED')),
    task('ledger', 4, 'TASK_KILLED'),
    task('shop_api', 5, 'TASK_FAILED'),
  ],
}

it.each([
  ['/state', { slaves, frameworks: [{ ...info, ...lists }] }],
  [
    'GET_STATE',
    { get_agents: { agents: slaves }, get_frameworks: { frameworks: [{ framework_info: info }] }, get_tasks: lists },
  ],
])('counts the failed tasks in %s, also of an app between two attempts', (_route, answer) => {
  const notes = new Notes()
  scenarioFromDump(parseMasterResponse(answer), { apps: [], frameworkIds: [], roles: {} }, notes)
  expect(notes.all().map(({ key, params }) => `${key}: ${params.names}`)).toEqual([
    'failedTasks: /ledger (4)',
    'onlyFailedTasks: /shop/api (1)',
  ])
})
