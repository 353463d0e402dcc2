import { BUILT_IN } from '#content/scenarios/index.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { expect, it } from 'vitest'
import { startRun } from '../../../simulate.ts'

const BCS = { id: 'bcs', kind: 'bcs' }

/** The second at which a run without an end becomes quiet. */
function quietAt(frameworks: object[], actions: object[]) {
  const agents = [{ id: 'a', resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }]
  const run = startRun(parseScenario({ version: 1, agents, frameworks, actions }).value)
  run.advance({ untilMs: 2_000_000 })
  expect(run.halted).toBe('quiet')
  return run.now / 1000
}

it('keeps a run going until BCS gives up the offer that an app needs', () => {
  const submit = { atMs: 10_000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'serve' } }
  expect(quietAt([{ id: 'marathon', kind: 'marathon' }, BCS], [submit])).toBeGreaterThan(247)
})

it('keeps a run going until BCS marks a silent taskgroup as lost', () => {
  const actions = [
    BUILT_IN.find(({ id }) => id === 'bcs-launch').document.actions[0],
    { atMs: 30_000, do: 'crashScheduler', framework: 'bcs' },
    { atMs: 31_000, do: 'powerOff', agent: 'a' },
    { atMs: 200_000, do: 'restartScheduler', framework: 'bcs' },
  ]
  expect(quietAt([BCS], actions)).toBeGreaterThanOrEqual(1400)
})
