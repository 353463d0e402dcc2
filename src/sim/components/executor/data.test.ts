import { describe, expect, it } from 'vitest'
import { aTask, anAgent, runTask, statuses, tell } from '../agent/world.fixture.ts'

describe('the data of a task for a custom executor', () => {
  it.each([
    ['base64', 'c2xlZXAgMTsgZXhpdCAz', 'TASK_FAILED'],
    ['plain text', 'sleep 1; exit 3', 'TASK_FAILED'],
    ['plain text that is also valid base64', 'true', 'TASK_FINISHED'],
  ])('is read as a command in %s', (_form, data, state) => {
    const { command: _command, ...task } = aTask('t0')
    const executor = { type: 'CUSTOM', executorId: 'custom', resources: '' } as const
    const result = tell(anAgent(), { cues: [runTask(3000, { ...task, executor, data })] })
    expect(statuses(result).at(-1)).toContain(state)
  })
})
