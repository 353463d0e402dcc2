import { makeWords } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { expect, it } from 'vitest'
import { endMark, endText, taskBars } from './taskBars.ts'
import { seenRun, seenUntil } from './timeline.fixture.ts'

it.each([
  ['Command exited with status 1', '失败：以退出码 1 退出'],
  ["Failed to run 'docker pull': exited with status 1", "失败：Failed to run 'docker pull': exited with status 1"],
])('translates only the exit of the task itself: %s', (message, text) => {
  const run = { words: makeWords('zh', zh).with('timeline'), names: {} }
  expect(endText(run, { end: { cause: 'failed', message } })).toBe(text)
})

it('does not call a task starting while only its status update is late', () => {
  const variantsAfter = (...faults) => {
    const run = seenRun({ ...FIRST_APP, untilMs: 40_000, actions: [...FIRST_APP.actions, ...faults] })
    const [task] = [...run.history.workloads.values()][0].tasks
    return taskBars(run, task).map(({ variant, fromMs }) => `${variant} ${Math.round(fromMs / 1000)}`)
  }
  expect(variantsAfter().map((bar) => bar.split(' ')[0])).toEqual(['starting', 'serving'])
  const crash = [
    { atMs: 9050, do: 'crashMaster' },
    { atMs: 14_050, do: 'restartMaster' },
  ]
  expect(variantsAfter(...crash)).toEqual(['starting 9', 'unconfirmed 9', 'serving 19'])
})

it('marks a lost task as failed only once its process has ended', () => {
  const run = seenRun({
    version: 1,
    agents: [{ id: 'node', resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'batch', kind: 'batch', tasks: [{ id: 'mailer', cpus: 1, mem: 64, runMs: null }] }],
    actions: [
      { atMs: 5000, do: 'cutLink', between: ['node', 'master'] },
      { atMs: 120_000, do: 'powerOff', agent: 'node' },
    ],
    untilMs: 130_000,
  })
  const [task] = run.history.tasks
  expect(taskBars(seenUntil(run, 110_000), task).at(-1).variant).toBe('unreachable')
  expect(endMark(seenUntil(run, 110_000), task)).toEqual([])
  expect(endMark(run, task)).toMatchObject([{ variant: 'failed', fromMs: 120_000 }])
})
