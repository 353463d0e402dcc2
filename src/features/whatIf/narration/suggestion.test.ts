import { read } from '#narration/chapters/chapters.fixture.ts'
import { pauseAfter, resultOf } from '#narration/result/result.fixture.ts'
import { expect, it } from 'vitest'
import { suggestedSetting } from './suggestion.ts'

it.each([
  ['CPUs', { cpus: 6 }, 'cpus'],
  ['memory', { mem: 8192 }, 'mem'],
  ['both CPUs and memory', { cpus: 6, mem: 8192 }, null],
  ['a port', { requirePorts: true, portDefinitions: [{ port: 80 }] }, null],
])('suggests a request only if it can end a wait for %s', (_, needs, setting) => {
  const app = { id: '/web', cmd: './serve', cpus: 1, mem: 128, ...needs }
  const document = {
    version: 1,
    agents: [{ id: 'agent', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 2000, do: 'submitApp', framework: 'marathon', app }],
    untilMs: 10_000,
  }
  const { trace, scenario, end } = read(document)
  const now = { trace, scenario, ordinal: end, at: trace.at[end] }
  expect(suggestedSetting(now, document, resultOf(now).result)).toBe(setting)
})

it.each([
  ['has an instance', [], 'missedPings'],
  ['was drained before', [{ atMs: 6000, do: 'drainAgent', agent: 'agent-1' }], null],
])('suggests the missed ping limit only if the dead host had tasks: it %s', (_, earlier, setting) => {
  const app = { id: '/web', cmd: './serve', cpus: 3, mem: 128, instances: earlier.length > 0 ? 1 : 2 }
  const submit = { atMs: 2000, do: 'submitApp', framework: 'marathon', app }
  const document = {
    version: 1,
    agents: [{ id: 'agent', count: 2, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [submit, ...earlier, { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }],
    untilMs: 25_000,
  }
  const { trace, scenario, end } = read(document)
  const now = { trace, scenario, ordinal: end, at: trace.at[end] }
  expect(suggestedSetting(now, document, resultOf(now).result)).toBe(setting)
})

it('suggests the setting behind the largest part of an outage, not that of the last action', () => {
  const app = { id: '/web', cmd: './serve', cpus: 3, mem: 128 }
  const document = {
    version: 1,
    agents: [{ id: 'agent', resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [
      { atMs: 2000, do: 'submitApp', framework: 'marathon', app },
      { atMs: 20_000, do: 'powerOff', agent: 'agent' },
      { atMs: 125_000, do: 'addAgent', agent: { id: 'spare', resources: 'cpus:4;mem:4096' } },
    ],
  }
  const now = pauseAfter(document, 125_000)
  expect(now.lines.join(' ')).toContain('until the master noticed')
  expect(suggestedSetting(now, document, now.result)).toBe('missedPings')
})

it('does not suggest the missed ping limit if a constraint blocks the replacement', () => {
  const app = {
    id: '/web',
    cmd: './serve',
    cpus: 1,
    mem: 128,
    instances: 3,
    constraints: [['hostname', 'GROUP_BY', '3']],
  }
  const document = {
    version: 1,
    agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [
      { atMs: 10_000, do: 'submitApp', framework: 'marathon', app },
      { atMs: 20_000, do: 'powerOff', agent: 'agent-3' },
    ],
  }
  const now = pauseAfter(document, 20_000)
  expect(now.result.waiting).not.toBeNull()
  expect(suggestedSetting(now, document, now.result)).not.toBe('missedPings')
})
