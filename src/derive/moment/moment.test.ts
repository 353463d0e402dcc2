import { runOf, WORDS } from '../diagram/diagram.fixture.ts'
import { overviewOf } from '../overview/overview.ts'
import { expect, it } from 'vitest'
import { DEFAULT_VIEW, type Figure } from '../view.ts'
import { momentAt } from './moment.ts'

const app = { id: '/shop', cmd: 'serve', cpus: 1, mem: 512, instances: 4 }

function shop(actions) {
  const run = runOf({
    version: 1,
    agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 10_001, do: 'submitApp', framework: 'marathon', app }, ...actions],
    untilMs: 200_000,
  })
  const overview = overviewOf(run.trace, run.scenario, WORDS)
  const headlineAt = (ordinal: number, figure: Figure = 'overview') =>
    momentAt({ ...run, ordinal, at: run.trace.at[ordinal] }, { ...DEFAULT_VIEW, figure }, WORDS).caption.headline
  return { ...run, overview, headlineAt }
}

it('does not tell an earlier recovery again while an agent returns', () => {
  const { overview, trace, headlineAt } = shop([
    {
      atMs: 11_100,
      do: 'updateApp',
      framework: 'marathon',
      app: {
        id: '/shop',
        env: { MESOSCOPE_HEALTHY_AFTER: 'never' },
        healthChecks: [
          {
            protocol: 'COMMAND',
            command: { value: './healthy' },
            intervalSeconds: 5,
            timeoutSeconds: 2,
            gracePeriodSeconds: 7200,
          },
        ],
      },
    },
    { atMs: 81_285, do: 'cancelDeployment', framework: 'marathon', app: '/shop' },
    { atMs: 82_197, do: 'crashAgent', agent: 'agent-1' },
    { atMs: 166_073, do: 'crashMaster' },
    { atMs: 166_074, do: 'restartMaster' },
    { atMs: 191_079, do: 'restartAgent', agent: 'agent-1' },
  ])
  const headlines = []
  for (let stop = overview.nextStop(trace.ordinalAt(191_078)); stop; stop = overview.nextStop(stop.ordinal))
    headlines.push(headlineAt(stop.ordinal))
  expect(headlines.length).toBeGreaterThan(3)
  expect(headlines.join()).not.toContain('is running again')
})

it('explains the accept, not the declines that are still in flight, at a finer step', () => {
  const { trace, headlineAt } = shop([])
  const accept = trace.name.findIndex((name, i) => trace.text(name) === 'ACCEPT' && trace.typeOf(i) === 'delivered')
  expect(headlineAt(accept, 'sequence')).toMatch(/agent-1/)
})
