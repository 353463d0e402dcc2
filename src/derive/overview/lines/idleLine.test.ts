import { expect, it } from 'vitest'
import { overviewOfRun } from '../overview.fixture.ts'
import { scanOf } from '../overview.ts'

it('counts declines from a sorted list that has those of every round', () => {
  const { trace, scenario } = overviewOfRun('two-frameworks')
  const { roundsByFramework, declineOrdinals } = scanOf(trace, scenario)
  expect(declineOrdinals.size).toBeGreaterThan(0)
  for (const [framework, rounds] of roundsByFramework)
    expect(declineOrdinals.get(framework) ?? []).toEqual(
      rounds.flatMap(({ declines }) => declines).sort((a, b) => a - b),
    )
})
