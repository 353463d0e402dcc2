// @module-tag long
import { expect, it } from 'vitest'
import { cluster, read, submit } from '../chapters.fixture.ts'

const team = (id, count, atMs) => ({
  id,
  kind: 'batch',
  role: id,
  tasks: [{ id, count, cpus: 1.5, runMs: 7000, atMs }],
})

it.each([
  [1, 3, 0],
  [2, 9, 4000],
  [3, 20, 11_000],
])('counts each offer that is declined in the period of the line: seed %i', (seed, count, atMs) => {
  const frameworks = [{ id: 'marathon', kind: 'marathon' }, team('builds', count, atMs), team('reports', 5, 0)]
  const { trace, chapters } = read({ ...cluster([submit(20_000, { id: '/web' })], 50_000), seed, frameworks })
  const lines = chapters.flatMap(({ title, fromMs, toMs }) => {
    const [, who, told] = /^(.*) declines? (\d+) offers?$/.exec(title) ?? []
    return told ? { who: who.toLowerCase(), told: Number(told), fromMs, toMs } : []
  })
  expect(lines.length).toBeGreaterThan(0)
  for (const { who, told, fromMs, toMs } of lines) {
    const declined = Array.from({ length: trace.count }, (_, record) => record).flatMap((record) => {
      const isDecline = trace.typeOf(record) === 'sent' && trace.nameAt(record) === 'DECLINE'
      if (!isDecline || trace.at[record] < fromMs || trace.at[record] > toMs) return []
      const isNamed = who === '3 frameworks' || who.includes(trace.fromAt(record).replace('driver:', ''))
      return isNamed ? trace.body(record).offerIds : []
    })
    expect(told, `${who} from ${fromMs} ms`).toBe(declined.length)
  }
})
