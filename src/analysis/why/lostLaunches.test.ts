// @module-tag long
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { describe, expect, it } from 'vitest'
import { launchIn } from '../loss/ask.fixture.ts'
import { LAUNCHES } from '../loss/launches.fixture.ts'
import { answerAt, ONLY_NEXT } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'

const SUBJECTS = { app: { app: '/web' }, pod: { app: '/pod' }, job: { framework: 'batch' }, process: { app: 'game' } }

describe('an ACCEPT that is dropped on arrival', () => {
  function withMasterCrash(kind: 'app' | 'job'): ScenarioDocument {
    const document = LAUNCHES[kind]
    const { atMs } = launchIn(document).ask('ACCEPT').loss
    const crash = [
      { atMs: atMs + 1, do: 'crashMaster' },
      { atMs: atMs + 1000, do: 'restartMaster' },
    ] as const
    return { ...document, actions: [...(document.actions ?? []), ...crash] }
  }

  it('keeps a job waiting, whatever its scheduler declines later', () => {
    expect(answerAt(withMasterCrash('job'), 25, SUBJECTS.job)).toMatchObject({
      facts: { how: 'acceptLost' },
      next: null,
    })
  })

  it('is not forecast as a start', () => {
    expect(answerAt(withMasterCrash('app'), 25, SUBJECTS.app).next?.facts).toMatchObject({ how: 'unheard' })
  })
})

describe('a launch that has reached its agent', () => {
  const afterLoss = (kind: keyof typeof SUBJECTS, message: string, seconds: number, budget = ONLY_NEXT) =>
    answerAt(launchIn(LAUNCHES[kind]).ask(message).branch, seconds, SUBJECTS[kind], budget)

  it.each([
    ['app', 'RunTaskMessage execdriver'],
    ['app', 'ExecutorRegisteredMessage'],
    ['pod', 'LAUNCH_GROUP'],
    ['job', 'RunTaskMessage execdriver'],
    ['process', 'LAUNCH_GROUP'],
  ] as const)('is not begun: %s without %s', (kind, message) => {
    expect(afterLoss(kind, message, 40)).toMatchObject({
      why: 'Starting',
      facts: { how: 'idle' },
      en: expect.stringMatching(/the executor on \S+ has not begun the task/),
      zh: expect.stringContaining('执行器尚未开始执行任务'),
    })
  })

  it.each([
    ['app', 'StatusUpdateMessage agent TASK_RUNNING', 40],
    ['pod', 'UPDATE agent TASK_RUNNING', 40],
    ['job', 'StatusUpdateMessage agent TASK_RUNNING', 20],
    ['process', 'UPDATE agent TASK_RUNNING', 35],
  ] as const)('has started unnoticed: %s without %s', (kind, message, seconds) => {
    expect(afterLoss(kind, message, seconds)).toMatchObject({
      why: 'Starting',
      facts: { how: 'started' },
      en: expect.stringMatching(/It has started on \S+, but (?:Marathon|batch|bcs) does not know that yet/),
      zh: expect.stringContaining('还不知道'),
    })
  })

  it.each([13.5, 20])('is starting at %d s, while BCS’ executor waits for its process', (seconds) => {
    expect(answerAt(LAUNCHES.process, seconds, SUBJECTS.process).en).toContain('it is starting on node-1')
  })

  it('gets the fixes of a lost launch', () => {
    const { fixes } = afterLoss('app', 'RunTaskMessage execdriver', 40, FULL_BUDGET)
    expect(fixes.map(({ does }) => does)).toEqual(['restartApp', 'restartAgent'])
  })
})
