import { expect, it } from 'vitest'
import type { ActionApi } from '../../kernel/definition.ts'
import { taskNamed } from './taskNamed.ts'

it('finds the only task of an app while two Marathons are down', () => {
  const taskId = 'web.instance-00000000-0000-1000-8000-000000000000._app.1'
  const tasks = new Map([[taskId, { taskId, state: 'TASK_RUNNING' }]])
  const api = {
    scenario: { frameworks: ['a', 'b'].map((id) => ({ id, kind: 'marathon' })) },
    dataOf: (id: string) => (id === 'master' ? { frameworks: new Map([['a', { tasks }]]) } : null),
    stateOf: () => null,
    restartsAt: () => null,
    processUp: () => false,
  } as unknown as ActionApi
  expect(taskNamed(api, '/web')).toEqual({ task: taskId })
})
