/** A lesson with a part before and after its goal, and the real judge in place of the worker that runs it. */
import { verdictOf } from '#features/lessons/analysis/judge.fixture.ts'
import { makePatch } from '#model/patch.ts'

const app = { id: '/web', cmd: 'sleep 10000', cpus: 8, mem: 64 }

export const fixAt = (atMs: number) => ({
  atMs,
  do: 'updateApp',
  framework: 'marathon',
  app: { id: '/web', cpus: 1 },
  force: true,
})

export const GOAL = {
  conditions: [{ kind: 'instances', app: '/web', count: 1 }],
  solution: { text: 'Request 1 CPU.', change: [{ op: 'add', path: '/actions/-', value: fixAt(10_000) }] },
}

export const GOAL_LESSON = {
  version: 1,
  kind: 'lesson',
  title: 'Too big',
  scenario: {
    version: 1,
    agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 2000, do: 'submitApp', framework: 'marathon', app }],
  },
  parts: [
    { text: 'It waits.', moment: { atMs: 5000 } },
    { text: 'Fix it.', moment: { atMs: 6000 }, goal: GOAL },
    { text: 'Done.', moment: { atMs: 7000 }, title: '/web is waiting', generated: ['title'] },
  ],
}

export function askJudge({ goal, text, original }) {
  const scenario = JSON.parse(original)
  return Promise.resolve({ ok: true, answer: verdictOf(goal, scenario, makePatch(scenario, JSON.parse(text))) })
}
