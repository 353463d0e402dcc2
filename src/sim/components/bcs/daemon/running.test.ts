import { expect, it } from 'vitest'
import { bcsCluster, gameProcess } from '#content/scenarios/bcs.ts'
import { tell } from '../story.fixture.ts'

it('does not resume a failed restart when the process is stopped later', () => {
  // The process survives the restart, and ends by itself during the later stop.
  const simulate = { obeysStop: false, unkillable: true, runMs: 15_000 }
  const process = gameProcess({ process: { startGracePeriod: 1 }, simulate, graceSeconds: 2 })
  const story = tell({
    ...bcsCluster({ checkPhaseMs: 4000, asImplemented: false }),
    actions: [
      { atMs: 4000, do: 'submitProcess', framework: 'bcs', process },
      { atMs: 14_000, do: 'restartProcess', framework: 'bcs', process: 'game' },
      { atMs: 20_000, do: 'stopProcess', framework: 'bcs', process: 'game' },
    ],
    untilMs: 30_000,
  })
  expect(story.delivered('StopCmd')).toHaveLength(2)
  expect(story.delivered('StartCmd')).toHaveLength(1)
})
