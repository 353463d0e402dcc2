import { expect, it } from 'vitest'
import { agentViews, sumUsage } from '#narration/cluster/agents.ts'
import { runOf } from '#views/diagram/diagram.fixture.ts'
import { drfOrderAfter } from '../drf/order.ts'
import { momentsOfNext } from '#views/moment/moment.fixture.ts'
import { allocatorRecordAt } from './allocatorRecord.ts'

it.each(['two-frameworks', 'first-app'])('gives shares that agree with the cluster at each row of %s', (id) => {
  const moments = [...momentsOfNext(runOf(id), { figure: 'overview' })]
  expect(moments.length).toBeGreaterThan(10)
  for (const { now, row } of moments) {
    const { usedBy, offeredTo } = sumUsage(agentViews(now))
    for (const { framework, amounts } of drfOrderAfter(now.trace, allocatorRecordAt(now.trace, now.ordinal))?.entries ??
      []) {
      const [used, offered] = [usedBy, offeredTo].map((parts) => new Map(parts).get(framework)?.cpus ?? 0)
      expect(amounts.find(({ resource }) => resource === 'cpus')?.held ?? 0, row.label).toBe(used + offered)
    }
  }
})
