import { expect, it } from 'vitest'
import { runIndex } from '#facts/records/runIndex.ts'
import { runOf, WORDS } from './diagram.fixture.ts'
import { hostNameOf } from './hostNames.ts'

const cmd = "trap '' TERM; sleep infinity"
const containers = [{ name: 'a', resources: { cpus: 1, mem: 64 }, exec: { command: { shell: cmd } } }]
const container = { type: 'DOCKER', docker: { image: 'nginx' } }

it.each([
  ['/v2/apps', { cmd }, ['SIGTERM', 'SIGKILL']],
  ['/v2/apps', { cmd, container }, ['docker stop (SIGTERM)', 'SIGKILL by Docker']],
  ['/v2/pods', { containers }, ['SIGTERM via the agent', 'SIGKILL via the agent']],
])('names who really sends the signals of a kill: %#', (path, body, names) => {
  const request = { do: 'request', framework: 'marathon' }
  const { trace, scenario } = runOf({
    version: 1,
    agents: [{ id: 'a', resources: 'cpus:4;mem:4096;disk:1000;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [
      { ...request, atMs: 2000, method: 'POST', path, body: { id: '/web', ...body } },
      { ...request, atMs: 20_000, method: 'DELETE', path: `${path}/web` },
    ],
    untilMs: 30_000,
  })
  const context = { run: runIndex(trace, scenario), words: WORDS.with('arrows') }
  const signals = [...Array(trace.count).keys()].filter(
    (i) => context.run.isSent(i) && trace.nameAt(i).startsWith('SIG'),
  )
  expect(signals.map((i) => hostNameOf(context, i) ?? trace.nameAt(i))).toEqual(names)
})
