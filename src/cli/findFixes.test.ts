import { expect, it } from 'vitest'
import { explain } from '#facts/why/explain.ts'
import { searchFixes } from '#analysis/why/fixes.ts'
import { cluster, momentOf, submit } from '#analysis/why/incidents.fixture.ts'
import { searchUntil } from './findFixes.ts'

it('a search reports its progress, and keeps the fixes found when it is cancelled', async () => {
  const document = cluster([{ id: 'a', resources: 'cpus:2;mem:2048' }], [submit(2000, { id: '/web', cpus: 3 })])
  const moment = momentOf(document, 30_000)
  const steps = searchFixes(document, moment, explain(moment, { app: '/web' }))
  const cancel = new AbortController()
  const lines = []
  const found = await searchUntil(steps, cancel.signal, (line) => lines.push(line) === 2 && cancel.abort())
  expect(lines).toEqual(['trying change 1 of 2', 'trying change 2 of 2'])
  expect(found).toMatchObject({ fixes: [{ does: 'ask' }], changesTried: 1, changesSkipped: 1 })
})
