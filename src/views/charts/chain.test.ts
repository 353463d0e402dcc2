import { expect, it } from 'vitest'
import { WORDS } from '../diagram/diagram.fixture.ts'
import { momentAt } from '../moment/moment.ts'
import { cluster, read, submit } from '#narration/chapters/chapters.fixture.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { chainAt } from './chain.ts'

const APPS = [submit(3000, { id: '/orders', cpus: 1, instances: 2 }), submit(10_000, { id: '/other', cpus: 4 })]

it.each([
  { do: 'powerOff', agent: 'agent-1' },
  { do: 'crashAgent', agent: 'agent-1' },
  { do: 'cutLink', between: ['master', 'agent-1'] },
])('follows an app on the host while the master counts missed pings after $do', (fault) => {
  const { trace, scenario } = read(cluster([...APPS, { ...fault, atMs: 20_000 }]))
  const view = { ...DEFAULT_VIEW, figure: 'overview' }
  const { now, row, chapter } = momentAt({ trace, scenario, at: 50_000, ordinal: trace.ordinalAt(50_000) }, view, WORDS)
  expect(chainAt({ now, row, chapter, result: null }, view).owner.app).toBe('/orders')
})
