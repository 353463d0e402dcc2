// @module-tag long
import { expect, it } from 'vitest'
import { pageOverviewOf } from '../contest/pageOverview.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { DOCKER } from './interrupted.fixture.ts'
import { pauseAfter, START, submit } from './result.fixture.ts'

it('leaves a pull that has died with its host out of the other pulls’ row', () => {
  const launch = { ...submit('/web', { ...DOCKER, instances: 6, cmd: undefined }), atMs: 10_000 }
  const document = { ...START.document, actions: [launch, { atMs: 11_100, do: 'powerOff', agent: 'agent-1' }] }
  const { trace, scenario, ordinal } = pauseAfter(document, 11_100)
  const overview = pageOverviewOf(trace, scenario, WORDS)
  const rows = overview.chaptersAt(ordinal).flatMap(({ id }) => overview.bodyAt(id, ordinal).rows)
  const [first] = rows.map(({ label }) => label).filter((label) => label.includes('pull'))
  expect(first).toMatch(/^agent-\d pulls nginx: [\d.]+\ss$/)
})
